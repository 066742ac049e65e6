package dev.bourse.fix.order;

import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
import dev.bourse.gateway.model.Order;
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

    static SessionOrder of(OrderAcceptedDecoder event, OrderOptions options) {
        OrderIdentity identity = new OrderIdentity(
                event.accountId(),
                event.instrumentId(),
                event.side() == Side.BUY,
                clientIdOf(event.orderId(), event.clientOrderId(), options));
        SessionOrder order = new SessionOrder(event.orderId(), identity, event.orderType(), event.timeInForce());
        order.price = event.price();
        order.stopPrice = options.isOco() ? options.ocoStopPrice() : event.stopPrice();
        order.quantity = event.quantity();
        order.link(options);
        return order;
    }

    /** The order as the gateway's model has it now. */
    static SessionOrder of(Order known) {
        OrderIdentity identity = new OrderIdentity(
                known.account(),
                known.instrument().id(),
                known.side() == Side.BUY,
                clientIdOf(known.id(), known.clientOrderId(), known.options()));
        SessionOrder order = new SessionOrder(known.id(), identity, known.type(), known.timeInForce());
        order.price = known.price();
        order.stopPrice = known.stopPrice();
        order.quantity = known.quantity();
        order.filled = known.filled();
        order.value = known.value();
        order.link(known.options());
        order.status = switch (known.status()) {
            case NEW -> known.filled() > 0 ? OrdStatus.PARTIALLY_FILLED : OrdStatus.NEW;
            case FILLED -> OrdStatus.FILLED;
            case CANCELLED -> statusAfter(known.cancelReason());
        };
        return order;
    }

    private static String clientIdOf(long id, String given, OrderOptions options) {
        return options.parentId() == 0 ? given : OrderIdentity.EXIT + id;
    }

    private void link(OrderOptions options) {
        isBracket = options.takeProfitPrice() != 0 || options.stopLossPrice() != 0;
        parentId = options.parentId();
    }

    static char statusAfter(@Nullable CancelReason reason) {
        return reason == CancelReason.EXPIRED || reason == CancelReason.END_OF_DAY
                ? OrdStatus.EXPIRED
                : OrdStatus.CANCELED;
    }

    boolean isOpen() {
        return status == OrdStatus.NEW || status == OrdStatus.PARTIALLY_FILLED;
    }

    void save(StateWriter out) {
        out.putLong(id);
        identity.save(out);
        out.putLong(type.value());
        out.putLong(timeInForce.value());
        out.putText(clientId);
        out.putLong(status | (isBracket ? BRACKET : 0) | (awaitsExit ? AWAITS_EXIT : 0));
        out.putLong(price);
        out.putLong(stopPrice);
        out.putLong(quantity);
        out.putLong(filled);
        out.putLong(value);
        if (identity.isExit()) {
            out.putLong(parentId);
        }
    }

    static SessionOrder load(StateReader in) {
        SessionOrder order = new SessionOrder(
                in.getLong(), OrderIdentity.load(in), OrderType.get((short) in.getLong()), TimeInForce.get((short)
                        in.getLong()));
        order.clientId = OrderIdentity.readId(in);
        long statusAndFlags = in.getLong();
        order.status = (char) statusAndFlags;
        order.isBracket = (statusAndFlags & BRACKET) != 0;
        order.awaitsExit = (statusAndFlags & AWAITS_EXIT) != 0;
        order.price = in.getLong();
        order.stopPrice = in.getLong();
        order.quantity = in.getLong();
        order.filled = in.getLong();
        order.value = in.getLong();
        order.parentId = order.identity.isExit() ? in.getLong() : 0;
        return order;
    }
}
