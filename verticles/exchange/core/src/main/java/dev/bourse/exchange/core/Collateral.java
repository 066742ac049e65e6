package dev.bourse.exchange.core;

import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.market.snapshot.Snapshot;

/**
 * The limit of an account for short sales in one currency, and the money that secures its {@link ShortPosition}s in
 * that currency. Amounts are in its smallest units.
 */
final class Collateral {

    final int assetId;
    long limit;

    /** The part of the held balance that is collateral. */
    long amount;

    /** Whether this currency is a reason why the account may only reduce. */
    boolean uncovered;

    // The sums of the positions.
    long shortValue;
    long saleValue;
    long orderValue;
    long required;

    /** Whether a number has changed since the last output. */
    boolean changed;

    Collateral(int assetId) {
        this.assetId = assetId;
    }

    /** Returns whether the collateral and this available balance together are too little. */
    boolean isUncovered(long available) {
        return available + amount < ExchangeCollateral.minimum(required, shortValue);
    }

    /** Returns what buys may take. The margin of open short sales stays, because it pays for their exits. */
    long forBuys() {
        return Math.max(0, amount - ShortPosition.margin(orderValue));
    }

    /** Transfers all but the sums, which follow from the positions. */
    void transfer(Snapshot snapshot) {
        limit = snapshot.number("short limit", limit);
        amount = snapshot.number("collateral", amount);
        uncovered = snapshot.flag("uncovered", uncovered);
    }
}
