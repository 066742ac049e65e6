package dev.bourse.sandbox.front;

import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.platform.http.problem.ErrorCode;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import quickfix.FieldConvertError;
import quickfix.field.AvgPx;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.CxlRejReason;
import quickfix.field.CxlRejResponseTo;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LastRptRequested;
import quickfix.field.LeavesQty;
import quickfix.field.MDReqID;
import quickfix.field.MassCancelResponse;
import quickfix.field.MassStatusReqID;
import quickfix.field.MsgType;
import quickfix.field.OrdRejReason;
import quickfix.field.OrdStatus;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.RefTagID;
import quickfix.field.SendingTime;
import quickfix.field.SessionRejectReason;
import quickfix.field.Side;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.TotNumReports;
import quickfix.field.Username;
import quickfix.field.converter.UtcTimestampConverter;

/** The messages and errors of Bourse's FIX. The first report that a request causes counts as its answer. */
final class FixWireFormat {
    /** The fields with which an answer refers to its query. */
    static final List<Integer> QUERY_IDS = List.of(OrdStatusReqID.FIELD, MDReqID.FIELD);

    /** Length, checksum, sequence number, times and the ids of messages. */
    private static final Pattern VARYING = Pattern.compile("\001(9|10|17|34|52|60|262|779|790)=[^\001]*");

    private static final String NO_ORDER = "NONE";

    /** With this tag, a mass cancel only sets the dead man's switch. */
    private static final int CANCEL_AFTER = 8026;

    private FixWireFormat() {}

    /** Empty for a message that no fault touches. */
    static Optional<ParsedRequest> request(RelayedFixMessage message, RelayedFixSession session) {
        Action action = switch (message.type()) {
            case MsgType.ORDER_SINGLE, MsgType.ORDER_LIST -> Action.ORDER;
            case MsgType.ORDER_CANCEL_REQUEST -> Action.CANCEL;
            case MsgType.ORDER_MASS_CANCEL_REQUEST ->
                message.get(CANCEL_AFTER).isEmpty() ? Action.CANCEL : Action.OTHER;
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> Action.REPLACE;
            case MsgType.ORDER_STATUS_REQUEST, MsgType.ORDER_MASS_STATUS_REQUEST -> Action.QUERY;
            case MsgType.MARKET_DATA_REQUEST ->
                message.get(SubscriptionRequestType.FIELD).equals("0") ? Action.MARKET_QUERY : null;
            case MsgType.LOGON -> Action.OTHER;
            default -> null;
        };
        if (action == null) {
            return Optional.empty();
        }
        String original = message.get(action == Action.QUERY ? ClOrdID.FIELD : OrigClOrdID.FIELD);
        ClientRequest request = new ClientRequest(
                action,
                "35=" + message.type(),
                message.get(Symbol.FIELD),
                Map.of("", "", "1", "buy").getOrDefault(message.get(Side.FIELD), "sell"),
                message.get(OrderQty.FIELD),
                message.get(Price.FIELD),
                action == Action.ORDER || action == Action.REPLACE ? message.get(ClOrdID.FIELD) : "",
                session.order(original)
                        .filter(known -> !original.isEmpty())
                        .map(RelayedFixSession.KnownOrder::id)
                        .orElse(message.get(OrderID.FIELD)),
                original);
        boolean hasOneAnswer = action == Action.MARKET_QUERY || message.type().equals(MsgType.ORDER_STATUS_REQUEST);
        return Optional.of(new ParsedRequest(
                request,
                message.get(Username.FIELD),
                sendingMillis(message),
                hasOneAnswer ? content(message.text()) : ""));
    }

    private static long sendingMillis(RelayedFixMessage message) {
        try {
            return UtcTimestampConverter.convertToLocalDateTime(message.get(SendingTime.FIELD))
                    .toInstant(ZoneOffset.UTC)
                    .toEpochMilli();
        } catch (FieldConvertError malformed) {
            return 0;
        }
    }

    static String content(String text) {
        return VARYING.matcher(text).replaceAll("");
    }

    static boolean answers(RelayedFixMessage message, RelayedFixMessage request) {
        IntPredicate same =
                tag -> !request.get(tag).isEmpty() && request.get(tag).equals(message.get(tag));
        return switch (message.type()) {
            case MsgType.LOGON, MsgType.LOGOUT -> request.type().equals(MsgType.LOGON);
            case MsgType.REJECT, MsgType.BUSINESS_MESSAGE_REJECT ->
                message.number(RefSeqNum.FIELD) == request.sequence();
            case MsgType.ORDER_CANCEL_REJECT, MsgType.ORDER_MASS_CANCEL_REPORT -> same.test(ClOrdID.FIELD);
            case MsgType.EXECUTION_REPORT ->
                switch (request.type()) {
                    case MsgType.ORDER_MASS_CANCEL_REQUEST -> false;
                    case MsgType.ORDER_MASS_STATUS_REQUEST -> same.test(MassStatusReqID.FIELD);
                    case MsgType.ORDER_STATUS_REQUEST ->
                        is(message, ExecType.ORDER_STATUS)
                                && message.get(MassStatusReqID.FIELD).isEmpty()
                                && message.get(OrdStatusReqID.FIELD).equals(request.get(OrdStatusReqID.FIELD));
                    default -> same.test(ClOrdID.FIELD) && !is(message, ExecType.TRADE);
                };
            default -> same.test(MDReqID.FIELD);
        };
    }

    static VenueAnswer answer(RelayedFixMessage message) {
        boolean refused = switch (message.type()) {
            case MsgType.EXECUTION_REPORT -> is(message, ExecType.REJECTED);
            case MsgType.ORDER_MASS_CANCEL_REPORT ->
                message.get(MassCancelResponse.FIELD).equals("0");
            case MsgType.LOGON, MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH -> false;
            default -> true;
        };
        boolean hasOrder = !refused && message.type().equals(MsgType.EXECUTION_REPORT);
        return new VenueAnswer(
                refused ? Outcome.REFUSED : Outcome.ACCEPTED,
                hasOrder ? message.get(OrderID.FIELD).replace(NO_ORDER, "") : "",
                message.text());
    }

    static StreamMessage pushed(RelayedFixMessage message) {
        boolean fill = is(message, ExecType.TRADE);
        return switch (message.type()) {
            case MsgType.EXECUTION_REPORT ->
                StreamMessage.ofOrder(
                        message.text(),
                        new StreamReport(
                                "150=" + message.get(ExecType.FIELD),
                                message.get(OrderID.FIELD),
                                message.get(ClOrdID.FIELD),
                                fill ? message.get(LastQty.FIELD) : "",
                                fill ? message.get(LastPx.FIELD) : ""));
            case MsgType.MARKET_DATA_INCREMENTAL_REFRESH ->
                StreamMessage.ofMarket(message.text(), /* changesBook= */ true);
            case MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH ->
                StreamMessage.ofMarket(message.text(), /* changesBook= */ false);
            default -> StreamMessage.other(message.text());
        };
    }

    private static boolean is(RelayedFixMessage report, char execType) {
        return report.get(ExecType.FIELD).equals(String.valueOf(execType));
    }

    /** The Text of a rejection. */
    static String reason(VenueError error, Duration retryAfter) {
        return switch (error) {
            case TIMESTAMP_AHEAD -> "SendingTime accuracy problem";
            case RATE_LIMIT ->
                ErrorCode.TOO_MANY_REQUESTS.wireName() + ": Wait for " + WireFormat.wholeSeconds(retryAfter) + " s";
            case TIMEOUT, TRY_AGAIN, UNAVAILABLE, UNKNOWN_ORDER ->
                error.problem().code().wireName() + ": " + error.problem().detail();
        };
    }

    /** The message that refuses a request, without its Text. */
    static FixBody rejection(RelayedFixMessage request, VenueError error, RelayedFixSession session) {
        if (error == VenueError.TIMESTAMP_AHEAD) {
            return referring(MsgType.REJECT, request)
                    .put(RefTagID.FIELD, SendingTime.FIELD)
                    .put(SessionRejectReason.FIELD, SessionRejectReason.SENDINGTIME_ACCURACY_PROBLEM);
        }
        if (error == VenueError.UNKNOWN_ORDER) {
            return withoutOrder(request, ExecType.ORDER_STATUS, OrdRejReason.UNKNOWN_ORDER)
                    .put(OrdStatusReqID.FIELD, request.get(OrdStatusReqID.FIELD));
        }
        return switch (request.type()) {
            case MsgType.ORDER_SINGLE -> withoutOrder(request, ExecType.REJECTED, OrdRejReason.OTHER);
            case MsgType.ORDER_CANCEL_REQUEST ->
                cancelReject(request, session).put(CxlRejResponseTo.FIELD, CxlRejResponseTo.ORDER_CANCEL_REQUEST);
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST ->
                cancelReject(request, session)
                        .put(CxlRejResponseTo.FIELD, CxlRejResponseTo.ORDER_CANCEL_REPLACE_REQUEST);
            default ->
                referring(MsgType.BUSINESS_MESSAGE_REJECT, request)
                        .put(BusinessRejectReason.FIELD, BusinessRejectReason.OTHER);
        };
    }

    private static FixBody withoutOrder(RelayedFixMessage request, char execType, int reason) {
        String symbol = request.get(Symbol.FIELD);
        String side = request.get(Side.FIELD);
        return echoing(MsgType.EXECUTION_REPORT, request, ClOrdID.FIELD, OrderQty.FIELD)
                .put(Symbol.FIELD, symbol.isEmpty() ? RequestTags.NO_SYMBOL : symbol)
                .put(Side.FIELD, side.isEmpty() ? String.valueOf(Side.UNDISCLOSED) : side)
                .put(OrderID.FIELD, NO_ORDER)
                .put(ExecID.FIELD, "R" + sendingMillis(request) + "-" + request.sequence())
                .put(ExecType.FIELD, execType)
                .put(OrdStatus.FIELD, OrdStatus.REJECTED)
                .put(OrdRejReason.FIELD, reason)
                .put(LeavesQty.FIELD, 0)
                .put(CumQty.FIELD, 0)
                .put(AvgPx.FIELD, 0);
    }

    /** The reports that answer a mass status request, if only these orders are open. */
    static List<RelayedFixMessage> statusList(
            List<RelayedFixMessage> orders, RelayedFixMessage request, Function<FixBody, String> framed) {
        if (orders.isEmpty()) {
            FixBody none = withoutOrder(request, ExecType.ORDER_STATUS, OrdRejReason.UNKNOWN_ORDER)
                    .put(MassStatusReqID.FIELD, request.get(MassStatusReqID.FIELD))
                    .put(TotNumReports.FIELD, 0)
                    .put(LastRptRequested.FIELD, 'Y');
            return List.of(new RelayedFixMessage(framed.apply(none)));
        }
        return orders.stream()
                .map(order -> order.with(TotNumReports.FIELD, orders.size())
                        .with(LastRptRequested.FIELD, order.equals(orders.getLast()) ? "Y" : "N"))
                .toList();
    }

    private static FixBody cancelReject(RelayedFixMessage request, RelayedFixSession session) {
        RelayedFixSession.KnownOrder order = session.order(request.get(OrigClOrdID.FIELD))
                .orElse(new RelayedFixSession.KnownOrder(NO_ORDER, String.valueOf(OrdStatus.PENDING_NEW)));
        return echoing(MsgType.ORDER_CANCEL_REJECT, request, ClOrdID.FIELD, OrigClOrdID.FIELD)
                .put(OrderID.FIELD, order.id())
                .put(OrdStatus.FIELD, order.status())
                .put(CxlRejReason.FIELD, CxlRejReason.OTHER);
    }

    private static FixBody referring(String type, RelayedFixMessage request) {
        return new FixBody(type).put(RefSeqNum.FIELD, request.sequence()).put(RefMsgType.FIELD, request.type());
    }

    private static FixBody echoing(String type, RelayedFixMessage request, int... tags) {
        FixBody body = new FixBody(type);
        Arrays.stream(tags).forEach(tag -> body.put(tag, request.get(tag)));
        return body;
    }
}
