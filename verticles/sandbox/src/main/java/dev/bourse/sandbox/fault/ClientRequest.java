package dev.bourse.sandbox.fault;

import java.util.Locale;
import java.util.Set;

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
        name = Transcript.shortened(name);
        symbol = Transcript.shortened(symbol);
        side = Transcript.shortened(side).toLowerCase(Locale.ROOT);
        quantity = Transcript.shortened(quantity);
        price = Transcript.shortened(price);
        clientOrderId = Transcript.shortened(clientOrderId);
        orderId = Transcript.shortened(orderId);
        originalClientOrderId = Transcript.shortened(originalClientOrderId);
    }

    /** What the request counts as. */
    public Set<FaultTrigger> triggers() {
        return switch (action) {
            case ORDER -> Set.of(FaultTrigger.REQUEST, FaultTrigger.ORDER);
            case CANCEL -> Set.of(FaultTrigger.REQUEST, FaultTrigger.CANCEL);
            case REPLACE -> Set.of(FaultTrigger.REQUEST, FaultTrigger.REPLACE);
            case QUERY -> Set.of(FaultTrigger.REQUEST, FaultTrigger.QUERY);
            case MARKET_QUERY -> Set.of(FaultTrigger.REQUEST, FaultTrigger.MARKET_QUERY);
            case TIME, OTHER -> Set.of(FaultTrigger.REQUEST);
        };
    }
}
