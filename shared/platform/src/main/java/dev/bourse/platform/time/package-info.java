/** The time of day and the monotonic time, from the system or from a test. */
@NullMarked
package dev.bourse.platform.time;

import org.jspecify.annotations.NullMarked;
