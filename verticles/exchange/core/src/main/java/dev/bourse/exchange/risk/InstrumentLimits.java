package dev.bourse.exchange.risk;

import dev.bourse.market.snapshot.Snapshot;

/** The risk limits of an instrument for every account. 0 means no limit, and -1 allows nothing. Not thread-safe. */
public final class InstrumentLimits {
    private long maxOrderQuantity;
    private long maxOrderValue;
    private long maxPosition;
    private long maxDayVolume;

    /** Sets all limits. */
    public void set(long maxOrderQuantity, long maxOrderValue, long maxPosition, long maxDayVolume) {
        this.maxOrderQuantity = maxOrderQuantity;
        this.maxOrderValue = maxOrderValue;
        this.maxPosition = maxPosition;
        this.maxDayVolume = maxDayVolume;
    }

    /** Returns the maximum quantity of an order in lots. */
    public long maxOrderQuantity() {
        return maxOrderQuantity;
    }

    /** Returns the maximum value of an order in quote units. */
    public long maxOrderValue() {
        return maxOrderValue;
    }

    /**
     * Returns the maximum position of an account in lots. The position is what the account owns plus its open buy
     * orders.
     */
    public long maxPosition() {
        return maxPosition;
    }

    /** Returns the maximum of traded and open lots of an account in a day. */
    public long maxDayVolume() {
        return maxDayVolume;
    }

    /** Saves or loads the limits. */
    public void transfer(Snapshot snapshot) {
        maxOrderQuantity = snapshot.number("max order quantity", maxOrderQuantity);
        maxOrderValue = snapshot.number("max order value", maxOrderValue);
        maxPosition = snapshot.number("max position", maxPosition);
        maxDayVolume = snapshot.number("max day volume", maxDayVolume);
    }
}
