package dev.bourse.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.util.Optional;

/** Receives backtest events in chronological order. Times are milliseconds since 1970. */
public interface BacktestListener {
    /** Called for each fill, with the resulting position in the instrument. */
    void filled(Fill fill, BigDecimal position);

    /** Called at the end of each interval that had price data. */
    void valued(Valuation valuation);

    /** Called when an order's status changes. For a trade, this follows {@link #filled}. */
    default void ordered(OrderStatus status) {
        // Tables and reports need only the trades.
    }

    /** Called when a split changes a position. */
    default void converted(String symbol, BigDecimal position) {
        // The next fill has the position too.
    }

    /** Why an order has traded at its price. */
    enum FillKind {
        /** The order rested in the book. */
        MAKER,
        TAKER,
        /** The exchange placed the order because the account was below its maintenance margin. */
        LIQUIDATION,
        /** The position was settled in cash because the instrument expired or its data ended. */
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
     * The account's value, based on all prices before {@code time}.
     *
     * @param equity the cash plus the value of all positions at their last prices
     * @param exposure the value of long and short positions together
     * @param drawdown the distance of the equity from its highest value so far
     * @param benchmark what the starting cash would be worth in the benchmark
     */
    record Valuation(
            long time,
            BigDecimal equity,
            BigDecimal cash,
            BigDecimal exposure,
            BigDecimal drawdown,
            BigDecimal benchmark) {}
}
