package dev.bourse.exchange.core.table;

import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.market.snapshot.Snapshot;

/**
 * The limit of an account for short sales in one currency, and the money that secures its {@link ShortPosition}s in
 * that currency. Amounts are in its smallest units.
 */
public final class Collateral {

    public final int assetId;
    public long limit;

    /** The part of the held balance that is collateral. */
    public long amount;

    /** Whether this currency is a reason why the account may only reduce. */
    public boolean uncovered;

    // The sums of the positions.
    public long shortValue;
    public long saleValue;
    public long orderValue;
    public long required;

    /** Whether a number has changed since the last output. */
    public boolean changed;

    Collateral(int assetId) {
        this.assetId = assetId;
    }

    /** Returns whether the collateral and this available balance together are too little. */
    public boolean isUncovered(long available) {
        return available + amount < ExchangeCollateral.minimum(required, shortValue);
    }

    /**
     * Returns the collateral that buys may use. The margin of open short sales is excluded, because it pays for their
     * exits.
     */
    public long forBuys() {
        return Math.max(0, amount - ShortPosition.margin(orderValue));
    }

    /** Saves or loads everything except the sums, which follow from the positions. */
    public void transfer(Snapshot snapshot) {
        limit = snapshot.number("short limit", limit);
        amount = snapshot.number("collateral", amount);
        uncovered = snapshot.flag("uncovered", uncovered);
    }
}
