package dev.bourse.fix.order;

import dev.bourse.exchange.protocol.Sides;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.fix.order.PendingRequest.Kind;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ContingencyType;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.Symbol;
import quickfix.field.TotNoOrders;

/** Turns the messages of a client into requests for the exchange, or answers them at once. Not thread-safe. */
public final class OrderMessages {
    private static final Set<String> REPEATABLE =
            Set.of(MsgType.ORDER_SINGLE, MsgType.ORDER_CANCEL_REPLACE_REQUEST, MsgType.ORDER_CANCEL_REQUEST);

    private final OrderClient client;
    private final SessionOrders orders;
    private final OrderReports reports;
    private final StatusRequests status;
    private final boolean dropCopy;
    private final RequestCommands commands;

    public OrderMessages(OrderClient client, OrderReporter reporter) {
        this.client = client;
        orders = reporter.orders;
        dropCopy = reporter.dropCopy;
        reports = new OrderReports(client);
        status = new StatusRequests(client, orders, reports);
        commands = new RequestCommands(client, orders.requests);
    }

    /**
     * Handles a message. Returns false if it has another type, or would trade in a drop copy session. Throws a
     * {@link Problem} if a report on it would give an order a wrong state.
     */
    public boolean handle(String type, Message message, long nowMillis) throws FieldNotFound {
        if (dropCopy && !type.equals(MsgType.ORDER_MASS_STATUS_REQUEST)) {
            return false;
        }
        EchoedFields.endParties(message);
        OrderFields fields = new OrderFields(client, message.getHeader(), message);
        fields.completeSymbol();
        if (!type.equals(MsgType.ORDER_SINGLE)) {
            fields.refuseDryRun();
        }
        if (REPEATABLE.contains(type) && fields.isPossibleResend() && status.answerIfKnown(fields)) {
            return true;
        }
        long sentMillis = nowMillis - fields.ageMillis();
        switch (type) {
            case MsgType.ORDER_SINGLE -> place(fields, sentMillis, "");
            case MsgType.ORDER_LIST -> placeList(fields, sentMillis);
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> change(Kind.REPLACE, fields, sentMillis);
            case MsgType.ORDER_CANCEL_REQUEST -> change(Kind.CANCEL, fields, sentMillis);
            case MsgType.ORDER_MASS_CANCEL_REQUEST -> cancelAll(fields, sentMillis);
            case MsgType.ORDER_STATUS_REQUEST -> status.ofOne(fields);
            case MsgType.ORDER_MASS_STATUS_REQUEST -> status.ofAll(fields);
            default -> {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether an unparsed message may refer to an order from another session or API, which the model can still lack.
     */
    public boolean needsLatestOrders(String message) {
        return switch (FixFrames.field(message, MsgType.FIELD)) {
            case MsgType.ORDER_CANCEL_REQUEST -> !isOwn(FixFrames.field(message, OrigClOrdID.FIELD));
            case MsgType.ORDER_STATUS_REQUEST -> !isOwn(FixFrames.field(message, ClOrdID.FIELD));
            case MsgType.ORDER_MASS_STATUS_REQUEST -> true;
            default -> false;
        };
    }

    private boolean isOwn(String clientId) {
        return orders.findByAnyId(clientId) != null || orders.requests.find(clientId) != null;
    }

    /** Each order has the answer that a NewOrderSingle would have. */
    private void placeList(OrderFields list, long sentMillis) throws FieldNotFound {
        List<Group> entries = list.message().getGroups(NoOrders.FIELD);
        if (entries.isEmpty() || entries.size() > RequestQueue.MAX_LIST) {
            throw list.invalid("NoOrders", NoOrders.FIELD, "1 to " + RequestQueue.MAX_LIST);
        }
        if (list.number(TotNoOrders.FIELD) != entries.size()) {
            throw list.invalid("TotNoOrders", TotNoOrders.FIELD, "equal to NoOrders (a list is one message)");
        }
        if (list.has(ContingencyType.FIELD)) {
            throw list.invalid("ContingencyType", ContingencyType.FIELD, "omitted in a list of independent orders");
        }
        list.refuseOthers(MsgType.ORDER_LIST);
        client.admit(Call.ORDER_BATCH, entries.size());
        String key = String.valueOf(orders.requests.nextCorrelationId());
        for (Group entry : entries) {
            EchoedFields.endParties(entry);
            OrderFields order = new OrderFields(client, list.header(), entry);
            order.completeSymbol();
            place(order, sentMillis, key);
        }
    }

    private void place(OrderFields fields, long sentMillis, String list) throws FieldNotFound {
        try {
            client.admit(Call.PLACE_ORDER);
            if (!list.isEmpty() && fields.isPossibleResend() && status.answerIfKnown(fields)) {
                return;
            }
            String clientId = unusedId(fields);
            ListedInstrument instrument = client.model().tradable(fields.text(Symbol.FIELD));
            OrderIdentity order = new OrderIdentity(
                    client.tradingAccount(fields.account()),
                    instrument.id(),
                    fields.isBuy(),
                    clientId,
                    fields.sellsShort());
            Kind kind = fields.isDryRun() ? Kind.DRY_RUN : Kind.NEW;
            orders.requests.add(new PendingRequest(
                    kind,
                    sentMillis,
                    clientId,
                    list,
                    order,
                    commands.place(fields, order.account(), instrument),
                    EchoedFields.of(fields, order.account())));
        } catch (Problem problem) {
            client.send(refusal(fields, problem));
        }
    }

    /** If a new order is rejected for any reason, an earlier order with the same ClOrdID keeps its status. */
    private FixBody refusal(OrderFields fields, Problem problem) {
        String id = fields.text(ClOrdID.FIELD);
        SessionOrder existing = orders.findByAnyId(id);
        PendingRequest pending = orders.requests.find(id);
        if (existing == null && pending == null) {
            existing = storedOrder(fields, problem);
        }
        FixBody report;
        if (existing != null) {
            report = reports.duplicate(existing, id);
        } else if (pending != null && pending.kind() == Kind.NEW) {
            report = reports.unaccepted(pending, ExecType.REJECTED, OrdStatus.PENDING_NEW);
        } else {
            return reports.refused(fields, ExecType.REJECTED, problem);
        }
        return OrderReports.because(report.put(ExecID.FIELD, client.nextExecId()), problem);
    }

    /**
     * Finds an order from another API, or one that the session no longer remembers. An ended order is returned only for
     * a duplicate-id error, because otherwise its id may be free again.
     */
    private @Nullable SessionOrder storedOrder(OrderFields fields, Problem problem) {
        try {
            return reports.stored(client.tradingAccount(fields.account()), fields.text(ClOrdID.FIELD))
                    .filter(order -> order.isOpen() || problem.code() == ErrorCode.DUPLICATE_CLIENT_ORDER_ID)
                    .orElse(null);
        } catch (Problem noSuchAccount) {
            return null;
        }
    }

    private void change(Kind kind, OrderFields fields, long sentMillis) throws FieldNotFound {
        String named = fields.text(OrigClOrdID.FIELD);
        SessionOrder known =
                fields.number(OrderID.FIELD) > 0 ? orders.find(fields.number(OrderID.FIELD)) : orders.findNamed(named);
        try {
            client.admit(kind == Kind.CANCEL ? Call.CANCEL_ORDER : Call.REPLACE_ORDER);
            boolean foreign = known == null && orders.requests.findNewOrder(named) == null;
            known = foreign ? foreignOrder(fields) : known;
            String clientId = unusedId(fields);
            OrderIdentity order =
                    known == null ? pendingOrder(named) : foreign ? known.identity.namedById(known.id) : known.identity;
            if (kind == Kind.CANCEL) {
                client.cancellingAccount(order.account());
            } else {
                client.tradingAccount(order.account());
            }
            if (known != null && !known.isOpen()) {
                throw Problem.of(ErrorCode.UNKNOWN_ORDER, "Order " + known.id + " is no longer open");
            }
            if (foreign && kind == Kind.REPLACE) {
                throw Problem.of(
                        ErrorCode.NOT_ALLOWED, "This session did not place the order, so it can only cancel it");
            }
            fields.refuseOthers(
                    kind == Kind.CANCEL ? MsgType.ORDER_CANCEL_REQUEST : MsgType.ORDER_CANCEL_REPLACE_REQUEST);
            requireOneOrder(fields);
            fields.requireUnchanged("Account", OrderCodes.ACCOUNT, fields.account() == order.account());
            fields.requireUnchanged(
                    "Side",
                    OrderCodes.SIDE,
                    fields.isBuy() == order.buy()
                            && (kind == Kind.CANCEL || fields.sellsShort() == order.sellsShort()));
            fields.requireUnchanged(
                    "Symbol", Symbol.FIELD, reports.instrument(order).isNamed(fields.text(Symbol.FIELD)));
            byte[] change = kind == Kind.CANCEL
                    ? commands.cancel(order)
                    : commands.replace(fields, order, reports.instrument(order), orders.find(order.firstClientId()));
            orders.requests.add(new PendingRequest(
                    kind,
                    sentMillis,
                    clientId,
                    known == null ? named : known.clientId,
                    order,
                    change,
                    EchoedFields.of(fields, order.account())));
        } catch (Problem problem) {
            char otherwise = orders.requests.findNewOrder(named) == null ? OrdStatus.REJECTED : OrdStatus.PENDING_NEW;
            client.send(OrderReports.cancelReject(kind, fields.text(ClOrdID.FIELD), named, known, otherwise, problem));
        }
    }

    /** If the two ids disagree, it is unclear which order the client means. */
    private void requireOneOrder(OrderFields fields) {
        if (!fields.has(OrderID.FIELD) || fields.text(OrderID.FIELD).equals(OrderReports.NONE)) {
            return;
        }
        String named = fields.text(OrigClOrdID.FIELD);
        SessionOrder order = orders.findByAnyId(named);
        long id = fields.number(OrderID.FIELD);
        if (id <= 0 || (order == null ? orders.requests.findNewOrder(named) != null : order.id != id)) {
            throw fields.invalid(
                    "OrderID", OrderID.FIELD, "the ID of the order identified by OrigClOrdID(41), or NONE");
        }
    }

    /** An order that came through another session or API. */
    private @Nullable SessionOrder foreignOrder(OrderFields fields) {
        long id = fields.number(OrderID.FIELD);
        return (id > 0
                        ? reports.stored(id)
                        : reports.stored(client.cancellingAccount(fields.account()), fields.text(OrigClOrdID.FIELD)))
                .orElse(null);
    }

    /** A client need not wait for the report of one request before it sends the next for the same order. */
    private OrderIdentity pendingOrder(String clientId) {
        PendingRequest request = orders.requests.find(clientId);
        if (request == null
                || request.kind() == Kind.DRY_RUN
                || request.order().firstClientId().isEmpty()) {
            throw Problem.of(ErrorCode.UNKNOWN_ORDER, "The account has no order '" + clientId + "'");
        }
        return request.order();
    }

    private void cancelAll(OrderFields fields, long sentMillis) throws FieldNotFound {
        char scope = fields.message().getChar(MassCancelRequestType.FIELD);
        boolean later = fields.setsTimer();
        try {
            client.admit(later ? Call.CANCEL_AFTER : Call.CANCEL_ALL);
            fields.refuseOthers(MsgType.ORDER_MASS_CANCEL_REQUEST);
            String clientId = unusedId(fields);
            Sides sides = sidesOf(fields, later);
            int account = later ? client.tradingAccount(fields.account()) : client.cancellingAccount(fields.account());
            int instrument = instrumentOf(fields, scope, later);
            byte[] command = later
                    ? commands.cancelAfter(account, fields.timerSeconds())
                    : commands.cancelAll(account, instrument, sides);
            OrderIdentity all = new OrderIdentity(account, instrument, false, "", false);
            orders.requests.add(
                    new PendingRequest(Kind.MASS_CANCEL, sentMillis, clientId, "", all, command, EchoedFields.NONE));
        } catch (Problem problem) {
            client.send(reports.massCancelReject(fields.text(ClOrdID.FIELD), scope, problem));
        }
    }

    /** The book does not separate short sales from other sells, so a mass cancel of only short sales is refused. */
    private Sides sidesOf(OrderFields fields, boolean later) {
        if (!fields.has(OrderCodes.SIDE)) {
            return Sides.BOTH;
        }
        if (later) {
            throw fields.invalid("Side", OrderCodes.SIDE, "omitted with CancelAfter");
        }
        return switch (fields.text(OrderCodes.SIDE)) {
            case "1" -> Sides.BUY;
            case "2" -> Sides.SELL;
            default -> throw fields.invalid("Side", OrderCodes.SIDE, "1, 2 or absent");
        };
    }

    /** The instrument of a mass cancel, 0 for all. */
    private int instrumentOf(OrderFields fields, char scope, boolean later) {
        if (scope == MassCancelRequestType.CANCEL_ALL_ORDERS) {
            RequestTags.refuseSymbol(fields.message());
            return 0;
        }
        if (later || scope != MassCancelRequestType.CANCEL_ORDERS_FOR_A_SECURITY) {
            throw fields.invalid("MassCancelRequestType", MassCancelRequestType.FIELD, "7, or 1 without CancelAfter");
        }
        return client.model().listed(fields.text(Symbol.FIELD)).id();
    }

    private String unusedId(OrderFields fields) {
        String id = fields.clientId();
        if (orders.find(id) != null || orders.requests.hasUsed(id)) {
            throw Problem.of(
                    ErrorCode.DUPLICATE_CLIENT_ORDER_ID, "The session has already used ClOrdID(11) '" + id + "'");
        }
        for (String reserved : List.of(OrderIdentity.EXIT, OrderIdentity.LIQUIDATION)) {
            if (id.startsWith(reserved)) {
                throw fields.invalid("ClOrdID", ClOrdID.FIELD, "an ID that does not begin with " + reserved);
            }
        }
        return id;
    }
}
