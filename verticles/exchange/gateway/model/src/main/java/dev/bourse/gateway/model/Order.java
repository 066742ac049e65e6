package dev.bourse.gateway.model;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An order in its current state. Prices are in ticks, quantities in lots, times in microseconds since 1970 UTC. Not
 * thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // The ordinal of a field is the index of its value.
public final class Order {
    /** How many numbers {@link #transferProgress} has. */
    static final int PROGRESS_NUMBERS = 15;

    private static final Status[] STATES = Status.values();

    /** The values of the placed order, by the ordinal of their field. Grows only for an order with options. */
    private long[] values = new long[NewOrder.PLAIN];
    /** See {@link ClientOrderIds}. */
    final long[] clientId = new long[ClientOrderIds.WORDS];

    ListedInstrument instrument;
    int account;
    /** Whether a reader may hold a reference. If not, the model reuses this object once the order has ended. */
    boolean shared;

    private long id;
    private long createdMicros;
    /** Built on demand. */
    private @Nullable NewOrder placed;
    /**
     * The terms after the latest corporate action or change of a peak, an expiry, a trail or a bracket, or null if
     * there was none.
     */
    private @Nullable NewOrder restated;
    /** A change that was announced, and is applied with the output of its replace. */
    private OrderChange announced = OrderChange.NONE;
    /** False if the order comes from the exchange's state, which lacks some fields. */
    boolean complete = true;

    /** Its place in {@link OrderRows}, or -1. */
    int row = -1;

    long price;
    long stopPrice;
    private int tickDivisor;
    long quantity;
    long remaining;
    long filled;
    long held;
    long value;
    long fee;
    long baseFee;
    /** Whether the order was executed before its known history starts. */
    boolean tradedBefore;

    long updatedMicros;
    boolean triggered;
    boolean suspended;
    Status status = Status.NEW;

    @Nullable
    CancelReason cancelReason;

    /** The state of an order. */
    public enum Status {
        NEW,
        FILLED,
        CANCELLED
    }

    /** An empty order, for {@link #reset}. */
    Order(ListedInstrument instrument) {
        this.instrument = instrument;
    }

    Order(long id, int account, ListedInstrument instrument, long createdMicros, NewOrder placed) {
        this(instrument);
        reset(id, account, instrument, createdMicros);
        ClientOrderIds.pack(placed.clientOrderId(), clientId);
        setPlaced(placed);
        open();
        shared = true;
    }

    /** Turns this object into the order that an output has accepted. */
    void accept(OrderAcceptedDecoder event, ListedInstrument traded) {
        reset(event.orderId(), event.accountId(), traded, event.timestamp());
        NewOrder.readPlain(event, values);
        ClientOrderIds.read(
                event.buffer(), event.offset() + OrderAcceptedDecoder.clientOrderIdEncodingOffset(), clientId);
        open();
    }

    /** Gives this object another identity. The caller then sets the terms and the progress. */
    void reset(long orderId, int owner, ListedInstrument traded, long timeMicros) {
        id = orderId;
        account = owner;
        instrument = traded;
        createdMicros = timeMicros;
        Arrays.fill(values, 0);
        placed = null;
        restated = null;
        announced = OrderChange.NONE;
        suspended = false;
        cancelReason = null;
    }

    /** Sets each field of {@link #transferProgress} to its initial value. */
    private void open() {
        complete = true;
        tickDivisor = instrument.tickDivisor();
        stopPrice = placedStopPrice();
        price = placed(OrderField.PRICE);
        quantity = placed(OrderField.QUANTITY);
        remaining = quantity;
        filled = 0;
        held = 0;
        value = 0;
        fee = 0;
        baseFee = 0;
        tradedBefore = false;
        updatedMicros = createdMicros;
        triggered = false;
        status = Status.NEW;
    }

    private void setPlaced(NewOrder terms) {
        placed = null;
        values = terms.values();
    }

    /** Sets a value of the placed order after a {@link #reset}. */
    void setPlaced(int field, long number) {
        if (field >= values.length) {
            makeRoomForOptions();
        }
        values[field] = number;
    }

    private void makeRoomForOptions() {
        if (values.length < OrderField.ALL.size()) {
            values = Arrays.copyOf(values, OrderField.ALL.size());
        }
    }

    /** Marks the order as {@link #shared}. */
    Order share() {
        shared = true;
        return this;
    }

    public long id() {
        return id;
    }

    /** The client order id, empty if there is none. */
    public String clientOrderId() {
        return placed().clientOrderId();
    }

    /** Writes the client order ID as 36 zero-padded ASCII bytes. */
    public void writeClientOrderId(MutableDirectBuffer buffer, int offset) {
        ClientOrderIds.write(clientId, buffer, offset);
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
        return isBuy() ? Side.BUY : Side.SELL;
    }

    public OrderType type() {
        return placed().type();
    }

    public TimeInForce timeInForce() {
        return placed().timeInForce();
    }

    /** The divisor of the ticks in which this order's prices are expressed. An order that has ended keeps its ticks. */
    public int tickDivisor() {
        return tickDivisor;
    }

    /** The price of one of these ticks. */
    public Step tick() {
        return instrument.tick(tickDivisor);
    }

    /** Converts the terms that the order had at an output into its present ticks. */
    public NewOrder inOwnTicks(NewOrder terms, long sequence) {
        return terms.refined(tickDivisor / instrument.ticks().divisorAt(sequence));
    }

    void refine(int factor) {
        setPlaced(placed().refined(factor));
        restated = restated == null ? null : restated.refined(factor);
        price *= factor;
        stopPrice *= factor;
        tickDivisor *= factor;
    }

    public long price() {
        return price;
    }

    /** The current stop price, or the one that was reached. 0 if the order has none. */
    public long stopPrice() {
        return stopPrice;
    }

    /** The limit of a one-cancels-other order's stop leg at one of its stop prices, 0 for none. */
    public long stopLimitPrice(long atStopPrice) {
        return atStopPrice == 0 ? 0 : terms().ocoLimitAt(atStopPrice);
    }

    /** Returns true if a trade has reached the stop price. */
    public boolean isTriggered() {
        return triggered;
    }

    /** Returns true if the activation price has triggered the order, and not the stop price of its stop leg. */
    public boolean isTouched() {
        return triggered && stopPrice != 0 && stopPrice == terms().activationPrice();
    }

    /** Returns true if this is an exit that is suspended in favour of another order, or awaits its activation. */
    public boolean isSuspended() {
        return suspended && status == Status.NEW;
    }

    public long quantity() {
        return quantity;
    }

    /** The order as the exchange accepted it, before any change. */
    public NewOrder placed() {
        NewOrder built = buildPlaced();
        placed = built;
        return built;
    }

    /** One field of {@link #placed()}. Allocates nothing. */
    public long placed(OrderField field) {
        return field.ordinal() < values.length ? values[field.ordinal()] : 0;
    }

    /** The {@link NewOrder#triggerPrice} of {@link #placed()}. Allocates nothing. */
    public long placedStopPrice() {
        long ofStopLeg = placed(OrderField.OCO_STOP_PRICE);
        return ofStopLeg == 0 ? placed(OrderField.STOP_PRICE) : ofStopLeg;
    }

    /** The number of leading fields of {@link #placed()} that can have a value. */
    int placedFields() {
        return values.length;
    }

    private NewOrder buildPlaced() {
        NewOrder built = placed;
        return built == null ? new NewOrder(instrument.id(), ClientOrderIds.unpack(clientId), values) : built;
    }

    /** As {@link #placed}, with what corporate actions and an {@link OrderChange} have changed. */
    public NewOrder terms() {
        return restated == null ? placed() : restated;
    }

    /** Returns true if {@link #placed} no longer has all terms. */
    boolean isRestated() {
        return restated != null || !announced.equals(OrderChange.NONE);
    }

    void adjust(OrderAdjustedDecoder event) {
        restated = terms().with(event);
        price = event.price();
        stopPrice = event.stopPrice() == 0 ? stopPrice : event.stopPrice();
        quantity = event.quantity();
        remaining = event.remaining();
        filled = quantity - remaining;
        updatedMicros = event.timestamp();
    }

    void announce(OrderChange change) {
        announced = change;
    }

    /** Applies the change that was announced for this replace, and returns it. */
    OrderChange takeChange() {
        OrderChange change = announced;
        announced = OrderChange.NONE;
        if (!change.equals(OrderChange.NONE)) {
            restated = terms().with(change);
        }
        return change;
    }

    /** Returns false if {@link #placed} is only what the state of the exchange has, see {@link ExchangeOrder}. */
    public boolean isComplete() {
        return complete;
    }

    void setOptions(OrderOptionsSetDecoder event) {
        makeRoomForOptions();
        NewOrder.readOptions(event, values);
        placed = null;
        stopPrice = placedStopPrice();
        suspended = event.suspended() == Flag.YES;
    }

    public long filled() {
        return filled;
    }

    /** What the order reserves: quote units for a buy, and base units for a sell. */
    public long held() {
        return held;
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

    /** The executed value in quote units, without fee. Complete only if {@link #isTradingKnown}. */
    public long value() {
        return value;
    }

    /** The paid fee in quote units. Complete only if {@link #isTradingKnown}. */
    public long fee() {
        return fee;
    }

    /** The fee in base units of a buy that pays in the received asset. Complete only if {@link #isTradingKnown}. */
    public long baseFee() {
        return baseFee;
    }

    /** Returns false if only the quantity of earlier executions is known. */
    public boolean isTradingKnown() {
        return !tradedBefore;
    }

    boolean awaitsStop() {
        return !triggered && (type() == OrderType.STOP || type() == OrderType.STOP_LIMIT);
    }

    public boolean isBuy() {
        return placed(OrderField.SIDE) == Side.BUY.value();
    }

    /** The data needed to create an order. */
    record Placement(long id, int account, ListedInstrument instrument, long createdMicros, NewOrder placed) {
        Order order() {
            return new Order(id, account, instrument, createdMicros, placed);
        }
    }

    Placement placement() {
        return new Placement(id, account, instrument, createdMicros, buildPlaced());
    }

    /** Transfers the fields that change while the order trades. */
    void transferProgress(Snapshot snapshot) {
        complete = snapshot.flag("complete", complete);
        tickDivisor = snapshot.integer("tick divisor", tickDivisor);
        stopPrice = snapshot.number("stop price", stopPrice);
        price = snapshot.number("price", price);
        quantity = snapshot.number("quantity", quantity);
        remaining = snapshot.number("remaining", remaining);
        filled = snapshot.number("filled", filled);
        held = snapshot.number("held", held);
        value = snapshot.number("value", value);
        fee = snapshot.number("fee", fee);
        baseFee = snapshot.number("base fee", baseFee);
        tradedBefore = snapshot.flag("traded before", tradedBefore);
        updatedMicros = snapshot.number("updated micros", updatedMicros);
        triggered = snapshot.flag("triggered", triggered);
        status = STATES[snapshot.integer("status", status.ordinal(), 0, STATES.length - 1)];
    }

    void transfer(Snapshot snapshot) {
        transferProgress(snapshot);
        cancelReason = snapshot.flag("cancelled", cancelReason != null)
                ? snapshot.value("cancel reason", CancelReason.class, cancelReason)
                : null;
        if (snapshot.flag("restated", restated != null)) {
            restated = snapshot.value("restated terms", NewOrder.class, restated);
        }
        announced = snapshot.value("announced terms", announced);
        suspended = snapshot.flag("suspended", isSuspended());
    }
}
