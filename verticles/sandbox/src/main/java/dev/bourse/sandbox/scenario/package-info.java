/**
 * What a sandbox begins with: instruments, calendar, crowd, traders and their keys. A scenario file flows in, and
 * checked values flow out.
 */
@NullMarked
package dev.bourse.sandbox.scenario;

import org.jspecify.annotations.NullMarked;
