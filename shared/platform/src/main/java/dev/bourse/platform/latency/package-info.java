/**
 * Tracks the hops that ticks and orders pass through, in plain Java. Counts messages in 5 ms windows and captures the
 * traffic around a latency breach.
 */
@NullMarked
package dev.bourse.platform.latency;

import org.jspecify.annotations.NullMarked;
