package dev.bourse.marketdata.stream;

import dev.bourse.market.bar.Period;

/** The data to which a client subscribes, for each instrument that it selects. */
public sealed interface Subscription {
    /**
     * The order book.
     *
     * @param depth maximum number of levels on each side
     */
    record Book(int depth) implements Subscription {}

    /** New trades. */
    record Trades() implements Subscription {}

    /**
     * Candles.
     *
     * @param period length of the candles
     */
    record Candles(Period period) implements Subscription {}
}
