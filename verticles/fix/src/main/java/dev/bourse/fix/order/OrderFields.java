package dev.bourse.fix.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.field.BidType;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.DisplayQty;
import quickfix.field.ExecInst;
import quickfix.field.ExpireTime;
import quickfix.field.HandlInst;
import quickfix.field.ListID;
import quickfix.field.ListSeqNo;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.NoOrders;
import quickfix.field.NoPartyIDs;
import quickfix.field.OrdType;
import quickfix.field.OrderCapacity;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.OrigSendingTime;
import quickfix.field.PegOffsetType;
import quickfix.field.PegOffsetValue;
import quickfix.field.PossResend;
import quickfix.field.Price;
import quickfix.field.SendingTime;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotNoOrders;
import quickfix.field.TransactTime;

/** Reads the fields of a request. A value that is not allowed is thrown as a {@link Problem}. */
record OrderFields(FieldMap header, FieldMap message) {
    private static final int ONE_CANCELS_OTHER = 8020;
    private static final int STOP_LIMIT_PX = 8021;
    private static final int TAKE_PROFIT_PX = 8022;
    private static final int STOP_LOSS_PX = 8023;
    private static final int STOP_LOSS_LIMIT_PX = 8024;
    private static final int DRY_RUN = 8025;
    private static final int CANCEL_AFTER = 8026;
    private static final int FUNDS = 8027;
    private static final int SELF_MATCH_PREVENTION = 8028;

    /** Fields that only describe an order, and that the standard or common engines demand. They ask for nothing. */
    private static final Set<Integer> DESCRIPTIVE = Set.of(
            TransactTime.FIELD, HandlInst.FIELD, OrderCapacity.FIELD, NoPartyIDs.FIELD, Text.FIELD, ListSeqNo.FIELD);

    /** The fields of an order that the door obeys. */
    private static final Set<Integer> OBEYED = Stream.concat(
                    OrderField.OF_CLIENTS.stream().map(field -> tag(field).number()),
                    Stream.of(
                            ClOrdID.FIELD,
                            OrderCodes.ACCOUNT,
                            Symbol.FIELD,
                            DisplayQty.FIELD,
                            PegOffsetType.FIELD,
                            ONE_CANCELS_OTHER,
                            DRY_RUN))
            .collect(Collectors.toUnmodifiableSet());

    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_TEXT_LENGTH = 64;
    private static final List<OrderType> TYPES =
            List.of(OrderType.LIMIT, OrderType.MARKET, OrderType.STOP, OrderType.STOP_LIMIT);
    private static final List<TimeInForce> TIMES =
            List.of(TimeInForce.DAY, TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK, TimeInForce.GTD);

    private record Tag(String name, int number) {}

    /** The switch has no default, so that the compiler finds a field that FIX lacks. */
    private static Tag tag(OrderField field) {
        return switch (field) {
            case SIDE -> new Tag("Side", OrderCodes.SIDE);
            case ORDER_TYPE -> new Tag("OrdType", OrdType.FIELD);
            case TIME_IN_FORCE -> new Tag("TimeInForce", OrderCodes.TIME_IN_FORCE);
            case SELF_TRADE_PREVENTION -> new Tag("SelfMatchPrevention", SELF_MATCH_PREVENTION);
            case POST_ONLY -> new Tag("ExecInst", ExecInst.FIELD);
            case PRICE -> new Tag("Price", Price.FIELD);
            case QUANTITY -> new Tag("OrderQty", OrderQty.FIELD);
            case STOP_PRICE -> new Tag("StopPx", StopPx.FIELD);
            case DISPLAY_QUANTITY -> new Tag("MaxFloor", MaxFloor.FIELD);
            case MINIMUM_QUANTITY -> new Tag("MinQty", MinQty.FIELD);
            case EXPIRE_TIME -> new Tag("ExpireTime", ExpireTime.FIELD);
            case FUNDS -> new Tag("Funds", FUNDS);
            case AMOUNT -> new Tag("CashOrderQty", CashOrderQty.FIELD);
            case OCO_LIMIT_PRICE -> new Tag("StopLimitPx", STOP_LIMIT_PX);
            case TRAILING_DISTANCE, TRAILING_BPS -> new Tag("PegOffsetValue", PegOffsetValue.FIELD);
            case TAKE_PROFIT_PRICE -> new Tag("TakeProfitPx", TAKE_PROFIT_PX);
            case STOP_LOSS_PRICE -> new Tag("StopLossPx", STOP_LOSS_PX);
            case STOP_LOSS_LIMIT_PRICE -> new Tag("StopLossLimitPx", STOP_LOSS_LIMIT_PX);
            case OCO_STOP_PRICE, CONNECTION_ID, PARENT_ID ->
                throw new IllegalArgumentException("no client sends " + field);
        };
    }

    /** The order of a NewOrderSingle or of an entry of a list. The exchange checks whether its fields fit together. */
    NewOrder order(ListedInstrument instrument, long connectionId) throws FieldNotFound {
        refuseOthers(Set.of());
        NewOrder.Builder order =
                NewOrder.of(instrument.id()).clientOrderId(clientId()).set(OrderField.CONNECTION_ID, connectionId);
        for (OrderField field : OrderField.OF_CLIENTS) {
            order.set(field, value(field, instrument));
        }
        if (isOco()) {
            required(tag(OrderField.STOP_PRICE), instrument.tick());
            order.oneCancelsOther();
        }
        return order.build();
    }

    /**
     * Refuses a replace request that would change more than the price, the quantity and the stop price. Clients may
     * repeat the other fields of the order, as the standard demands.
     *
     * @param type as the session has reported it
     * @param stopPrice that of the order after the request, with which the limit of its stop leg moves
     */
    void requireOnlyReplaceable(NewOrder placed, ListedInstrument instrument, OrderType type, long stopPrice)
            throws FieldNotFound {
        refuseOthers(Set.of(OrigClOrdID.FIELD, OrderID.FIELD));
        requireUnchanged("OneCancelsOther", ONE_CANCELS_OTHER, isOco() == placed.isOco());
        for (OrderField field : OrderField.OF_CLIENTS) {
            Tag tag = sentTag(field);
            boolean allowed = !has(tag.number())
                    || switch (field) {
                        case PRICE, QUANTITY, STOP_PRICE -> true;
                        case ORDER_TYPE -> type() == type;
                        case OCO_LIMIT_PRICE -> value(field, instrument) == placed.ocoLimitAt(stopPrice);
                        default -> value(field, instrument) == placed.get(field);
                    };
            requireUnchanged(tag.name(), tag.number(), allowed);
        }
    }

    /** Refuses the first field of a NewOrderList itself that the door would not obey. */
    void refuseOthersOfList() {
        Set<Integer> known = Set.of(ListID.FIELD, BidType.FIELD, TotNoOrders.FIELD, NoOrders.FIELD, DRY_RUN);
        refuseUnless(known::contains);
    }

    private void refuseOthers(Set<Integer> further) {
        refuseUnless(tag -> OBEYED.contains(tag) || DESCRIPTIVE.contains(tag) || further.contains(tag));
    }

    /** A field that is ignored could be a client's stop loss with a mistyped tag, or its instruction to trade later. */
    private void refuseUnless(IntPredicate known) {
        message.iterator().forEachRemaining(field -> {
            if (!known.test(field.getTag())) {
                throw Problem.of(
                        ErrorCode.UNKNOWN_FIELD,
                        "Tag " + field.getTag() + " is '" + text(field.getTag())
                                + "', but Bourse does not offer this field here");
            }
        });
    }

    /** The value of a field of an order, or FIX's default if the message lacks it. */
    private long value(OrderField field, ListedInstrument instrument) throws FieldNotFound {
        Tag tag = sentTag(field);
        Step step = instrument.step(field);
        return switch (field) {
            case SIDE -> (isBuy() ? Side.BUY : Side.SELL).value();
            case ORDER_TYPE -> type().value();
            case TIME_IN_FORCE -> timeInForce().value();
            case SELF_TRADE_PREVENTION -> selfTradePrevention().value();
            case POST_ONLY -> isPostOnly() ? 1 : 0;
            // Clients send 0 with an amount. Without one, the exchange rejects it with FIX's reason for quantities.
            case QUANTITY -> Math.max(0, steps(tag.name(), tag.number(), step));
            case TRAILING_DISTANCE -> trailsBy(PegOffsetType.PRICE) ? required(tag, step) : 0;
            case TRAILING_BPS -> trailsBy(PegOffsetType.BASIS_POINTS) ? required(tag, step) : 0;
            default -> has(tag.number()) ? valueInUnit(field.unit(), tag, step) : field.byDefault();
        };
    }

    private long valueInUnit(OrderField.Unit unit, Tag tag, Step step) throws FieldNotFound {
        return switch (unit) {
            case TICKS, LOTS, MONEY, NUMBER -> required(tag, step);
            case TIME -> time(tag);
            case FLAG -> flag(tag.name(), tag.number()) ? 1 : 0;
            case CHOICE, INTERNAL -> throw new IllegalArgumentException(tag + " needs its own codes of FIX");
        };
    }

    /** FIX 5.0 has a second tag for the displayed quantity. */
    private Tag sentTag(OrderField field) {
        if (field != OrderField.DISPLAY_QUANTITY || !has(DisplayQty.FIELD)) {
            return tag(field);
        }
        if (has(MaxFloor.FIELD) && !text(MaxFloor.FIELD).equals(text(DisplayQty.FIELD))) {
            throw invalid("MaxFloor", MaxFloor.FIELD, "only the values of DisplayQty");
        }
        return new Tag("DisplayQty", DisplayQty.FIELD);
    }

    /** The exchange would take 0 for a field that is absent. */
    private long required(Tag tag, Step step) {
        long count = steps(tag.name(), tag.number(), step);
        if (count <= 0) {
            throw invalid(tag.name(), tag.number(), "multiples of " + step + " above 0");
        }
        return count;
    }

    private long time(Tag tag) throws FieldNotFound {
        long millis =
                message.getUtcTimeStamp(tag.number()).toInstant(ZoneOffset.UTC).toEpochMilli();
        if (millis <= 0) {
            throw invalid(tag.name(), tag.number(), "times after 1970");
        }
        return millis * 1_000;
    }

    private boolean isPostOnly() {
        if (has(ExecInst.FIELD) && !is(ExecInst.FIELD, '6') && !is(ExecInst.FIELD, 'a')) {
            throw invalid("ExecInst", ExecInst.FIELD, "6, a and none");
        }
        return is(ExecInst.FIELD, '6');
    }

    /** Whether the order is a trailing stop whose distance has a PegOffsetType. */
    private boolean trailsBy(int offsetType) {
        if (has(PegOffsetType.FIELD) && !is(PegOffsetType.FIELD, '0') && !is(PegOffsetType.FIELD, '1')) {
            throw invalid("PegOffsetType", PegOffsetType.FIELD, "0 and 1");
        }
        boolean trails = has(PegOffsetValue.FIELD) || has(PegOffsetType.FIELD) || is(ExecInst.FIELD, 'a');
        return trails && number(PegOffsetType.FIELD) == offsetType;
    }

    /** The codes are those of SelfMatchPreventionInstruction(2964), which FIX 4.4 and 5.0 SP2 do not have yet. */
    private SelfTradePrevention selfTradePrevention() {
        return switch (text(SELF_MATCH_PREVENTION)) {
            case "1" -> SelfTradePrevention.CANCEL_INCOMING;
            case "2", "" -> SelfTradePrevention.CANCEL_RESTING;
            case "3" -> SelfTradePrevention.CANCEL_BOTH;
            default -> throw invalid("SelfMatchPrevention", SELF_MATCH_PREVENTION, "1, 2 and 3");
        };
    }

    /** A field, empty if it is missing. It is cut to a length that no allowed value reaches, as answers repeat it. */
    String text(int tag) {
        String text = message.getOptionalString(tag).orElse("");
        return text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) : text;
    }

    boolean has(int tag) {
        return message.isSetField(tag);
    }

    boolean isPossibleResend() {
        return header.getOptionalString(PossResend.FIELD).orElse("").equals("Y");
    }

    /** The time since a message that is sent again was first sent, by the client's own clock. */
    long ageMillis() throws FieldNotFound {
        return header.isSetField(OrigSendingTime.FIELD)
                ? Math.max(
                        0,
                        Duration.between(
                                        header.getUtcTimeStamp(OrigSendingTime.FIELD),
                                        header.getUtcTimeStamp(SendingTime.FIELD))
                                .toMillis())
                : 0;
    }

    String clientId() {
        String id = text(ClOrdID.FIELD);
        boolean valid = !id.isEmpty() && id.length() <= OrderIdentity.MAX_ID_LENGTH;
        for (int i = 0; i < id.length(); i++) {
            valid &= id.charAt(i) >= ' ' && id.charAt(i) <= '~';
        }
        if (!valid) {
            throw invalid("ClOrdID", ClOrdID.FIELD, "1 to 36 printable ASCII characters");
        }
        return id;
    }

    /** The account, 0 if it is missing. */
    int account() {
        long account = number(OrderCodes.ACCOUNT);
        if (has(OrderCodes.ACCOUNT) && (account <= 0 || account > Integer.MAX_VALUE)) {
            throw invalid("Account", OrderCodes.ACCOUNT, "numbers of accounts").code(ErrorCode.UNKNOWN_ACCOUNT);
        }
        return (int) account;
    }

    /** A whole number, 0 if the field is missing or something else. */
    long number(int tag) {
        try {
            return has(tag) ? Long.parseLong(text(tag)) : 0;
        } catch (NumberFormatException other) {
            return 0;
        }
    }

    boolean isBuy() {
        boolean buy = is(OrderCodes.SIDE, OrderCodes.side(true));
        if (!buy && !is(OrderCodes.SIDE, OrderCodes.side(false))) {
            throw invalid("Side", OrderCodes.SIDE, "1 and 2");
        }
        return buy;
    }

    private OrderType type() {
        for (OrderType type : TYPES) {
            if (is(OrdType.FIELD, OrderCodes.of(type))) {
                return type;
            }
        }
        throw invalid("OrdType", OrdType.FIELD, "1, 2, 3 and 4");
    }

    /** FIX's default is the day. An order without a limit never rests, so for it that means at once. */
    private TimeInForce timeInForce() {
        OrderType type = type();
        if (type == OrderType.LIMIT && has(FUNDS) && is(OrderCodes.TIME_IN_FORCE, OrderCodes.of(TimeInForce.FOK))) {
            return TimeInForce.FOK_BUDGET;
        }
        boolean immediate = type == OrderType.MARKET || type == OrderType.STOP;
        for (TimeInForce time : TIMES) {
            if (!has(OrderCodes.TIME_IN_FORCE) || is(OrderCodes.TIME_IN_FORCE, OrderCodes.of(time))) {
                return immediate && (time == TimeInForce.DAY || time == TimeInForce.GTC) ? TimeInForce.IOC : time;
            }
        }
        throw invalid("TimeInForce", OrderCodes.TIME_IN_FORCE, "0, 1, 3, 4 and 6");
    }

    /** Ticks or lots, or the null value of a replace command if the field is missing. */
    long steps(String name, int tag, Step step) {
        if (text(tag).length() == MAX_TEXT_LENGTH) {
            throw invalid(name, tag, "fewer than " + MAX_TEXT_LENGTH + " characters");
        }
        try {
            return has(tag) ? step.count(name, new BigDecimal(text(tag))) : ReplaceOrderEncoder.priceNullValue();
        } catch (NumberFormatException | Problem other) {
            throw invalid(name, tag, "multiples of " + step);
        }
    }

    /** Rejects a request that would change a field of an order. */
    void requireUnchanged(String name, int tag, boolean unchanged) {
        if (has(tag) && !unchanged) {
            throw invalid(name, tag, "only the values of the order");
        }
    }

    Problem invalid(String name, int tag, String allowed) {
        return Problem.of(
                ErrorCode.INVALID_FIELD, name + "(" + tag + ") is '" + text(tag) + "', allowed are " + allowed);
    }

    boolean is(int tag, char code) {
        String text = text(tag);
        return text.length() == 1 && text.charAt(0) == code;
    }

    /** Whether StopPx belongs to the stop leg of a limit order. */
    private boolean isOco() {
        return flag("OneCancelsOther", ONE_CANCELS_OTHER);
    }

    boolean isDryRun() {
        return flag("DryRun", DRY_RUN);
    }

    /** A client that asks for a dry run must never get the real thing. */
    void refuseDryRun() {
        if (isDryRun()) {
            throw invalid("DryRun", DRY_RUN, "only dry runs of single orders, also in a list");
        }
    }

    boolean setsTimer() {
        return has(CANCEL_AFTER);
    }

    /** The seconds of the dead man's switch. 0 turns it off. */
    long timerSeconds() {
        if (!text(CANCEL_AFTER).matches("\\d{1,5}") || number(CANCEL_AFTER) > MAX_SECONDS) {
            throw invalid("CancelAfter", CANCEL_AFTER, "0 to " + MAX_SECONDS + " seconds");
        }
        return number(CANCEL_AFTER);
    }

    private boolean flag(String name, int tag) {
        if (has(tag) && !is(tag, 'Y') && !is(tag, 'N')) {
            throw invalid(name, tag, "Y and N");
        }
        return is(tag, 'Y');
    }
}
