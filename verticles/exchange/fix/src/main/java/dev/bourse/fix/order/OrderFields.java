package dev.bourse.fix.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.SelfTradeScope;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.FirmDirectory;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.field.BidType;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.Currency;
import quickfix.field.DisplayQty;
import quickfix.field.ExDestination;
import quickfix.field.ExecInst;
import quickfix.field.ExpireDate;
import quickfix.field.ExpireTime;
import quickfix.field.ListID;
import quickfix.field.ListSeqNo;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassStatusReqID;
import quickfix.field.MassStatusReqType;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.NoTradingSessions;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.OrigSendingTime;
import quickfix.field.PegOffsetType;
import quickfix.field.PegOffsetValue;
import quickfix.field.PossResend;
import quickfix.field.Price;
import quickfix.field.SecurityExchange;
import quickfix.field.SecurityID;
import quickfix.field.SecurityIDSource;
import quickfix.field.SendingTime;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.TargetCompID;
import quickfix.field.TotNoOrders;
import quickfix.field.TradingSessionID;
import quickfix.field.TradingSessionSubID;

/** Reads the fields of a request. A value that is not allowed is thrown as a {@link Problem}. */
record OrderFields(OrderClient client, FieldMap header, FieldMap message) {
    private static final int ONE_CANCELS_OTHER = 8020;
    private static final int STOP_LIMIT_PX = 8021;
    private static final int TAKE_PROFIT_PX = 8022;
    private static final int STOP_LOSS_PX = 8023;
    private static final int STOP_LOSS_LIMIT_PX = 8024;
    private static final int DRY_RUN = 8025;
    private static final int CANCEL_AFTER = 8026;
    private static final int FUNDS = 8027;
    private static final int SELF_MATCH_PREVENTION = 8028;
    private static final int TRIGGER_AT_ONCE = 8065;
    private static final int SELF_MATCH_SCOPE = 8066;
    private static final int REDUCE_ONLY = 8067;
    private static final int CLOSE_POSITION = 8068;

    /** The fields of an order that Bourse supports. */
    private static final Set<Integer> OBEYED = Stream.concat(
                    OrderField.OF_CLIENTS.stream().map(field -> tag(field).number()),
                    Stream.of(
                            ClOrdID.FIELD,
                            OrderCodes.ACCOUNT,
                            Symbol.FIELD,
                            SecurityID.FIELD,
                            SecurityIDSource.FIELD,
                            SecurityExchange.FIELD,
                            ExDestination.FIELD,
                            DisplayQty.FIELD,
                            Currency.FIELD,
                            ExpireDate.FIELD,
                            NoTradingSessions.FIELD,
                            ListSeqNo.FIELD,
                            PegOffsetType.FIELD,
                            ONE_CANCELS_OTHER,
                            DRY_RUN))
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<Integer> OBEYED_IN_REPLACE = Stream.concat(
                    OBEYED.stream(), Stream.of(OrigClOrdID.FIELD, OrderID.FIELD, ListID.FIELD))
            .collect(Collectors.toUnmodifiableSet());

    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_TEXT_LENGTH = 64;
    private static final List<OrderType> TYPES =
            List.of(OrderType.LIMIT, OrderType.MARKET, OrderType.STOP, OrderType.STOP_LIMIT);
    private static final List<TimeInForce> TIMES = List.of(
            TimeInForce.DAY,
            TimeInForce.GTC,
            TimeInForce.IOC,
            TimeInForce.FOK,
            TimeInForce.GTD,
            TimeInForce.OPG,
            TimeInForce.CLS,
            TimeInForce.GFA);

    private record Tag(String name, int number) {}

    /** The switch has no default, so that the compiler finds a field that FIX lacks. */
    private static Tag tag(OrderField field) {
        return switch (field) {
            case SIDE, SELL_SHORT -> new Tag("Side", OrderCodes.SIDE);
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
            case TRIGGER_AT_ONCE -> new Tag("TriggerAtOnce", TRIGGER_AT_ONCE);
            case REDUCE_ONLY -> new Tag("ReduceOnly", REDUCE_ONLY);
            case CLOSE_POSITION -> new Tag("ClosePosition", CLOSE_POSITION);
            case SELF_TRADE_SCOPE -> new Tag("SelfMatchScope", SELF_MATCH_SCOPE);
            case OCO_STOP_PRICE, CONNECTION_ID, PARENT_ID, LIQUIDATION, ACTIVATION_PRICE, IF_TOUCHED, FIXED_LIMIT ->
                throw new IllegalArgumentException("clients cannot send " + field);
        };
    }

    /** The order of a NewOrderSingle or of an entry of a list. The exchange checks whether its fields fit together. */
    NewOrder order(ListedInstrument instrument, long connectionId) throws FieldNotFound {
        refuseOthers(MsgType.ORDER_SINGLE);
        requireCurrencyOf(instrument);
        requireOnGrid(instrument);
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
     * Refuses a replace request that would change a field that the exchange cannot replace. Clients may repeat the
     * other fields of the order, as the standard demands.
     *
     * @param known null until the exchange has accepted the order
     * @param stopPrice that of the order after the request, with which the limit of its stop leg moves
     */
    void requireOnlyReplaceable(
            NewOrder placed, ListedInstrument instrument, @Nullable SessionOrder known, long stopPrice)
            throws FieldNotFound {
        requireCurrencyOf(instrument);
        requireOnGrid(instrument);
        boolean byPrice = placed.get(OrderField.TRAILING_DISTANCE) > 0;
        boolean byBps = placed.get(OrderField.TRAILING_BPS) > 0;
        requireUnchanged("ExecInst", ExecInst.FIELD, !is(ExecInst.FIELD, 'a') || byPrice || byBps);
        requireUnchanged(
                "PegOffsetType",
                PegOffsetType.FIELD,
                has(PegOffsetValue.FIELD) || ((byPrice || byBps) && is(PegOffsetType.FIELD, byBps ? '1' : '0')));
        if (has(NoTradingSessions.FIELD)) {
            requireUnchanged("NoTradingSessions", NoTradingSessions.FIELD, keepsTimeInForce(placed, false));
        }
        requireUnchanged("OneCancelsOther", ONE_CANCELS_OTHER, isOco() == placed.isOco());
        for (OrderField field : OrderField.OF_CLIENTS) {
            Tag tag = sentTag(field);
            boolean allowed = !has(tag.number())
                    || OrderChange.FIELDS.contains(field)
                    || switch (field) {
                        case PRICE, QUANTITY, STOP_PRICE -> true;
                        case ORDER_TYPE -> type() == (known == null ? placed.type() : known.type);
                        case TIME_IN_FORCE -> keepsTimeInForce(placed, known != null && known.mayBeOfDay);
                        case OCO_LIMIT_PRICE -> value(field, instrument) == placed.ocoLimitAt(stopPrice);
                        default -> value(field, instrument) == placed.get(field);
                    };
            requireUnchanged(tag.name(), tag.number(), allowed);
        }
    }

    /**
     * The peak, the expiry, the trail and the bracket of a replace request. Repeated values go to the exchange too,
     * because a request that is still on its way may change them.
     *
     * @param triggered whether the order has lost its trail and its stop price, which clients still repeat
     */
    OrderChange change(NewOrder placed, ListedInstrument instrument, boolean triggered) throws FieldNotFound {
        OrderChange change = OrderChange.NONE;
        for (OrderField field : OrderChange.FIELDS) {
            if (has(sentTag(field).number())) {
                long value = value(field, instrument);
                boolean trail = field == OrderField.TRAILING_DISTANCE || field == OrderField.TRAILING_BPS;
                boolean spent =
                        triggered && (field == OrderField.TRIGGER_AT_ONCE || (trail && value == placed.get(field)));
                change = change.with(field, spent ? 0 : value);
            }
        }
        return change;
    }

    /**
     * A stop order with IOC waits until it is cancelled, so GTC matches it. So may DAY, because release 0.2.0 turned
     * stops with DAY or GTC into stops with IOC.
     */
    private boolean keepsTimeInForce(NewOrder placed, boolean mayBeOfDay) {
        boolean waits = placed.type() == OrderType.STOP && placed.timeInForce() == TimeInForce.IOC;
        return timeInForce() == placed.timeInForce()
                || (waits && (timeInForce() == TimeInForce.GTC || (mayBeOfDay && timeInForce() == TimeInForce.DAY)));
    }

    /** Refuses the first field that Bourse does not support in this type of message. */
    void refuseOthers(String type) {
        RequestTags.refuseOthers(header, message, obeyedIn(type));
        if (has(SecurityIDSource.FIELD) ? !is(SecurityIDSource.FIELD, '8') : has(SecurityID.FIELD)) {
            throw invalid("SecurityIDSource", SecurityIDSource.FIELD, "8 (exchange symbol)");
        }
        if (has(SecurityID.FIELD) && !text(SecurityID.FIELD).equals(text(Symbol.FIELD))) {
            throw invalid("SecurityID", SecurityID.FIELD, "equal to Symbol(55)");
        }
        requireThisExchange("SecurityExchange", SecurityExchange.FIELD);
        requireThisExchange("ExDestination", ExDestination.FIELD);
    }

    /** The exchange has no other name than its CompID, which the session has checked. */
    private void requireThisExchange(String name, int tag) {
        String exchange = has(tag)
                ? header.getOptionalString(TargetCompID.FIELD).orElse("").replaceFirst("-DROP$", "")
                : "";
        if (!text(tag).equals(exchange)) {
            throw invalid(name, tag, exchange + " or absent");
        }
    }

    /** Uses the SecurityID if the Symbol is missing. {@link #refuseOthers} checks its source. */
    void completeSymbol() {
        if (has(SecurityID.FIELD) && (!has(Symbol.FIELD) || text(Symbol.FIELD).equals(RequestTags.NO_SYMBOL))) {
            message.setString(Symbol.FIELD, text(SecurityID.FIELD));
        }
    }

    private static Set<Integer> obeyedIn(String type) {
        return switch (type) {
            case MsgType.ORDER_SINGLE -> OBEYED;
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> OBEYED_IN_REPLACE;
            case MsgType.ORDER_LIST -> Set.of(ListID.FIELD, BidType.FIELD, TotNoOrders.FIELD, NoOrders.FIELD, DRY_RUN);
            case MsgType.ORDER_CANCEL_REQUEST ->
                withSelection(
                        ListID.FIELD,
                        ClOrdID.FIELD,
                        OrigClOrdID.FIELD,
                        OrderID.FIELD,
                        OrderQty.FIELD,
                        CashOrderQty.FIELD,
                        DRY_RUN);
            case MsgType.ORDER_MASS_CANCEL_REQUEST ->
                withSelection(ClOrdID.FIELD, MassCancelRequestType.FIELD, CANCEL_AFTER, DRY_RUN);

            case MsgType.ORDER_STATUS_REQUEST ->
                withSelection(ClOrdID.FIELD, OrderID.FIELD, OrdStatusReqID.FIELD, DRY_RUN);

            case MsgType.ORDER_MASS_STATUS_REQUEST ->
                withSelection(MassStatusReqID.FIELD, MassStatusReqType.FIELD, DRY_RUN);

            default -> throw new IllegalArgumentException(type + " is not an order request");
        };
    }

    private void requireOnGrid(ListedInstrument instrument) {
        if (instrument.grid().allowsEveryTick()) {
            return;
        }
        for (OrderField field : OrderField.OF_CLIENTS) {
            Tag tag = tag(field);
            if (field.isPrice() && text(tag.number()).matches("\\d+(\\.\\d*)?")) {
                steps(
                        tag.name(),
                        tag.number(),
                        new Step(instrument.tickSizes().at(new BigDecimal(text(tag.number())))));
            }
        }
    }

    /** Adds the fields that say which account, instrument and side a request is about. */
    private static Set<Integer> withSelection(Integer... tags) {
        return Stream.concat(
                        Stream.of(tags),
                        Stream.of(
                                OrderCodes.ACCOUNT,
                                Symbol.FIELD,
                                SecurityID.FIELD,
                                SecurityIDSource.FIELD,
                                SecurityExchange.FIELD,
                                OrderCodes.SIDE))
                .collect(Collectors.toUnmodifiableSet());
    }

    private void requireCurrencyOf(ListedInstrument instrument) {
        String quote = instrument.quote().symbol();
        if (has(Currency.FIELD) && !text(Currency.FIELD).equals(quote)) {
            throw invalid("Currency", Currency.FIELD, quote + " or absent");
        }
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
            case SELF_TRADE_SCOPE -> selfTradeScope().value();
            case POST_ONLY -> isPostOnly() ? 1 : 0;
            case SELL_SHORT -> sellsShort() ? 1 : 0;
            // Clients send a quantity of 0 together with an amount. Without an amount, the exchange rejects the order
            // with FIX's reason for a wrong quantity.
            case QUANTITY -> Math.max(0, steps(tag.name(), tag.number(), step));
            case TRAILING_DISTANCE -> trailsBy(PegOffsetType.PRICE) ? required(tag, step) : 0;
            case TRAILING_BPS -> trailsBy(PegOffsetType.BASIS_POINTS) ? required(tag, step) : 0;
            default -> has(tag.number()) ? valueInUnit(field.unit(), tag, step) : field.byDefault();
        };
    }

    private long valueInUnit(OrderField.Unit unit, Tag tag, Step step) throws FieldNotFound {
        return switch (unit) {
            case TICKS, LOTS, MONEY, NUMBER -> required(tag, step);
            case TIME -> tag.number() == ExpireDate.FIELD ? endOfDate(tag) : time(tag);
            case FLAG -> flag(tag.name(), tag.number()) ? 1 : 0;
            case CHOICE, INTERNAL -> throw new IllegalArgumentException(tag + " requires FIX-specific codes");
        };
    }

    /** FIX has a second tag for the expiry, and in 5.0 for the displayed quantity. */
    private Tag sentTag(OrderField field) {
        if (field == OrderField.EXPIRE_TIME && has(ExpireDate.FIELD)) {
            if (has(ExpireTime.FIELD)) {
                throw invalid("ExpireDate", ExpireDate.FIELD, "omitted if ExpireTime(126) is given");
            }
            return new Tag("ExpireDate", ExpireDate.FIELD);
        }
        if (field != OrderField.DISPLAY_QUANTITY || !has(DisplayQty.FIELD)) {
            return tag(field);
        }
        if (has(MaxFloor.FIELD) && !text(MaxFloor.FIELD).equals(text(DisplayQty.FIELD))) {
            throw invalid("MaxFloor", MaxFloor.FIELD, "equal to DisplayQty");
        }
        return new Tag("DisplayQty", DisplayQty.FIELD);
    }

    /** Rejects 0, because the exchange would treat it as an absent field. */
    private long required(Tag tag, Step step) {
        long count = steps(tag.name(), tag.number(), step);
        if (count <= 0) {
            throw invalid(tag.name(), tag.number(), "a multiple of " + step + " above 0");
        }
        return count;
    }

    private long time(Tag tag) throws FieldNotFound {
        long micros = micros(message.getUtcTimeStamp(tag.number()).toInstant(ZoneOffset.UTC));
        if (micros <= 0) {
            throw invalid(tag.name(), tag.number(), "a time after 1970");
        }
        return micros;
    }

    private long endOfDate(Tag tag) {
        String allowed = "a YYYYMMDD date in 2000 or later";
        if (!text(tag.number()).matches("[2-9]\\d{7}")) {
            throw invalid(tag.name(), tag.number(), allowed);
        }
        try {
            LocalDate date = LocalDate.parse(text(tag.number()), DateTimeFormatter.BASIC_ISO_DATE);
            return micros(client.calendar().bounds(date).end());
        } catch (DateTimeParseException noDate) {
            throw invalid(tag.name(), tag.number(), allowed);
        }
    }

    private static long micros(Instant time) {
        return TimeUnit.MICROSECONDS.convert(Duration.between(Instant.EPOCH, time));
    }

    private boolean isPostOnly() {
        if (has(ExecInst.FIELD) && !is(ExecInst.FIELD, '6') && !is(ExecInst.FIELD, 'a')) {
            throw invalid("ExecInst", ExecInst.FIELD, "6, a or absent");
        }
        return is(ExecInst.FIELD, '6');
    }

    /** Whether the order is a trailing stop whose distance has a PegOffsetType. */
    private boolean trailsBy(int offsetType) {
        if (has(PegOffsetType.FIELD) && !is(PegOffsetType.FIELD, '0') && !is(PegOffsetType.FIELD, '1')) {
            throw invalid("PegOffsetType", PegOffsetType.FIELD, "0 or 1");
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
            default -> throw invalid("SelfMatchPrevention", SELF_MATCH_PREVENTION, "1, 2 or 3");
        };
    }

    private SelfTradeScope selfTradeScope() {
        return switch (text(SELF_MATCH_SCOPE)) {
            case "A", "" -> SelfTradeScope.ACCOUNT;
            case "F" -> SelfTradeScope.FIRM;
            default -> throw invalid("SelfMatchScope", SELF_MATCH_SCOPE, "A or F");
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

    /** For a resent message, the time since it was first sent, by the client's clock. Otherwise 0. */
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

    /** The account with a number, or with a name in the client's firm. 0 if the field is missing. */
    int account() {
        if (!has(OrderCodes.ACCOUNT)) {
            return 0;
        }
        long given = number(OrderCodes.ACCOUNT);
        int numbered = given > 0 && given <= Integer.MAX_VALUE ? (int) given : 0;
        FirmDirectory firms = client.model().firms();
        int firm = firms.firmOf(client.homeAccount());
        int account = firm == 0
                ? numbered
                : firms.get(firm)
                        .account(text(OrderCodes.ACCOUNT))
                        .map(Account::id)
                        .orElse(numbered);
        if (account == 0) {
            throw invalid("Account", OrderCodes.ACCOUNT, "an account number, or the name of an account in the firm")
                    .code(ErrorCode.UNKNOWN_ACCOUNT);
        }
        if (account != numbered && firms.firmOf(numbered) == firm) {
            throw invalid("Account", OrderCodes.ACCOUNT, "a name that is not the number of another account of the firm")
                    .code(ErrorCode.UNKNOWN_ACCOUNT);
        }
        return account;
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
        if (!buy && !sellsShort() && !is(OrderCodes.SIDE, OrderCodes.side(false))) {
            boolean exempt = is(OrderCodes.SIDE, quickfix.field.Side.SELL_SHORT_EXEMPT);
            throw invalid(
                    "Side",
                    OrderCodes.SIDE,
                    "1, 2 or 5" + (exempt ? " (short sale exemptions are not supported)" : ""));
        }
        return buy;
    }

    boolean sellsShort() {
        return is(OrderCodes.SIDE, quickfix.field.Side.SELL_SHORT);
    }

    private OrderType type() {
        for (OrderType type : TYPES) {
            if (is(OrdType.FIELD, OrderCodes.of(type))) {
                return type;
            }
        }
        throw invalid("OrdType", OrdType.FIELD, "1, 2, 3 or 4");
    }

    /** FIX's default is the day. For a market order, that means at once or in the running auction. */
    private TimeInForce timeInForce() {
        TimeInForce time = sentTimeInForce();
        if (has(NoTradingSessions.FIELD)) {
            requireAnyAuction();
            time = TimeInForce.GFA;
        }
        return time;
    }

    /** FIX 4.4 has no TimeInForce for auctions only. Such an order is for the day, and names the trading session. */
    private void requireAnyAuction() {
        List<Group> sessions = message.getGroups(NoTradingSessions.FIELD);
        if (sessions.size() != 1) {
            throw invalid("NoTradingSessions", NoTradingSessions.FIELD, "1 or absent");
        }
        OrderFields session = new OrderFields(client, header, sessions.getFirst());
        if (!session.is(TradingSessionID.FIELD, '1')) {
            throw session.invalid("TradingSessionID", TradingSessionID.FIELD, "1 (day)");
        }
        if (!session.text(TradingSessionSubID.FIELD).equals(OrderCodes.ANY_AUCTION)) {
            throw session.invalid("TradingSessionSubID", TradingSessionSubID.FIELD, "8 (auction)");
        }
        if (has(OrderCodes.TIME_IN_FORCE) && !is(OrderCodes.TIME_IN_FORCE, OrderCodes.of(TimeInForce.DAY))) {
            throw invalid("TimeInForce", OrderCodes.TIME_IN_FORCE, "0 or omitted with a trading session");
        }
    }

    private TimeInForce sentTimeInForce() {
        OrderType type = type();
        if (type == OrderType.LIMIT && has(FUNDS) && is(OrderCodes.TIME_IN_FORCE, OrderCodes.of(TimeInForce.FOK))) {
            return TimeInForce.FOK_BUDGET;
        }
        boolean immediate = type == OrderType.MARKET;
        for (TimeInForce time : TIMES) {
            if (!has(OrderCodes.TIME_IN_FORCE) || is(OrderCodes.TIME_IN_FORCE, OrderCodes.of(time))) {
                return immediate && (time == TimeInForce.DAY || time == TimeInForce.GTC) ? TimeInForce.IOC : time;
            }
        }
        throw invalid("TimeInForce", OrderCodes.TIME_IN_FORCE, "0, 1, 2, 3, 4, 6, 7 or 9");
    }

    /** Ticks or lots, or the null value of a replace command if the field is missing. */
    long steps(String name, int tag, Step step) {
        if (text(tag).length() == MAX_TEXT_LENGTH) {
            throw invalid(name, tag, "fewer than " + MAX_TEXT_LENGTH + " characters");
        }
        try {
            return has(tag) ? step.count(name, new BigDecimal(text(tag))) : ReplaceOrderEncoder.priceNullValue();
        } catch (NumberFormatException | Problem other) {
            throw invalid(name, tag, "a multiple of " + step);
        }
    }

    /** Rejects a request that would change a field of an order. */
    void requireUnchanged(String name, int tag, boolean unchanged) {
        if (has(tag) && !unchanged) {
            throw invalid(name, tag, "the same as in the order");
        }
    }

    Problem invalid(String name, int tag, String allowed) {
        return Problem.of(
                ErrorCode.INVALID_FIELD, name + "(" + tag + ") must be " + allowed + ", but is '" + text(tag) + "'");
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

    /** A request for a dry run must never place a real order. */
    void refuseDryRun() {
        if (isDryRun()) {
            throw invalid("DryRun", DRY_RUN, "N except for a single order, alone or in a list");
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
            throw invalid(name, tag, "Y or N");
        }
        return is(tag, 'Y');
    }
}
