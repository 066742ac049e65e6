package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * An order in its current state. Prices are in ticks, quantities in lots, times in microseconds since 1970 UTC. Not
 * thread-safe.
 */
public final class Order {
    private static final Status[] STATES = Status.values();

    final ListedInstrument instrument;
    final int account;
    private final long id;
    private final String clientOrderId;
    private final long createdMicros;
    private final Instructions instructions;
    private final Amounts placed;
    private final OnArrival onArrival;
    OrderOptions options = OrderOptions.NONE;
    long price;
    long stopPrice;
    long quantity;
    long remaining;
    long filled;
    long held;
    long value;
    long fee;
    /** Whether the order was executed before its known history starts. */
    boolean tradedBefore;

    long updatedMicros;
    boolean triggered;
    Status status = Status.NEW;

    @Nullable
    CancelReason cancelReason;

    /** The state of an order. */
    public enum Status {
        NEW,
        FILLED,
        CANCELLED
    }

    /** The properties of an order that do not change. */
    record Terms(
            long id,
            String clientOrderId,
            long createdMicros,
            Instructions instructions,
            Amounts amounts,
            OnArrival onArrival) {}

    /** How an order is executed. */
    public record Instructions(Side side, OrderType type, TimeInForce timeInForce, boolean postOnly) {}

    /** The prices and quantities with which an order is placed. A missing one is 0. */
    public record Amounts(long price, long quantity, long stopPrice, long displayQuantity) {}

    /**
     * The properties that only matter when an order arrives. They also distinguish it from another order with the same
     * client order id.
     *
     * @param isKnown false if the order comes from the exchange's state, which does not have these properties
     * @param expireTime microseconds since 1970 UTC, 0 for none
     */
    public record OnArrival(
            boolean isKnown,
            long minimumQuantity,
            long expireTime,
            long funds,
            SelfTradePrevention selfTradePrevention) {
        /** The properties are not known. */
        static final OnArrival UNKNOWN = new OnArrival(false, 0, 0, 0, SelfTradePrevention.NONE);
    }

    Order(int account, ListedInstrument instrument, Terms terms) {
        this.account = account;
        this.instrument = instrument;
        id = terms.id();
        clientOrderId = terms.clientOrderId();
        createdMicros = terms.createdMicros();
        updatedMicros = terms.createdMicros();
        instructions = terms.instructions();
        placed = terms.amounts();
        price = placed.price();
        stopPrice = placed.stopPrice();
        quantity = placed.quantity();
        remaining = placed.quantity();
        onArrival = terms.onArrival();
    }

    public long id() {
        return id;
    }

    /** The client order id, empty if there is none. */
    public String clientOrderId() {
        return clientOrderId;
    }

    public int account() {
        return account;
    }

    public ListedInstrument instrument() {
        return instrument;
    }

    public long createdMicros() {
        return createdMicros;
    }

    public long updatedMicros() {
        return updatedMicros;
    }

    public Side side() {
        return instructions.side();
    }

    public OrderType type() {
        return instructions.type();
    }

    public TimeInForce timeInForce() {
        return instructions.timeInForce();
    }

    public long price() {
        return price;
    }

    /** The current stop price, or the one that was reached. 0 if the order has none. */
    public long stopPrice() {
        return stopPrice;
    }

    /** The stop price with which the order was placed. */
    public long firstStopPrice() {
        return options.isOco() ? options.ocoStopPrice() : placed.stopPrice();
    }

    /** The limit of a one-cancels-other order's stop leg at one of its stop prices, 0 for none. */
    public long stopLimitPrice(long atStopPrice) {
        return options.ocoLimitPrice() == 0 || atStopPrice == 0
                ? 0
                : options.ocoLimitPrice() + atStopPrice - options.ocoStopPrice();
    }

    /** Returns true if a trade has reached the stop price. */
    public boolean isTriggered() {
        return triggered;
    }

    /** The options with which the order was placed. */
    public OrderOptions options() {
        return options;
    }

    void setOptions(OrderOptions placedWith) {
        options = placedWith;
        stopPrice = firstStopPrice();
    }

    public long displayQuantity() {
        return placed.displayQuantity();
    }

    public boolean postOnly() {
        return instructions.postOnly();
    }

    public long quantity() {
        return quantity;
    }

    public Instructions instructions() {
        return instructions;
    }

    /** The prices and quantities with which the order was placed. */
    public Amounts placed() {
        return placed;
    }

    public long filled() {
        return filled;
    }

    public long remaining() {
        return remaining;
    }

    public Status status() {
        return status;
    }

    /** Why the order was cancelled, null if it was not. */
    public @Nullable CancelReason cancelReason() {
        return cancelReason;
    }

    /** The properties that mattered when the order arrived. */
    public OnArrival onArrival() {
        return onArrival;
    }

    /** The executed value in quote units, without fee. Complete only if {@link #isTradingKnown}. */
    public long value() {
        return value;
    }

    /** The paid fee in quote units. Complete only if {@link #isTradingKnown}. */
    public long fee() {
        return fee;
    }

    /** Returns false if only the quantity of earlier executions is known. */
    public boolean isTradingKnown() {
        return !tradedBefore;
    }

    boolean isBuy() {
        return instructions.side() == Side.BUY;
    }

    /** What it takes to create an order. */
    record Placement(int account, ListedInstrument instrument, Terms terms) {
        Order order() {
            return new Order(account, instrument, terms);
        }
    }

    Placement placement() {
        return new Placement(
                account, instrument, new Terms(id, clientOrderId, createdMicros, instructions, placed, onArrival));
    }

    void transfer(Snapshot snapshot) {
        options = options.transfer(snapshot);
        stopPrice = snapshot.number("stop price", stopPrice);
        price = snapshot.number("price", price);
        quantity = snapshot.number("quantity", quantity);
        remaining = snapshot.number("remaining", remaining);
        filled = snapshot.number("filled", filled);
        held = snapshot.number("held", held);
        value = snapshot.number("value", value);
        fee = snapshot.number("fee", fee);
        tradedBefore = snapshot.flag("traded before", tradedBefore);
        updatedMicros = snapshot.number("updated micros", updatedMicros);
        triggered = snapshot.flag("triggered", triggered);
        status = STATES[snapshot.integer("status", status.ordinal(), 0, STATES.length - 1)];
        cancelReason = snapshot.flag("cancelled", cancelReason != null)
                ? snapshot.value("cancel reason", CancelReason.class, cancelReason)
                : null;
    }
}
