package dev.bourse.dialect.wire;

import java.util.Locale;

/**
 * What a client has asked for, in any protocol. A text is empty if the request does not have it.
 *
 * @param name the protocol's name of the call, such as {@code POST /api/v3/order} or {@code order.place}
 * @param side {@code buy} or {@code sell}
 * @param clientOrderId the id that the request gives to an order
 * @param orderId the order that it cancels, replaces or asks for, by the id that it has in this protocol
 * @param originalClientOrderId the same, by the client's id
 */
public record ClientRequest(
        Action action,
        String name,
        String symbol,
        String side,
        String quantity,
        String price,
        String clientOrderId,
        String orderId,
        String originalClientOrderId) {

    private static final int MAX_TEXT = 400;

    /** The kinds of request. */
    public enum Action {
        ORDER,
        CANCEL,
        REPLACE,
        QUERY,
        MARKET_QUERY,
        /** A query for the venue's time. */
        TIME,
        /** A login, a subscription, reference data and all else. */
        OTHER
    }

    public ClientRequest {
        name = shortened(name);
        symbol = shortened(symbol);
        side = shortened(side).toLowerCase(Locale.ROOT);
        quantity = shortened(quantity);
        price = shortened(price);
        clientOrderId = shortened(clientOrderId);
        orderId = shortened(orderId);
        originalClientOrderId = shortened(originalClientOrderId);
    }

    /** Whether it is a query for one order or for a list of orders, and not for trades or balances. */
    public boolean asksForOrders() {
        return action == Action.QUERY && name.matches("(?i).*order.*|35=.*");
    }

    /** Whether it refers to one earlier order. */
    public boolean hasTarget() {
        return !orderId.isEmpty() || !originalClientOrderId.isEmpty();
    }

    /** Truncates a text for the transcript, and makes FIX separators visible. */
    public static String shortened(String text) {
        return (text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...").replace('\001', '|');
    }
}
