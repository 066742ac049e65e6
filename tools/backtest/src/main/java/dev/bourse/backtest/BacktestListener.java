package dev.bourse.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.util.Optional;

/** Receives what happens in a backtest, in the order of time. Times are milliseconds since 1970. */
public interface BacktestListener {
    /** An order has traded. The account now has this position of the instrument. */
    void filled(Fill fill, BigDecimal position);

    /** An interval with prices has ended. */
    void valued(Valuation valuation);

    /** Something has happened to an order. For a trade, this follows {@link #filled}. */
    default void ordered(OrderStatus status) {
        // Tables and reports need only the trades.
    }

    /** A position has changed without a fill, by a split. */
    default void converted(String symbol, BigDecimal position) {
        // The next fill has the position too.
    }

    /** Why an order has traded at its price. */
    enum FillKind {
        /** The order rested in the book. */
        MAKER,
        TAKER,
        /** The exchange has placed it, because the account was below its maintenance margin. */
        LIQUIDATION,
        /** Its instrument has ended. */
        SETTLEMENT
    }

    /**
     * A trade of the strategy. Price and fee are in the instrument's currency.
     *
     * @param order the number of the order
     * @param quantity negative for a sale
     * @param signal the signal that caused the order, if one did
     */
    record Fill(
            long time,
            String symbol,
            long order,
            BigDecimal quantity,
            BigDecimal price,
            BigDecimal fee,
            FillKind kind,
            Optional<Signal> signal) {}

    /**
     * The account after all prices before a time.
     *
     * @param equity the cash plus the value of all positions at their last prices
     * @param exposure the value of long and short positions together
     * @param drawdown the distance of the equity from its highest value so far
     * @param benchmark what the cash of the start would be worth in the benchmark
     */
    record Valuation(
            long time,
            BigDecimal equity,
            BigDecimal cash,
            BigDecimal exposure,
            BigDecimal drawdown,
            BigDecimal benchmark) {}
}
