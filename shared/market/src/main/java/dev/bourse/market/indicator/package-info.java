/**
 * Technical indicators such as RSI and MACD. Takes bars in chronological order and computes per-bar values for engines,
 * output files and the web UI.
 */
@NullMarked
package dev.bourse.market.indicator;

import org.jspecify.annotations.NullMarked;
