package dev.bourse.exchange.state;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.market.candle.Candle;

/**
 * How a split or a dividend changes the quantities and prices of an instrument. A result that would exceed
 * {@link Money#MAX} is that maximum.
 *
 * @param newShares new shares for {@code oldShares}. Both are 1 for a dividend
 * @param priceCut ticks by which a dividend lowers prices, 0 for a split
 */
public record Adjustment(long newShares, long oldShares, long priceCut) {
    /** Copies an output. */
    public static Adjustment of(InstrumentAdjustedDecoder event) {
        return new Adjustment(event.newShares(), event.oldShares(), event.priceCut());
    }

    /** Returns whether quantities change. */
    public boolean isSplit() {
        return newShares != oldShares;
    }

    /** Returns whether there are fewer shares afterwards. */
    public boolean isReverse() {
        return newShares < oldShares;
    }

    /** Converts a quantity of 0 or more into new shares, rounded down. */
    public long quantity(long before) {
        return scale(before, newShares, oldShares, 0);
    }

    /** Converts a quantity of 0 or more into new shares, rounded up. */
    public long quantityUp(long before) {
        return scale(before, newShares, oldShares, oldShares - 1);
    }

    /** Converts a quantity limit, to no less than 1. The special values 0 and -1 are unchanged. */
    public long limit(long before) {
        return before < 1 ? before : Math.max(1, quantity(before));
    }

    /** Converts a price, rounded down. The result may be 0 or less. */
    public long price(long before) {
        return scale(before, oldShares, newShares, 0) - priceCut;
    }

    /**
     * Converts the price of a past trade for statistics, to no less than 1. The value 0, for no price, is unchanged.
     */
    public long pastPrice(long before) {
        return before < 1 ? before : Math.max(1, price(before));
    }

    /** Converts a price, rounded up. The result may be 0 or less. */
    public long priceUp(long before) {
        return scale(before, oldShares, newShares, newShares - 1) - priceCut;
    }

    /** Converts a candle into new shares. Its prices are rounded down and its volume up, and the turnover stays. */
    public Candle candle(Candle before) {
        return new Candle(
                before.start(),
                before.prices().map(this::pastPrice),
                quantityUp(before.volume()),
                before.turnover(),
                before.trades());
    }

    private static long scale(long value, long times, long by, long extra) {
        long whole = Money.multiply(value / by, times);
        return whole == Money.OVERFLOW ? Money.MAX : Math.min(Money.MAX, whole + (value % by * times + extra) / by);
    }
}
