/**
 * The management HTTP server, which listens on a separate port. Serves health checks, metrics, cluster status and
 * instruments to operators.
 */
@NullMarked
package dev.bourse.platform.management;

import org.jspecify.annotations.NullMarked;
