package dev.bourse.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.risk.BrokenRule;
import java.util.Optional;

/**
 * An own order after something has happened to it. Prices are ticks, and quantities are lots.
 *
 * @param time microseconds since 1970
 * @param number the number that the {@link Broker} has given the order
 * @param parent for the exit of a bracket the number of that bracket, otherwise 0
 * @param reason why it was rejected or cancelled, such as {@code insufficient-funds}, otherwise empty
 * @param order its present terms
 * @param remaining 0 if the order has ended
 * @param brokenRule the rule that a rejected order or change has broken, if its reason stands for several
 */
public record OrderStatus(
        long time,
        long number,
        long parent,
        Event event,
        String reason,
        NewOrder order,
        long filled,
        long remaining,
        Optional<BrokenRule> brokenRule) {
    /** What has happened. */
    public enum Event {
        /** The order is on its way. Only {@link Broker#openOrders} shows this. */
        SENT,
        ACCEPTED,
        REJECTED,
        TRIGGERED,
        REPLACED,
        /** The order has traded, wholly or in part. */
        FILLED,
        CANCELLED,
        /** A replace or a cancel has changed nothing. */
        CHANGE_REJECTED
    }
}
