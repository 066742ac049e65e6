package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.client.protocol.SelfTradePrevention;
import dev.bourse.client.protocol.SelfTradeScope;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.order.OrderValues;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Field;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a {@code PlaceOrder} or a {@code ReplaceOrder}. They already count ticks and lots, so they never become
 * decimal numbers. A field with 0 is absent.
 */
@SuppressWarnings("EnumOrdinal") // The ordinal of a field is the index of its value.
final class BinaryOrder {
    private static final OrderField[] OF_CLIENTS = OrderField.OF_CLIENTS.toArray(OrderField[]::new);
    private static final int UNKNOWN = -1;

    /** The exchange's value of each code of a choice, by the ordinal of the field. */
    private static final long[][] CHOICES = new long[OrderField.ALL.size()][];

    static {
        addChoices(OrderField.SIDE, Side.values(), Side::value);
        addChoices(OrderField.ORDER_TYPE, OrderType.values(), OrderType::value);
        addChoices(OrderField.TIME_IN_FORCE, TimeInForce.values(), TimeInForce::value);
        addChoices(OrderField.SELF_TRADE_PREVENTION, SelfTradePrevention.values(), SelfTradePrevention::value);
        addChoices(OrderField.SELF_TRADE_SCOPE, SelfTradeScope.values(), SelfTradeScope::value);
        CHOICES[OrderField.ORDER_TYPE.ordinal()][OrderType.OCO.value()] = OrderField.ORDER_TYPE.byDefault();
    }

    private final long[] sent = new long[OrderField.ALL.size()];
    private final StringBuilder clientOrderId = new StringBuilder();
    private int tickDivisor;
    private @Nullable InstrumentValues values;

    /** An empty order, which can {@link #read} one message after another. */
    BinaryOrder() {}

    /** @throws Problem if a field has a value that no order can have */
    BinaryOrder read(PlaceOrderDecoder order) {
        Arrays.fill(sent, 0);
        for (OrderField field : OF_CLIENTS) {
            set(field, read(field, order));
        }
        readClientOrderId(
                order.buffer(), order.offset() + PlaceOrderDecoder.clientOrderIdEncodingOffset(), clientOrderId);
        tickDivisor = order.tickDivisor();
        return this;
    }

    /** @throws Problem if a field has a value that no order can have */
    BinaryOrder(ReplaceOrderDecoder change) {
        set(OrderField.PRICE, change.price());
        set(OrderField.QUANTITY, change.quantity());
        set(OrderField.STOP_PRICE, change.stopPrice());
        set(OrderField.DISPLAY_QUANTITY, change.displayQuantity());
        set(OrderField.EXPIRE_TIME, change.expireTime());
        set(OrderField.TRAILING_DISTANCE, change.trailingDistance());
        set(OrderField.TRAILING_BPS, change.trailingBps());
        set(OrderField.TAKE_PROFIT_PRICE, change.takeProfitPrice());
        set(OrderField.STOP_LOSS_PRICE, change.stopLossPrice());
        set(OrderField.STOP_LOSS_LIMIT_PRICE, change.stopLossLimitPrice());
        set(OrderField.TRIGGER_AT_ONCE, change.triggerAtOnceRaw());

        tickDivisor = change.tickDivisor();
    }

    /** The switch has no default, so that the compiler finds a field that this protocol lacks. */
    private static long read(OrderField field, PlaceOrderDecoder order) {
        return switch (field) {
            case SIDE -> order.sideRaw();
            case ORDER_TYPE -> order.orderTypeRaw();
            case TIME_IN_FORCE -> order.timeInForceRaw();
            case SELF_TRADE_PREVENTION -> order.selfTradePreventionRaw();
            case POST_ONLY -> order.postOnlyRaw();
            case PRICE -> order.price();
            case QUANTITY -> order.quantity();
            case STOP_PRICE -> order.stopPrice();
            case DISPLAY_QUANTITY -> order.displayQuantity();
            case MINIMUM_QUANTITY -> order.minimumQuantity();
            case EXPIRE_TIME -> order.expireTime();
            case FUNDS -> order.funds();
            case AMOUNT -> order.amount();
            case OCO_LIMIT_PRICE -> order.stopLimitPrice();
            case TRAILING_DISTANCE -> order.trailingDistance();
            case TRAILING_BPS -> order.trailingBps();
            case TAKE_PROFIT_PRICE -> order.takeProfitPrice();
            case STOP_LOSS_PRICE -> order.stopLossPrice();
            case STOP_LOSS_LIMIT_PRICE -> order.stopLossLimitPrice();
            case SELL_SHORT -> order.sellShortRaw();
            case REDUCE_ONLY -> order.reduceOnlyRaw();
            case CLOSE_POSITION -> order.closePositionRaw();
            case TRIGGER_AT_ONCE -> order.triggerAtOnceRaw();
            case SELF_TRADE_SCOPE -> order.selfTradeScopeRaw();
            case OCO_STOP_PRICE, CONNECTION_ID, PARENT_ID, LIQUIDATION, ACTIVATION_PRICE, IF_TOUCHED, FIXED_LIMIT -> 0;
        };
    }

    /**
     * The values in the present ticks of an instrument. A client may keep using the ticks of an earlier divisor. It
     * must name the divisor if the tick is ambiguous.
     */
    OrderValues in(ListedInstrument instrument) {
        if (tickDivisor == 0
                ? !instrument.countsInTickSize()
                : !instrument.ticks().had(tickDivisor)) {
            throw Problem.of(
                            ErrorCode.TICKS_CHANGED,
                            "tickDivisor must be " + instrument.tickDivisor() + " for ticks of " + instrument.tick()
                                    + ", but is " + tickDivisor)
                    .field("tickDivisor");
        }
        if (values == null) {
            values = new InstrumentValues(instrument);
        }
        values.instrument = instrument;
        values.tickFactor = tickDivisor == 0 ? 1 : instrument.tickDivisor() / tickDivisor;
        return values;
    }

    /** How a message names an order. */
    static OrderReference reference(long orderId, DirectBuffer block, int clientOrderIdOffset) {
        StringBuilder id = new StringBuilder();
        readReference(orderId, block, clientOrderIdOffset, id);
        return new OrderReference(orderId, id.toString());
    }

    /** As {@link #reference}, into a reused builder. It stays empty if the message has an order ID. */
    static void readReference(long orderId, DirectBuffer block, int clientOrderIdOffset, StringBuilder id) {
        id.setLength(0);
        if (orderId == 0) {
            readClientOrderId(block, clientOrderIdOffset, id);
        }
        if (orderId <= 0 && id.isEmpty()) {
            throw invalid("orderId", "above 0, or 0 with a clientOrderId", orderId);
        }
    }

    /** Reads an account number. */
    static int account(int number) {
        return (int) upTo("account", AccountAccess.MAX_ACCOUNT, number);
    }

    /** Returns a number if it is from 0 to a maximum. */
    static long upTo(String name, long max, long number) {
        if (number < 0 || number > max) {
            throw invalid(name, max == Long.MAX_VALUE ? "0 or more" : "from 0 to " + max, number);
        }
        return number;
    }

    /** Reads a flag. */
    static boolean flag(String name, short code) {
        return upTo(name, 1, code) == 1;
    }

    private void set(OrderField field, long value) {
        if (value != 0) {
            sent[field.ordinal()] = upTo(field.wireName(), highest(field), value);
        }
    }

    private static long highest(OrderField field) {
        return switch (field.unit()) {
            case FLAG -> 1;
            case CHOICE -> CHOICES[field.ordinal()].length - 1;
            default -> field == OrderField.TRAILING_BPS ? OrderOptions.MAX_TRAILING_BPS : Long.MAX_VALUE;
        };
    }

    private static void readClientOrderId(DirectBuffer block, int offset, StringBuilder id) {
        id.setLength(0);
        for (int at = offset; at < offset + PlaceOrderDecoder.clientOrderIdLength() && block.getByte(at) != 0; at++) {
            id.append((char) Byte.toUnsignedInt(block.getByte(at)));
        }
        if (!id.isEmpty() && !Field.isClientId(id)) {
            throw Problem.of(ErrorCode.INVALID_FIELD, "clientOrderId must have only printable ASCII characters")
                    .field("clientOrderId");
        }
    }

    private static Problem invalid(String name, String allowed, long value) {
        return Problem.of(ErrorCode.INVALID_FIELD, name + " must be " + allowed + ", but is " + value)
                .field(name);
    }

    /** The protocol and the exchange have the same names for their choices, but other numbers. */
    private static <E extends Enum<E>> void addChoices(OrderField field, E[] constants, ToIntFunction<E> codeOf) {
        // The last constant is SBE's null value.
        long[] values = new long[codeOf.applyAsInt(constants[constants.length - 2]) + 1];
        for (E constant : Arrays.copyOf(constants, constants.length - 1)) {
            values[codeOf.applyAsInt(constant)] = field.choices().stream()
                    .filter(choice -> choice.name().equals(constant.name()))
                    .mapToLong(OrderField::code)
                    .findFirst()
                    .orElse(UNKNOWN);
        }
        CHOICES[field.ordinal()] = values;
    }

    private final class InstrumentValues implements OrderValues {
        private ListedInstrument instrument;
        private int tickFactor;

        InstrumentValues(ListedInstrument instrument) {
            this.instrument = instrument;
        }

        @Override
        public boolean has(OrderField field) {
            return sent[field.ordinal()] != 0;
        }

        @Override
        public long value(OrderField field) {
            long value = sent[field.ordinal()];
            if (field.unit() == OrderField.Unit.CHOICE) {
                return CHOICES[field.ordinal()][(int) value];
            }
            return field.countsTicks() ? ticks(field, value) : value;
        }

        private long ticks(OrderField field, long value) {
            long ticks = upTo(field.wireName(), Long.MAX_VALUE / tickFactor, value) * tickFactor;
            if (field.isPrice() && !instrument.grid().contains(ticks)) {
                instrument.requireOnGrid(field.wireName(), instrument.tick().times(ticks));
            }
            return ticks;
        }

        @Override
        public boolean isOneCancelsOther() {
            return sent[OrderField.ORDER_TYPE.ordinal()] == OrderType.OCO.value();
        }

        @Override
        public CharSequence clientOrderId() {
            return clientOrderId;
        }
    }
}
