package dev.bourse.dialect.wire;

/**
 * A message of a stream about one of the client's orders.
 *
 * @param event the protocol's word for what has happened, such as {@code TRADE} or {@code executed}
 * @param quantity what has traded, empty unless it reports a fill
 * @param price the price of that trade
 */
public record StreamReport(String event, String orderId, String clientOrderId, String quantity, String price) {
    public boolean isFill() {
        return !quantity.isEmpty();
    }
}
