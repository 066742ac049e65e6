/**
 * Trades the signals of an engine in a recorded market. Ticks and signals flow into
 * {@link dev.bourse.simulation.backtest.Backtest} in the order of time. Fills, equity and measures flow out.
 */
@NullMarked
package dev.bourse.simulation.backtest;

import org.jspecify.annotations.NullMarked;
