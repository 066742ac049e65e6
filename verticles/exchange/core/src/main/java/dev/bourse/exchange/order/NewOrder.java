package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An order as it is placed: its instrument, its client order id, and a value for each {@link OrderField}. Every API
 * builds one, only this class writes its command, and readers of the outputs rebuild it. Immutable.
 *
 * <pre>
 * NewOrder.of(instrumentId).side(Side.SELL).price(ticks).quantity(lots).set(OrderField.MINIMUM_QUANTITY, 5).build()
 * </pre>
 *
 * <p>The core checks whether the fields fit together, this class does not.
 *
 * @param clientOrderId empty if there is none
 * @param values by the ordinal of their field
 */
@SuppressWarnings({"EnumOrdinal", "ArrayRecordComponent"}) // The array is copied, and compared by its content.
public record NewOrder(int instrumentId, String clientOrderId, long[] values) implements OrderOptions {
    /** The number of fields of an order without options. They are the first ones of {@link OrderField}. */
    public static final int PLAIN = OrderField.PLAIN.length;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Prefer the {@link Builder}. */
    public NewOrder {
        // A plain order has no room for options, because a gateway stores many orders.
        values = Arrays.copyOf(values, usedFields(values));
    }

    /** The number of values without the trailing options that are not set. */
    static int usedFields(long[] values) {
        int length = values.length;
        while (length > PLAIN && values[length - 1] == 0) {
            length--;
        }
        return length;
    }

    @Override
    public long[] values() {
        return values.clone();
    }

    /** Starts a limit order to buy that is good until cancelled, and cancels a resting order of its own account. */
    public static Builder of(int instrumentId) {
        return new Builder(instrumentId);
    }

    /** Returns the order that an output has accepted, without its options. */
    public static NewOrder of(OrderAcceptedDecoder event) {
        long[] values = new long[PLAIN];
        readPlain(event, values);
        return new NewOrder(event.instrumentId(), event.clientOrderId(), values);
    }

    /** Copies the {@link #PLAIN} values of an accepted order to the start of an array. */
    public static void readPlain(OrderAcceptedDecoder event, long[] values) {
        for (OrderField field : OrderField.PLAIN) {
            values[field.ordinal()] = field.readOutput(event.buffer(), event.offset());
        }
    }

    /** Returns the order in a command that {@link #command} or {@link #dryRun} has written. */
    public static NewOrder ofCommand(byte[] command) {
        // An earlier release may have stored the command, without the newer options.
        UnsafeBuffer buffer =
                new UnsafeBuffer(Arrays.copyOf(command, HEADER + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH));
        PlaceOrderDecoder plain = new PlaceOrderDecoder()
                .wrap(buffer, HEADER, PlaceOrderDecoder.BLOCK_LENGTH, PlaceOrderDecoder.SCHEMA_VERSION);
        Builder order = of(plain.instrumentId()).clientOrderId(plain.clientOrderId());
        boolean hasOptions = command.length > HEADER + PlaceOrderDecoder.BLOCK_LENGTH;
        for (OrderField field : hasOptions ? OrderField.values() : OrderField.PLAIN) {
            order.set(field, field.readCommand(buffer, HEADER));
        }
        return order.build();
    }

    /** Returns this order with the options of the output that follows its acceptance. */
    public NewOrder with(OrderOptionsSetDecoder event) {
        Builder order = of(instrumentId).clientOrderId(clientOrderId);
        System.arraycopy(values, 0, order.values, 0, PLAIN);
        readOptions(event, order.values);
        return order.build();
    }

    /** Copies the options of an accepted order to an array that has room for all fields. */
    public static void readOptions(OrderOptionsSetDecoder event, long[] values) {
        for (OrderField option : OrderField.OPTIONS) {
            values[option.ordinal()] = option.readOutput(event.buffer(), event.offset());
        }
    }

    /** Returns this order in ticks that are finer by a factor. */
    public NewOrder refined(long factor) {
        long[] finer = values();
        for (int i = 0; i < finer.length; i++) {
            finer[i] *= OrderField.ALL.get(i).countsTicks() ? factor : 1;
        }
        return new NewOrder(instrumentId, clientOrderId, finer);
    }

    /** Returns this order with the peak, the expiry, the trail and the bracket that a replace has given it. */
    public NewOrder with(OrderChange change) {
        Builder order = of(instrumentId).clientOrderId(clientOrderId);
        System.arraycopy(values, 0, order.values, 0, values.length);
        if (change.isTrailing()) {
            order.set(OrderField.TRAILING_DISTANCE, 0).set(OrderField.TRAILING_BPS, 0);
        }
        for (OrderField field : OrderChange.TERMS) {
            if (change.get(field) != 0) {
                order.set(field, change.get(field));
            }
        }
        return order.build();
    }

    /** Returns this order with its terms after a corporate action. A stop that has been reached stays unchanged. */
    public NewOrder with(OrderAdjustedDecoder event) {
        Builder order = of(instrumentId).clientOrderId(clientOrderId);
        System.arraycopy(values, 0, order.values, 0, values.length);
        if (event.stopPrice() != 0) {
            order.set(isOco() ? OrderField.OCO_STOP_PRICE : OrderField.STOP_PRICE, event.stopPrice())
                    .set(OrderField.OCO_LIMIT_PRICE, event.ocoLimitPrice())
                    .set(OrderField.TRAILING_DISTANCE, event.trailingDistance());
        }
        return order.price(event.price())
                .quantity(event.quantity())
                .set(OrderField.DISPLAY_QUANTITY, event.displayQuantity())
                .set(OrderField.TAKE_PROFIT_PRICE, event.takeProfitPrice())
                .set(OrderField.STOP_LOSS_PRICE, event.stopLossPrice())
                .set(OrderField.STOP_LOSS_LIMIT_PRICE, event.stopLossLimitPrice())
                .build();
    }

    /** Returns the command that places the order for an account. */
    public byte[] command(long correlationId, int accountId) {
        return encode(correlationId, accountId).toByteArray();
    }

    /** Returns the command that asks what the order would do, and changes nothing. */
    public byte[] dryRun(long correlationId, int accountId) {
        EncodedOrder command = encode(correlationId, accountId);
        command.options().dryRun(Flag.YES);
        return command.toByteArray();
    }

    private EncodedOrder encode(long correlationId, int accountId) {
        return new EncodedOrder().place(correlationId, accountId, instrumentId, clientOrderId, values);
    }

    /** Returns whether this order is a resend of the accepted one, on any connection. */
    public boolean repeats(NewOrder accepted) {
        return instrumentId == accepted.instrumentId
                && OrderField.ALL.stream().allMatch(field -> get(field) == accepted.get(field) || mayDiffer(field));
    }

    /**
     * Returns whether a repeated order may differ in a field: the connection, and the values that the core calculates
     * (the quantity for an amount, what follows from closing a position, and a missing stop price of a trailing stop).
     */
    private boolean mayDiffer(OrderField field) {
        return field == OrderField.CONNECTION_ID
                || (field == OrderField.QUANTITY && (amount() != 0 || closesPosition()) && quantity() == 0)
                || (field == OrderField.REDUCE_ONLY && closesPosition())
                || (field == OrderField.STOP_PRICE && isTrailing() && stopPrice() == 0);
    }

    /** Returns the value of any field. */
    @Override
    public long get(OrderField field) {
        return field.ordinal() < values.length ? values[field.ordinal()] : 0;
    }

    public Side side() {
        return Side.get((short) get(OrderField.SIDE));
    }

    public boolean isBuy() {
        return side() == Side.BUY;
    }

    public OrderType type() {
        return OrderType.get((short) get(OrderField.ORDER_TYPE));
    }

    public TimeInForce timeInForce() {
        return TimeInForce.get((short) get(OrderField.TIME_IN_FORCE));
    }

    public SelfTradePrevention selfTradePrevention() {
        return SelfTradePrevention.get((short) get(OrderField.SELF_TRADE_PREVENTION));
    }

    public boolean isPostOnly() {
        return get(OrderField.POST_ONLY) != 0;
    }

    /** Returns whether the order is for the open, the close or auctions only. */
    public boolean isForAuction() {
        return timeInForce().value() >= TimeInForce.OPG.value();
    }

    public long price() {
        return get(OrderField.PRICE);
    }

    public long quantity() {
        return get(OrderField.QUANTITY);
    }

    /** The peak of an iceberg order in lots, 0 for any other order. */
    public long displayQuantity() {
        return get(OrderField.DISPLAY_QUANTITY);
    }

    /** The end of a GTD order in microseconds since 1970 UTC, or 0. */
    public long expireTime() {
        return get(OrderField.EXPIRE_TIME);
    }

    public long stopPrice() {
        return get(OrderField.STOP_PRICE);
    }

    /** The stop price of a stop order, or that of the stop leg of a one-cancels-other order. */
    public long triggerPrice() {
        return isOco() ? ocoStopPrice() : stopPrice();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NewOrder order
                && instrumentId == order.instrumentId
                && clientOrderId.equals(order.clientOrderId)
                && Arrays.equals(values, order.values);
    }

    @Override
    public int hashCode() {
        return Objects.hash(instrumentId, clientOrderId, Arrays.hashCode(values));
    }

    @Override
    public String toString() {
        return OrderField.ALL.stream()
                .filter(field -> get(field) != 0)
                .map(field -> ", " + field.wireName() + "=" + get(field))
                .collect(Collectors.joining(
                        "", "NewOrder[instrument=" + instrumentId + ", clientOrderId=" + clientOrderId, "]"));
    }

    /** Collects the fields of an order, in the units of {@link OrderField}. */
    public static final class Builder {
        private static final long[] DEFAULTS =
                OrderField.ALL.stream().mapToLong(OrderField::byDefault).toArray();

        private int instrumentId;
        private final long[] values = DEFAULTS.clone();
        private CharSequence clientOrderId = "";

        private Builder(int instrumentId) {
            this.instrumentId = instrumentId;
        }

        /** Starts another order, as {@link NewOrder#of(int)} does. */
        public Builder reset(int instrument) {
            instrumentId = instrument;
            clientOrderId = "";
            System.arraycopy(DEFAULTS, 0, values, 0, values.length);
            return this;
        }

        /** Sets any field. */
        public Builder set(OrderField field, long value) {
            values[field.ordinal()] = value;
            return this;
        }

        /** Sets the id that the client chose: up to 36 printable ASCII characters. */
        public Builder clientOrderId(CharSequence id) {
            clientOrderId = id;
            return this;
        }

        public Builder side(Side side) {
            return set(OrderField.SIDE, side.value());
        }

        public Builder type(OrderType type) {
            return set(OrderField.ORDER_TYPE, type.value());
        }

        public Builder timeInForce(TimeInForce time) {
            return set(OrderField.TIME_IN_FORCE, time.value());
        }

        public Builder price(long ticks) {
            return set(OrderField.PRICE, ticks);
        }

        public Builder quantity(long lots) {
            return set(OrderField.QUANTITY, lots);
        }

        /** Makes the order one-cancels-other: the stop price that was set becomes that of its stop leg. */
        public Builder oneCancelsOther() {
            return set(OrderField.OCO_STOP_PRICE, values[OrderField.STOP_PRICE.ordinal()])
                    .set(OrderField.STOP_PRICE, 0);
        }

        /** Sets all options. */
        public Builder options(OrderOptions options) {
            for (OrderField option : OrderField.OPTIONS) {
                set(option, options.get(option));
            }
            return this;
        }

        /** Returns the order. The builder can be used further. */
        public NewOrder build() {
            return new NewOrder(instrumentId, clientOrderId.toString(), values);
        }

        /** Encodes the same bytes as {@link NewOrder#command}, without building the order. */
        public void encode(long correlationId, int accountId, EncodedOrder into) {
            into.place(correlationId, accountId, instrumentId, clientOrderId, values);
        }
    }
}
