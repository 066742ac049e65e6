package dev.bourse.fix.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.gateway.model.Order;
import dev.bourse.market.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;
import quickfix.field.OrdStatus;

/** An order as its last report has described it. Prices are in ticks, and quantities in lots. Not thread-safe. */
final class SessionOrder {
    // Flags above the status in a checkpoint.
    private static final long BRACKET = 1 << Character.SIZE;
    private static final long AWAITS_EXIT = BRACKET << 1;
    private static final long SUSPENDED = BRACKET << 2;
    private static final long OWN_TIME_IN_FORCE = BRACKET << 8;

    final long id;
    final OrderIdentity identity;
    final OrderType type;
    final TimeInForce timeInForce;
    /** The ClOrdID of the last request that has changed the order. */
    String clientId;

    EchoedFields echoed = EchoedFields.NONE;
    char status = OrdStatus.NEW;
    long price;
    long stopPrice;

    /** The divisor of the ticks in which the prices are expressed. */
    int tickDivisor = 1;

    /** In microseconds, or 0. */
    long expireTime;
    /** The peak of an iceberg, or 0. */
    long displayQuantity;

    long quantity;
    long filled;
    /** The value of the executions, in quote units. */
    long value;

    /** The output that accepted it, or 0 if the session did not get that. */
    long accepted;

    boolean isBracket;
    /** Whether this is an exit that is suspended in favour of another order. */
    boolean suspended;
    /** A bracket has traded, and the output that places or enlarges its exit order has not come yet. */
    boolean awaitsExit;
    /** Whether the order may be from before version 3, when a DAY stop was stored as a stop with IOC. */
    boolean mayBeOfDay = true;
    /** For an exit order, the id of its bracket. */
    long parentId;

    private SessionOrder(long id, OrderIdentity identity, OrderType type, TimeInForce timeInForce) {
        this.id = id;
        this.identity = identity;
        this.type = type;
        this.timeInForce = timeInForce;
        clientId = identity.firstClientId();
    }

    static SessionOrder of(OrderAcceptedDecoder event, NewOrder placed, int tickDivisor) {
        OrderIdentity identity = new OrderIdentity(
                event.accountId(),
                event.instrumentId(),
                event.side() == Side.BUY,
                clientIdOf(event.orderId(), event.clientOrderId(), placed),
                placed.sellsShort());
        SessionOrder order = new SessionOrder(event.orderId(), identity, event.orderType(), event.timeInForce());
        order.accepted = event.outputNumber();
        order.tickDivisor = tickDivisor;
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
                clientIdOf(known.id(), known.clientOrderId(), known.placed()),
                known.placed().sellsShort());
        SessionOrder order = new SessionOrder(known.id(), identity, known.type(), known.timeInForce());
        order.price = known.price();
        order.tickDivisor = known.tickDivisor();
        order.stopPrice = known.stopPrice();
        order.quantity = known.quantity();
        order.filled = known.filled();
        order.value = known.value();
        order.suspended = known.isSuspended();
        order.link(known.placed());
        order.status = switch (known.status()) {
            case NEW -> known.filled() > 0 ? OrdStatus.PARTIALLY_FILLED : OrdStatus.NEW;
            case FILLED -> OrdStatus.FILLED;
            case CANCELLED -> order.endBy(known.cancelReason());
        };
        return order;
    }

    /** A placeholder for an order that is no longer known, built from one of its trades. */
    static SessionOrder of(TradeAmendedDecoder event, int tickDivisor) {
        OrderIdentity identity = new OrderIdentity(
                event.accountId(), event.instrumentId(), event.side() == Side.BUY, "", /* sellsShort= */ false);
        SessionOrder order = new SessionOrder(event.orderId(), identity, OrderType.LIMIT, TimeInForce.GTC);
        order.status = OrdStatus.FILLED;
        order.price = event.oldPrice();
        order.quantity = event.oldQuantity();
        order.filled = event.oldQuantity();
        order.value = event.oldValue();
        order.tickDivisor = tickDivisor;
        return order;
    }

    private static String clientIdOf(long id, String given, NewOrder placed) {
        if (placed.isLiquidation()) {
            return OrderIdentity.LIQUIDATION + id;
        }
        return placed.parentId() == 0 ? given : OrderIdentity.EXIT + id;
    }

    private void link(NewOrder placed) {
        expireTime = placed.get(OrderField.EXPIRE_TIME);
        displayQuantity = placed.get(OrderField.DISPLAY_QUANTITY);
        isBracket = placed.isBracket();
        parentId = placed.parentId();
    }

    /** Returns the last status. For FIX, a replace down to the filled quantity or below leaves a filled order. */
    char endBy(@Nullable CancelReason reason) {
        if (reason == CancelReason.REPLACED_BELOW_FILLED) {
            quantity = filled;
            return OrdStatus.FILLED;
        }
        return reason == CancelReason.EXPIRED || reason == CancelReason.END_OF_DAY
                ? OrdStatus.EXPIRED
                : OrdStatus.CANCELED;
    }

    /**
     * Converts the prices into the ticks of a divisor. An order from the model can be ahead of the session's outputs.
     */
    void countIn(int divisor) {
        if (divisor != tickDivisor) {
            price = converted(price, divisor);
            stopPrice = converted(stopPrice, divisor);
            tickDivisor = divisor;
        }
    }

    /** Returns a price of this order in the ticks of a divisor. */
    long converted(long ticks, int divisor) {
        return divisor > tickDivisor ? ticks * (divisor / tickDivisor) : ticks / (tickDivisor / divisor);
    }

    /** In FIX, Suspended takes precedence over New and Partially filled. */
    char ordStatus() {
        return suspended && isOpen() ? OrdStatus.SUSPENDED : status;
    }

    boolean isLiquidation() {
        return identity.firstClientId().equals(OrderIdentity.LIQUIDATION + id);
    }

    boolean isOpen() {
        return status == OrdStatus.NEW || status == OrdStatus.PARTIALLY_FILLED;
    }

    /** The attributes of the order that never change. */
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
        long flags = snapshot.number(
                "status",
                status
                        | (isBracket ? BRACKET : 0)
                        | (awaitsExit ? AWAITS_EXIT : 0)
                        | (suspended ? SUSPENDED : 0)
                        | (mayBeOfDay ? 0 : OWN_TIME_IN_FORCE));
        status = (char) flags;
        isBracket = (flags & BRACKET) != 0;
        awaitsExit = (flags & AWAITS_EXIT) != 0;
        suspended = (flags & SUSPENDED) != 0;
        mayBeOfDay = (flags & OWN_TIME_IN_FORCE) == 0;
        price = snapshot.number("price", price);
        stopPrice = snapshot.number("stop price", stopPrice);
        quantity = snapshot.number("quantity", quantity);
        filled = snapshot.number("filled", filled);
        value = snapshot.number("value", value);
        accepted = snapshot.number("accepted", accepted);
        if (identity.isNamedById()) {
            parentId = snapshot.number("parent id", parentId);
        }
        if (snapshot.since(3)) {
            echoed = snapshot.value("echoed fields", echoed);
            tickDivisor = snapshot.integer("tick divisor", tickDivisor);
            expireTime = snapshot.number("expire time", expireTime);
            displayQuantity = snapshot.number("display quantity", displayQuantity);
        }
    }
}
