package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.OrderAcceptedEncoder;
import dev.bourse.exchange.protocol.OrderOptionsSetEncoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.SelfTradeScope;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.schema.CoreSchema;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The attributes of an order, each with its name in the APIs, its unit, and its place in the command and in the output
 * that accepts the order. Whatever copies, compares, saves or prints an order loops over this table, so a new attribute
 * is one more line here. See {@code docs/guides/add-an-order-attribute.md}.
 *
 * <p>Every value is a {@code long}, and 0 means that a number is absent. The fields of a plain order come first. The
 * <em>options</em>, from {@link #AMOUNT} on, travel in longer messages, so that a plain order does not pay for them.
 */
@SuppressWarnings("EnumOrdinal") // The ordinal of a field is the index of its value.
public enum OrderField {
    /** Buy or sell. */
    SIDE(
            "side",
            List.of(Side.BUY, Side.SELL),
            PlaceOrderEncoder.sideEncodingOffset(),
            OrderAcceptedEncoder.sideEncodingOffset()),
    /** A one-cancels-other order is a limit order with {@link #OCO_STOP_PRICE}. */
    ORDER_TYPE(
            "orderType",
            List.of(OrderType.LIMIT, OrderType.MARKET, OrderType.STOP, OrderType.STOP_LIMIT),
            PlaceOrderEncoder.orderTypeEncodingOffset(),
            OrderAcceptedEncoder.orderTypeEncodingOffset()),
    /** How long the order stays open. */
    TIME_IN_FORCE(
            "timeInForce",
            List.of(
                    TimeInForce.GTC,
                    TimeInForce.DAY,
                    TimeInForce.GTD,
                    TimeInForce.IOC,
                    TimeInForce.FOK,
                    TimeInForce.FOK_BUDGET,
                    TimeInForce.OPG,
                    TimeInForce.CLS,
                    TimeInForce.GFA),
            PlaceOrderEncoder.timeInForceEncodingOffset(),
            OrderAcceptedEncoder.timeInForceEncodingOffset()),
    /** An account never trades with itself, so a client cannot choose {@code NONE}. Only tools use it. */
    SELF_TRADE_PREVENTION(
            "selfTradePrevention",
            List.of(
                    SelfTradePrevention.CANCEL_RESTING,
                    SelfTradePrevention.CANCEL_INCOMING,
                    SelfTradePrevention.CANCEL_BOTH),
            PlaceOrderEncoder.selfTradePreventionEncodingOffset(),
            OrderAcceptedEncoder.selfTradePreventionEncodingOffset()),
    /** The order is rejected if it would trade at once. */
    POST_ONLY(
            "postOnly",
            Unit.FLAG,
            PlaceOrderEncoder.postOnlyEncodingOffset(),
            OrderAcceptedEncoder.postOnlyEncodingOffset()),
    /** The limit, or the highest price of a stop buy. */
    PRICE("price", Unit.TICKS, PlaceOrderEncoder.priceEncodingOffset(), OrderAcceptedEncoder.priceEncodingOffset()),
    /** The total quantity. The core calculates it for an {@link #AMOUNT} and for {@link #CLOSE_POSITION}. */
    QUANTITY(
            "quantity",
            Unit.LOTS,
            PlaceOrderEncoder.quantityEncodingOffset(),
            OrderAcceptedEncoder.quantityEncodingOffset()),
    /** The price of a trade that activates a stop order. */
    STOP_PRICE(
            "stopPrice",
            Unit.TICKS,
            PlaceOrderEncoder.stopPriceEncodingOffset(),
            OrderAcceptedEncoder.stopPriceEncodingOffset()),
    /** The part of an iceberg order that the book shows. */
    DISPLAY_QUANTITY(
            "displayQuantity",
            Unit.LOTS,
            PlaceOrderEncoder.displayQuantityEncodingOffset(),
            OrderAcceptedEncoder.displayQuantityEncodingOffset()),
    /** The quantity that must trade on arrival. */
    MINIMUM_QUANTITY(
            "minimumQuantity",
            Unit.LOTS,
            PlaceOrderEncoder.minimumQuantityEncodingOffset(),
            OrderAcceptedEncoder.minimumQuantityEncodingOffset()),
    /** The end of a GTD order, or the deadline for the arrival of an IOC order. */
    EXPIRE_TIME(
            "expireTime",
            Unit.TIME,
            PlaceOrderEncoder.expireTimeEncodingOffset(),
            OrderAcceptedEncoder.expireTimeEncodingOffset()),
    /** The highest cost of a market buy, or the budget of a {@code FOK_BUDGET} order. */
    FUNDS("funds", Unit.MONEY, PlaceOrderEncoder.fundsEncodingOffset(), OrderAcceptedEncoder.fundsEncodingOffset()),

    /** The money to buy or sell for, in place of a quantity. */
    AMOUNT(
            "amount",
            Unit.MONEY,
            PlaceOrderWithOptionsEncoder.amountEncodingOffset(),
            OrderOptionsSetEncoder.amountEncodingOffset()),
    /** One-cancels-other: the stop price in ticks at which the stop leg replaces the limit leg. */
    OCO_STOP_PRICE(
            "ocoStopPrice",
            Unit.INTERNAL,
            PlaceOrderWithOptionsEncoder.ocoStopPriceEncodingOffset(),
            OrderOptionsSetEncoder.ocoStopPriceEncodingOffset()),
    /** One-cancels-other: the limit of the stop leg. A buy needs it unless it is an exit. */
    OCO_LIMIT_PRICE(
            "stopLimitPrice",
            Unit.TICKS,
            PlaceOrderWithOptionsEncoder.ocoLimitPriceEncodingOffset(),
            OrderOptionsSetEncoder.ocoLimitPriceEncodingOffset()),
    /** Trailing stop: the distance from the best traded price. */
    TRAILING_DISTANCE(
            "trailingDistance",
            Unit.TICKS,
            PlaceOrderWithOptionsEncoder.trailingDistanceEncodingOffset(),
            OrderOptionsSetEncoder.trailingDistanceEncodingOffset()),
    /** Trailing stop: that distance in basis points. */
    TRAILING_BPS(
            "trailingBps",
            Unit.NUMBER,
            PlaceOrderWithOptionsEncoder.trailingBpsEncodingOffset(),
            OrderOptionsSetEncoder.trailingBpsEncodingOffset()),
    /** Bracket: the limit of the exit order. */
    TAKE_PROFIT_PRICE(
            "takeProfitPrice",
            Unit.TICKS,
            PlaceOrderWithOptionsEncoder.takeProfitPriceEncodingOffset(),
            OrderOptionsSetEncoder.takeProfitPriceEncodingOffset()),
    /** Bracket: the stop price of the exit order. */
    STOP_LOSS_PRICE(
            "stopLossPrice",
            Unit.TICKS,
            PlaceOrderWithOptionsEncoder.stopLossPriceEncodingOffset(),
            OrderOptionsSetEncoder.stopLossPriceEncodingOffset()),
    /** Bracket: the limit of the exit order after its stop price. */
    STOP_LOSS_LIMIT_PRICE(
            "stopLossLimitPrice",
            Unit.TICKS,
            PlaceOrderWithOptionsEncoder.stopLossLimitPriceEncodingOffset(),
            OrderOptionsSetEncoder.stopLossLimitPriceEncodingOffset()),
    /** The connection whose cancel timer cancels the order. */
    CONNECTION_ID(
            "connectionId",
            Unit.INTERNAL,
            PlaceOrderWithOptionsEncoder.connectionIdEncodingOffset(),
            OrderOptionsSetEncoder.connectionIdEncodingOffset()),

    /** For an exit order, the id of its bracket order. Only the core sets it, so no command has it. */
    PARENT_ID("parentId", Unit.INTERNAL, -1, OrderOptionsSetEncoder.parentIdEncodingOffset()),
    /** 1 if the exchange has placed the order to liquidate a position. No command has it either. */
    LIQUIDATION("liquidation", Unit.INTERNAL, -1, OrderOptionsSetEncoder.liquidationEncodingOffset()),
    /** A sell may sell shares that the account does not have. */
    SELL_SHORT(
            "sellShort",
            Unit.FLAG,
            PlaceOrderWithOptionsEncoder.sellShortEncodingOffset(),
            OrderOptionsSetEncoder.sellShortEncodingOffset()),
    /** A stop order whose stop price the last price has reached triggers, and is not rejected. */
    TRIGGER_AT_ONCE(
            "triggerAtOnce",
            Unit.FLAG,
            PlaceOrderWithOptionsEncoder.triggerAtOnceEncodingOffset(),
            OrderOptionsSetEncoder.triggerAtOnceEncodingOffset()),
    /** Whether self-trade prevention also applies to the other accounts of the firm. */
    SELF_TRADE_SCOPE(
            "selfTradeScope",
            List.of(SelfTradeScope.ACCOUNT, SelfTradeScope.FIRM),
            PlaceOrderWithOptionsEncoder.selfTradeScopeEncodingOffset(),
            OrderOptionsSetEncoder.selfTradeScopeEncodingOffset()),
    /** The order is an exit: it only makes a position smaller, and follows it. */
    REDUCE_ONLY(
            "reduceOnly",
            Unit.FLAG,
            PlaceOrderWithOptionsEncoder.reduceOnlyEncodingOffset(),
            OrderOptionsSetEncoder.reduceOnlyEncodingOffset()),
    /** The order takes its quantity from the position that its side closes, and becomes {@link #REDUCE_ONLY}. */
    CLOSE_POSITION(
            "closePosition",
            Unit.FLAG,
            PlaceOrderWithOptionsEncoder.closePositionEncodingOffset(),
            OrderOptionsSetEncoder.closePositionEncodingOffset()),
    /** A stop order is suspended until a trade reaches this price in ticks. Then it triggers, or begins to trail. */
    ACTIVATION_PRICE(
            "activationPrice",
            Unit.INTERNAL,
            PlaceOrderWithOptionsEncoder.activationPriceEncodingOffset(),
            OrderOptionsSetEncoder.activationPriceEncodingOffset()),
    /** 1 if the order takes a profit: a sell is activated by a rising price, and a buy by a falling one. */
    IF_TOUCHED(
            "ifTouched",
            Unit.INTERNAL,
            PlaceOrderWithOptionsEncoder.ifTouchedEncodingOffset(),
            OrderOptionsSetEncoder.ifTouchedEncodingOffset()),
    /** 1 if the limit of a trailing stop does not move with its stop price. */
    FIXED_LIMIT(
            "fixedLimit",
            Unit.INTERNAL,
            PlaceOrderWithOptionsEncoder.fixedLimitEncodingOffset(),
            OrderOptionsSetEncoder.fixedLimitEncodingOffset());

    /** All fields. */
    public static final List<OrderField> ALL = List.of(values());

    /** The fields that a client can send by their name. */
    public static final List<OrderField> OF_CLIENTS =
            ALL.stream().filter(field -> field.unit != Unit.INTERNAL).toList();

    /** The options that are prices. A trailing distance does not count, since it need not be on the grid. */
    public static final List<OrderField> PRICES_OF_OPTIONS =
            ALL.stream().skip(AMOUNT.ordinal()).filter(OrderField::isPrice).toList();

    static final OrderField[] PLAIN = Arrays.copyOf(values(), AMOUNT.ordinal());
    static final OrderField[] OPTIONS = Arrays.copyOfRange(values(), AMOUNT.ordinal(), ALL.size());

    private final String wireName;
    private final Unit unit;

    @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
    private final List<Enum<?>> choices;

    private final int commandOffset;
    private final int outputOffset;
    private final int since;

    /** What the value of a field counts. */
    public enum Unit {
        /** Ticks of the instrument. */
        TICKS,
        /** Lots of the instrument. */
        LOTS,
        /** Smallest units of the quote asset. */
        MONEY,
        /** Microseconds since 1970 UTC. */
        TIME,
        /** A whole number. */
        NUMBER,
        /** 1 for yes. One byte on the wire. */
        FLAG,
        /** The {@link #code} of a constant. One byte on the wire. */
        CHOICE,
        /** An API or the core derives the value, and clients cannot set it. */
        INTERNAL
    }

    OrderField(String wireName, Unit unit, int commandOffset, int outputOffset) {
        this(wireName, unit, List.of(), commandOffset, outputOffset);
    }

    OrderField(String wireName, List<Enum<?>> choices, int commandOffset, int outputOffset) {
        this(wireName, Unit.CHOICE, choices, commandOffset, outputOffset);
    }

    OrderField(String wireName, Unit unit, List<Enum<?>> choices, int commandOffset, int outputOffset) {
        this.wireName = wireName;
        this.unit = unit;
        this.choices = choices;
        this.commandOffset = commandOffset;
        this.outputOffset = outputOffset;
        since = commandOffset < 0
                ? CoreSchema.CORE.since(OrderOptionsSetEncoder.TEMPLATE_ID, outputOffset)
                : CoreSchema.CORE.since(PlaceOrderWithOptionsEncoder.TEMPLATE_ID, commandOffset);
    }

    /** The first version of the exchange's commands that has the field. */
    int since() {
        return since;
    }

    /** The name in the JSON APIs and in the binary protocol, such as {@code minimumQuantity}. */
    public String wireName() {
        return wireName;
    }

    public Unit unit() {
        return unit;
    }

    /** Returns whether the value is a price, which must be on the grid. */
    public boolean isPrice() {
        return countsTicks() && this != TRAILING_DISTANCE;
    }

    /** Returns whether the value is a number of ticks. */
    public boolean countsTicks() {
        return unit == Unit.TICKS || this == OCO_STOP_PRICE || this == ACTIVATION_PRICE;
    }

    /** The constants from which a client can choose. Empty unless the unit is {@link Unit#CHOICE}. */
    public List<Enum<?>> choices() {
        return choices;
    }

    /** The value of an order that does not name the field: the first choice, or 0. */
    public long byDefault() {
        return choices.isEmpty() ? 0 : code(choices.getFirst());
    }

    /** The value of a choice. SBE gives its enumerations no common interface, but the protocol numbers them from 0. */
    public static long code(Enum<?> choice) {
        return choice.ordinal();
    }

    /** The choice with a value, empty if no client can choose it. */
    public Optional<Enum<?>> choice(long value) {
        return choices.stream().filter(choice -> code(choice) == value).findFirst();
    }

    /** Reads the field from the place command whose block starts at an offset. */
    long readCommand(DirectBuffer buffer, int block) {
        long value = commandOffset < 0 ? 0 : read(buffer, block + commandOffset);
        return isNullable() && value == PlaceOrderEncoder.priceNullValue() ? 0 : value;
    }

    void writeCommand(MutableDirectBuffer buffer, int block, long value) {
        if (commandOffset >= 0) {
            write(
                    buffer,
                    block + commandOffset,
                    isNullable() && value == 0 ? PlaceOrderEncoder.priceNullValue() : value);
        }
    }

    /** Reads a plain field from {@code OrderAccepted}, and an option from {@code OrderOptionsSet}. */
    long readOutput(DirectBuffer buffer, int block) {
        return read(buffer, block + outputOffset);
    }

    void writeOutput(MutableDirectBuffer buffer, int block, long value) {
        write(buffer, block + outputOffset, value);
    }

    /** Whether the command marks an absent value with the null value of SBE, and not with 0. */
    private boolean isNullable() {
        return ordinal() < PLAIN.length && !isByte() && this != QUANTITY;
    }

    private boolean isByte() {
        return unit == Unit.FLAG || unit == Unit.CHOICE;
    }

    private long read(DirectBuffer buffer, int at) {
        return isByte() ? buffer.getByte(at) : buffer.getLong(at, PlaceOrderEncoder.BYTE_ORDER);
    }

    private void write(MutableDirectBuffer buffer, int at, long value) {
        if (isByte()) {
            buffer.putByte(at, (byte) value);
        } else {
            buffer.putLong(at, value, PlaceOrderEncoder.BYTE_ORDER);
        }
    }
}
