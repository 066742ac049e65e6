package dev.bourse.simulation.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;

/** Receives what happens in a backtest, in the order of time. Times are milliseconds since 1970. */
public interface BacktestListener {
    /** An order has traded. The account now has this position of the instrument. */
    void filled(Fill fill, BigDecimal position);

    /** An interval with ticks has ended. */
    void valued(Valuation valuation);

    /**
     * A trade of the strategy.
     *
     * @param order the number of the order among those of its instrument
     * @param signal the signal that caused the order
     * @param quantity negative for a sale
     * @param maker whether the order rested in the book
     */
    record Fill(
            long time,
            long order,
            Signal signal,
            BigDecimal quantity,
            BigDecimal price,
            BigDecimal fee,
            boolean maker) {}

    /**
     * The account after all ticks before a time.
     *
     * @param equity the cash plus the value of all positions at their last prices
     * @param exposure the value of long and short positions together
     * @param drawdown the distance of the equity from its highest value so far
     */
    record Valuation(long time, BigDecimal equity, BigDecimal cash, BigDecimal exposure, BigDecimal drawdown) {}
}
