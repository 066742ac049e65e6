package dev.bourse.market.candle;

import java.util.function.LongUnaryOperator;

/**
 * The prices of a period, in ticks.
 *
 * @param open first price
 * @param high highest price
 * @param low lowest price
 * @param close last price
 */
public record Prices(long open, long high, long low, long close) {

    /** The prices of a single trade. */
    public static Prices of(long price) {
        return new Prices(price, price, price, price);
    }

    /** Adds the prices of later trades. */
    public Prices then(Prices later) {
        return new Prices(open, Math.max(high, later.high), Math.min(low, later.low), later.close);
    }

    /** Whether a trade at this price may have set the open, high, low or close. */
    public boolean dependOn(long price) {
        return price == open || price == high || price == low || price == close;
    }

    /** Converts each of the four prices. */
    public Prices map(LongUnaryOperator price) {
        return new Prices(
                price.applyAsLong(open), price.applyAsLong(high), price.applyAsLong(low), price.applyAsLong(close));
    }
}
