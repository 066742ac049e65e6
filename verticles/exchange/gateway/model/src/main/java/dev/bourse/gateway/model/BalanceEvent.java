package dev.bourse.gateway.model;

import java.util.List;

/**
 * The balances of an account that one output has changed. An event of an order can have the same sequence.
 *
 * @param timeMicros microseconds since 1970 UTC
 * @param margin has one element if the output is about the margin of the account, and then no balance has changed
 */
public record BalanceEvent(
        long sequence, long timeMicros, int account, Cause cause, List<Amounts> balances, List<MarginStatus> margin)
        implements Sequenced {
    /** Why balances changed. The causes of the exchange's adjustments have the same names here. */
    public enum Cause {
        ORDER,
        TRANSFER,
        ALLOCATION,
        SPLIT,
        FRACTION,
        DIVIDEND,
        TRADE_CANCELLED,
        TRADE_CORRECTED,
        MARGIN
    }

    /** A balance after the change, in the smallest units of its asset. */
    public record Amounts(Asset asset, long available, long held) {}
}
