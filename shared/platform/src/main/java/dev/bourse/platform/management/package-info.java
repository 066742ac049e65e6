/**
 * The HTTP server for operators of a process, on a separate port. Requests flow in. Health, metrics, the state of the
 * cluster and its instruments flow out.
 */
@NullMarked
package dev.bourse.platform.management;

import org.jspecify.annotations.NullMarked;
