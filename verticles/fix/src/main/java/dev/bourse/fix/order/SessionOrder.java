package dev.bourse.fix.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.Order;
import dev.bourse.market.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;
import quickfix.field.OrdStatus;

/** An order as its last report has described it. Prices are in ticks, and quantities in lots. Not thread-safe. */
final class SessionOrder {
    // Flags above the status in a checkpoint.
    private static final long BRACKET = 1 << Character.SIZE;
    private static final long AWAITS_EXIT = BRACKET << 1;

    final long id;
    final OrderIdentity identity;
    final OrderType type;
    final TimeInForce timeInForce;
    /** The ClOrdID of the last request that has changed the order. */
    String clientId;

    char status = OrdStatus.NEW;
    long price;
    long stopPrice;
    long quantity;
    long filled;
    /** What the executions were worth, in quote units. */
    long value;

    /** The output that accepted it, or 0 if the session did not get that. */
    long accepted;

    boolean isBracket;
    /** A bracket has traded, and the output that places or enlarges its exit order has not come yet. */
    boolean awaitsExit;
    /** For an exit order, the id of its bracket. */
    long parentId;

    private SessionOrder(long id, OrderIdentity identity, OrderType type, TimeInForce timeInForce) {
        this.id = id;
        this.identity = identity;
        this.type = type;
        this.timeInForce = timeInForce;
        clientId = identity.firstClientId();
    }

    static SessionOrder of(OrderAcceptedDecoder event, NewOrder placed) {
        OrderIdentity identity = new OrderIdentity(
                event.accountId(),
                event.instrumentId(),
                event.side() == Side.BUY,
                clientIdOf(event.orderId(), event.clientOrderId(), placed));
        SessionOrder order = new SessionOrder(event.orderId(), identity, event.orderType(), event.timeInForce());
        order.accepted = event.outputNumber();
        order.price = event.price();
        order.stopPrice = placed.triggerPrice();
        order.quantity = event.quantity();
        order.link(placed);
        return order;
    }

    /** The order as the gateway's model has it now. */
    static SessionOrder of(Order known) {
        OrderIdentity identity = new OrderIdentity(
                known.account(),
                known.instrument().id(),
                known.side() == Side.BUY,
                clientIdOf(known.id(), known.clientOrderId(), known.placed()));
        SessionOrder order = new SessionOrder(known.id(), identity, known.type(), known.timeInForce());
        order.price = known.price();
        order.stopPrice = known.stopPrice();
        order.quantity = known.quantity();
        order.filled = known.filled();
        order.value = known.value();
        order.link(known.placed());
        order.status = switch (known.status()) {
            case NEW -> known.filled() > 0 ? OrdStatus.PARTIALLY_FILLED : OrdStatus.NEW;
            case FILLED -> OrdStatus.FILLED;
            case CANCELLED -> statusAfter(known.cancelReason());
        };
        return order;
    }

    private static String clientIdOf(long id, String given, NewOrder placed) {
        return placed.parentId() == 0 ? given : OrderIdentity.EXIT + id;
    }

    private void link(NewOrder placed) {
        isBracket = placed.isBracket();
        parentId = placed.parentId();
    }

    static char statusAfter(@Nullable CancelReason reason) {
        return reason == CancelReason.EXPIRED || reason == CancelReason.END_OF_DAY
                ? OrdStatus.EXPIRED
                : OrdStatus.CANCELED;
    }

    boolean isOpen() {
        return status == OrdStatus.NEW || status == OrdStatus.PARTIALLY_FILLED;
    }

    /** What never changes. */
    record Key(long id, OrderIdentity identity, OrderType type, TimeInForce timeInForce) {
        SessionOrder order() {
            return new SessionOrder(id, identity, type, timeInForce);
        }
    }

    Key key() {
        return new Key(id, identity, type, timeInForce);
    }

    void transfer(Snapshot snapshot) {
        clientId = snapshot.text("client id", clientId);
        long flags = snapshot.number("status", status | (isBracket ? BRACKET : 0) | (awaitsExit ? AWAITS_EXIT : 0));
        status = (char) flags;
        isBracket = (flags & BRACKET) != 0;
        awaitsExit = (flags & AWAITS_EXIT) != 0;
        price = snapshot.number("price", price);
        stopPrice = snapshot.number("stop price", stopPrice);
        quantity = snapshot.number("quantity", quantity);
        filled = snapshot.number("filled", filled);
        value = snapshot.number("value", value);
        accepted = snapshot.number("accepted", accepted);
        if (identity.isExit()) {
            parentId = snapshot.number("parent id", parentId);
        }
    }
}
