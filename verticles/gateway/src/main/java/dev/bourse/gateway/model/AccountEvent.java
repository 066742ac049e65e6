package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Liquidity;

/**
 * An event of an account's order. Its sequence is the number of the exchange's output. The sequences of an account
 * increase, with gaps for the outputs of other accounts.
 */
public sealed interface AccountEvent {
    /** The number of the exchange's output. */
    long sequence();

    /** Microseconds since 1970 UTC. */
    long timeMicros();

    /** The order in its current state, not in that at the time of the event. */
    Order order();

    /** The order was accepted, as {@link Order#placed} has it. */
    record Accepted(long sequence, long timeMicros, Order order) implements AccountEvent {}

    /**
     * The order was executed, in part or completely.
     *
     * @param id never given twice, unlike the sequence after a restore
     * @param match id of the match, the same for both sides
     * @param value in quote units, without fee
     * @param fee in quote units
     * @param remaining open quantity after the execution
     */
    record Executed(
            long id,
            long sequence,
            long timeMicros,
            Order order,
            long match,
            long price,
            long quantity,
            long value,
            long fee,
            long remaining,
            Liquidity liquidity)
            implements AccountEvent {}

    /** The open part of the order was cancelled. */
    record Cancelled(long sequence, long timeMicros, Order order, long quantity, CancelReason reason)
            implements AccountEvent {}

    /**
     * The prices or the quantity of the order were changed.
     *
     * @param stopPrice 0 unless the order waits for it
     * @param automatic whether the exchange changed the order, and not the account
     */
    record Replaced(
            long sequence,
            long timeMicros,
            Order order,
            long price,
            long quantity,
            long stopPrice,
            long remaining,
            boolean keptPriority,
            boolean automatic)
            implements AccountEvent {}

    /** The market reached the stop price of the order. */
    record Triggered(long sequence, long timeMicros, Order order) implements AccountEvent {}
}
