/**
 * Provides public market data to dialects. A dedicated thread turns the exchange's outputs into order books, trades,
 * candles and stream events.
 */
@NullMarked
package dev.bourse.dialect.market;

import org.jspecify.annotations.NullMarked;
