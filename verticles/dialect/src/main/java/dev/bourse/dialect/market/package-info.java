/**
 * The public market data of a dialect. The exchange's outputs flow in, and books, trades, candles and the events of
 * streams flow out, on a thread of their own.
 */
@NullMarked
package dev.bourse.dialect.market;

import org.jspecify.annotations.NullMarked;
