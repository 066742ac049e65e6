/** Wall clock and monotonic time, provided by the system or controlled by a test. */
@NullMarked
package dev.bourse.platform.time;

import org.jspecify.annotations.NullMarked;
