/**
 * Generates realistic instruments and ticks. The ticks depend only on the seed and the time step, so every process
 * produces the same ticks no matter when it starts.
 */
@NullMarked
package dev.bourse.data.generator;

import org.jspecify.annotations.NullMarked;
