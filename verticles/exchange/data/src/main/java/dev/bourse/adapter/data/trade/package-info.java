/**
 * Converts the exchange's outputs into ticks, one per match. It also reads the listed instruments from those outputs.
 */
@NullMarked
package dev.bourse.data.exchange;

import org.jspecify.annotations.NullMarked;
