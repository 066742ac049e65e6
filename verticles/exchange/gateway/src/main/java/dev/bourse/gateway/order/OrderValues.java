package dev.bourse.gateway.order;

import dev.bourse.exchange.order.OrderField;

/** The fields of a request that places or changes an order, whatever its protocol. */
public interface OrderValues {
    /** Returns true if the client has sent the field. */
    boolean has(OrderField field);

    /**
     * The value of a field that was sent, in the units of {@link OrderField}.
     *
     * @throws dev.bourse.platform.http.problem.Problem if the value is not allowed
     */
    long value(OrderField field);

    /** The value of a field, or 0 if it was not sent. */
    default long valueOrZero(OrderField field) {
        return has(field) ? value(field) : 0;
    }

    /** Returns true if a new order is one-cancels-other. For the exchange, its type is then that of a limit order. */
    boolean isOneCancelsOther();

    /** The id that the client has given a new order, or an empty text. */
    CharSequence clientOrderId();
}
