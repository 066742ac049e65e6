package dev.bourse.fix.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.fix.order.PendingRequest.Kind;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.NewOrder;
import dev.bourse.shared.http.problem.ErrorCode;
import dev.bourse.shared.http.problem.Problem;
import java.util.Arrays;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.DisplayQty;
import quickfix.field.ExecType;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.StopPx;
import quickfix.field.Symbol;

/** Turns the messages of a client into requests for the exchange, or answers them at once. Not thread-safe. */
public final class OrderMessages {
    private static final Set<String> REPEATABLE =
            Set.of(MsgType.ORDER_SINGLE, MsgType.ORDER_CANCEL_REPLACE_REQUEST, MsgType.ORDER_CANCEL_REQUEST);

    private final OrderClient client;
    private final SessionOrders orders;
    private final OrderReports reports;
    private final StatusRequests status;
    private final boolean dropCopy;
    private final byte[] command = new byte[CommandWriter.LONGEST];
    private final CommandWriter writer = new CommandWriter(new UnsafeBuffer(command));

    public OrderMessages(OrderClient client, OrderReporter reporter) {
        this.client = client;
        orders = reporter.orders;
        dropCopy = reporter.dropCopy;
        reports = new OrderReports(client);
        status = new StatusRequests(client, orders, reports);
    }

    /**
     * Handles a message. Returns false if it has another type, or would trade in a drop copy session. Throws a
     * {@link Problem} if a report on it would give an order a wrong state.
     */
    public boolean handle(String type, Message message, long nowMillis) throws FieldNotFound {
        if (dropCopy && !type.equals(MsgType.ORDER_MASS_STATUS_REQUEST)) {
            return false;
        }
        OrderFields fields = new OrderFields(message);
        if (REPEATABLE.contains(type) && fields.isPossibleResend() && status.answerIfKnown(fields)) {
            return true;
        }
        long sentMillis = nowMillis - fields.ageMillis();
        switch (type) {
            case MsgType.ORDER_SINGLE -> place(fields, sentMillis);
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

    private void place(OrderFields fields, long sentMillis) throws FieldNotFound {
        try {
            client.admit(Call.PLACE_ORDER);
            String clientId = unusedId(fields);
            ListedInstrument instrument = NewOrder.instrument(fields.text(Symbol.FIELD), client.model());
            OrderIdentity order = new OrderIdentity(
                    client.tradingAccount(fields.account()), instrument.id(), fields.isBuy(), clientId);
            orders.requests.add(new PendingRequest(
                    Kind.NEW, sentMillis, clientId, "", order, placeCommand(fields, order, instrument)));
        } catch (Problem problem) {
            client.send(reports.refused(fields, ExecType.REJECTED, problem));
        }
    }

    private byte[] placeCommand(OrderFields fields, OrderIdentity order, ListedInstrument instrument)
            throws FieldNotFound {
        OrderType type = fields.type();
        Step lot = instrument.lot();
        writer.place(orders.requests.nextCorrelationId(), order.account(), order.instrument())
                .clientOrderId(order.firstClientId())
                .side(order.buy() ? Side.BUY : Side.SELL)
                .orderType(type)
                .timeInForce(fields.timeInForce(type))
                .quantity(Math.max(0, fields.steps("OrderQty", OrderQty.FIELD, lot)))
                .price(fields.steps("Price", Price.FIELD, instrument.tick()))
                .stopPrice(fields.steps("StopPx", StopPx.FIELD, instrument.tick()))
                .displayQuantity(
                        fields.has(DisplayQty.FIELD)
                                ? fields.steps("DisplayQty", DisplayQty.FIELD, lot)
                                : fields.steps("MaxFloor", MaxFloor.FIELD, lot))
                .minimumQuantity(fields.steps("MinQty", MinQty.FIELD, lot))
                .expireTime(fields.expireTime())
                .postOnly(fields.isPostOnly() ? Flag.YES : Flag.NO)
                .selfTradePrevention(SelfTradePrevention.CANCEL_RESTING);
        long connectionId = client.connectionId();
        if (connectionId == 0) {
            return written(CommandWriter.PLACE);
        }
        OrderOptions.NONE.withConnection(connectionId).write(writer.options());
        return written(CommandWriter.PLACE_WITH_OPTIONS);
    }

    private void change(Kind kind, OrderFields fields, long sentMillis) {
        String named = fields.text(OrigClOrdID.FIELD);
        SessionOrder known =
                fields.number(OrderID.FIELD) > 0 ? orders.find(fields.number(OrderID.FIELD)) : orders.find(named);
        try {
            client.admit(kind == Kind.CANCEL ? Call.CANCEL_ORDER : Call.REPLACE_ORDER);
            String clientId = unusedId(fields);
            OrderIdentity order = known == null ? pendingOrder(named) : known.identity;
            if (kind == Kind.CANCEL) {
                client.cancellingAccount(order.account());
            } else {
                client.tradingAccount(order.account());
            }
            if (known != null && !known.isOpen()) {
                throw Problem.of(ErrorCode.UNKNOWN_ORDER, "The order " + known.id + " has ended");
            }
            fields.requireUnchanged("Account", OrderCodes.ACCOUNT, fields.account() == order.account());
            fields.requireUnchanged("Side", OrderCodes.SIDE, fields.isBuy() == order.buy());
            fields.requireUnchanged(
                    "Symbol",
                    Symbol.FIELD,
                    fields.text(Symbol.FIELD).equals(reports.instrument(order).symbol()));
            byte[] change = kind == Kind.CANCEL
                    ? written(writer.cancelOrder(
                            orders.requests.nextCorrelationId(), order.account(), order.firstClientId()))
                    : replaceCommand(fields, order, known);
            orders.requests.add(new PendingRequest(
                    kind, sentMillis, clientId, known == null ? named : known.clientId, order, change));
        } catch (Problem problem) {
            client.send(OrderReports.cancelReject(kind, fields.text(ClOrdID.FIELD), named, known, problem));
        }
    }

    /** A client need not wait for the report of one request before it sends the next for the same order. */
    private OrderIdentity pendingOrder(String clientId) {
        PendingRequest request = orders.requests.find(clientId);
        if (request == null || request.order().firstClientId().isEmpty()) {
            throw Problem.of(ErrorCode.UNKNOWN_ORDER, "The session has no order '" + clientId + "'");
        }
        return request.order();
    }

    private byte[] replaceCommand(OrderFields fields, OrderIdentity order, @Nullable SessionOrder known) {
        ListedInstrument instrument = reports.instrument(order);
        ReplaceOrderEncoder replace = writer.replace(
                        orders.requests.nextCorrelationId(), order.account(), order.firstClientId())
                .price(fields.steps("Price", Price.FIELD, instrument.tick()))
                .quantity(fields.steps("OrderQty", OrderQty.FIELD, instrument.lot()));
        if (known != null) {
            fields.requireUnchanged("OrdType", OrdType.FIELD, fields.type() == known.type);
            fields.requireUnchanged(
                    "TimeInForce", OrderCodes.TIME_IN_FORCE, fields.timeInForce(known.type) == known.timeInForce);
        }
        // Clients repeat the stop price of an order that was triggered, which the exchange would reject.
        if (known == null
                || !client.model().order(known.id).map(Order::isTriggered).orElse(false)) {
            replace.stopPrice(fields.steps("StopPx", StopPx.FIELD, instrument.tick()));
        }
        return written(CommandWriter.REPLACE);
    }

    private void cancelAll(OrderFields fields, long sentMillis) throws FieldNotFound {
        char scope = fields.message().getChar(MassCancelRequestType.FIELD);
        try {
            client.admit(Call.CANCEL_ALL);
            String clientId = unusedId(fields);
            if (fields.has(OrderCodes.SIDE)) {
                throw fields.invalid("Side", OrderCodes.SIDE, "only mass cancels of both sides");
            }
            int account = client.cancellingAccount(fields.account());
            int instrument = switch (scope) {
                case MassCancelRequestType.CANCEL_ALL_ORDERS -> 0;
                case MassCancelRequestType.CANCEL_ORDERS_FOR_A_SECURITY ->
                    client.model().listed(fields.text(Symbol.FIELD)).id();
                default -> throw fields.invalid("MassCancelRequestType", MassCancelRequestType.FIELD, "1 and 7");
            };
            long id = orders.requests.nextCorrelationId();
            int length = instrument == 0
                    ? writer.cancelAllOfAccount(id, account)
                    : writer.cancelAllOfAccount(id, account, instrument);
            OrderIdentity all = new OrderIdentity(account, instrument, false, "");
            orders.requests.add(new PendingRequest(Kind.MASS_CANCEL, sentMillis, clientId, "", all, written(length)));
        } catch (Problem problem) {
            client.send(reports.massCancelReject(fields.text(ClOrdID.FIELD), scope, problem));
        }
    }

    private String unusedId(OrderFields fields) {
        String id = fields.clientId();
        if (orders.find(id) != null || orders.requests.hasUsed(id)) {
            throw Problem.of(ErrorCode.DUPLICATE_CLIENT_ORDER_ID, "The session has used ClOrdID(11) '" + id + "'");
        }
        return id;
    }

    private byte[] written(int length) {
        return Arrays.copyOf(command, length);
    }
}
