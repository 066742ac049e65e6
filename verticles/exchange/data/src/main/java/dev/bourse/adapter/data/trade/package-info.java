/**
 * Converts the exchange's outputs into ticks, one per match. It also reads the listed instruments from those outputs.
 */
@NullMarked
package dev.bourse.adapter.data.trade;

import org.jspecify.annotations.NullMarked;
