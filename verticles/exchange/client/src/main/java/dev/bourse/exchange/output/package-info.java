/**
 * Reads the exchange's outputs, starting at any output number. Each node records its outputs, and an
 * {@link dev.bourse.exchange.output.OutputReader} replays and then tails a recording, delivering each output exactly
 * once and in order.
 */
@NullMarked
package dev.bourse.exchange.output;

import org.jspecify.annotations.NullMarked;
