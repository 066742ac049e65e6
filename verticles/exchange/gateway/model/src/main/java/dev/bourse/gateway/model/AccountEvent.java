package dev.bourse.gateway.model;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.market.snapshot.Since;

/**
 * An event of an account's order. Its sequence is the number of the exchange's output. The sequences of an account
 * increase, with gaps for the outputs of other accounts.
 */
public sealed interface AccountEvent extends Sequenced {

    /** Microseconds since 1970 UTC. */
    long timeMicros();

    /** The order in its current state, not in that at the time of the event. */
    Order order();

    /** The divisor of the ticks in which this event's prices are expressed. */
    default int tickDivisor() {
        return order().instrument().ticks().divisorAt(sequence());
    }

    /** The price of one of these ticks. */
    default Step tick() {
        return order().instrument().tickAt(sequence());
    }

    /** The order was accepted, as {@link Order#placed} has it. */
    record Accepted(long sequence, long timeMicros, Order order, boolean suspended) implements AccountEvent {}

    /**
     * The order was executed, in part or completely.
     *
     * @param id never given twice, unlike the sequence after a restore
     * @param match id of the match, the same for both sides
     * @param value in quote units, without fee
     * @param fee in quote units
     * @param baseFee the fee in base units of a buy that pays in the received asset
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
            long baseFee,
            long remaining,
            Liquidity liquidity)
            implements AccountEvent {
        /** Returns this execution with the terms of a correction. */
        public Executed with(ExchangeTrade.Terms terms) {
            return new Executed(
                    id,
                    sequence,
                    timeMicros,
                    order,
                    match,
                    terms.price(),
                    terms.quantity(),
                    terms.value(),
                    terms.fee(),
                    terms.baseFee(),
                    remaining,
                    liquidity);
        }
    }

    /**
     * An operator has cancelled or corrected an execution. The order has not changed.
     *
     * @param tradeMicros when the trade was matched
     * @param before the terms that the amendment has replaced
     */
    @Since(3)
    record Amended(Order order, TradeAmendment amendment, long tradeMicros, ExchangeTrade.Terms before)
            implements AccountEvent {
        @Override
        public long sequence() {
            return amendment.output();
        }

        @Override
        public long timeMicros() {
            return amendment.time();
        }
    }

    /** The open part of the order was cancelled. */
    record Cancelled(long sequence, long timeMicros, Order order, long quantity, CancelReason reason)
            implements AccountEvent {}

    /**
     * The order was changed.
     *
     * @param stopPrice 0 unless the order waits for it
     * @param automatic whether the exchange changed the order, and not the account
     * @param change the new peak, expiry, trail and bracket
     * @param suspended whether the order {@link Order#isSuspended is suspended} afterwards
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
            boolean automatic,
            OrderChange change,
            boolean suspended)
            implements AccountEvent {}

    /**
     * A split or a dividend has restated the order, which keeps its priority.
     *
     * @param action id of the corporate action
     * @param terms the order afterwards
     * @param stopPrice 0 unless the order waits for it
     * @param suspended whether the order {@link Order#isSuspended is suspended}, which the action does not change
     */
    @Since(3)
    record Adjusted(
            long sequence,
            long timeMicros,
            Order order,
            long action,
            ActionKind kind,
            NewOrder terms,
            long stopPrice,
            long remaining,
            boolean suspended)
            implements AccountEvent {}

    /** The market reached the stop price of the order. */
    record Triggered(long sequence, long timeMicros, Order order) implements AccountEvent {}
}
