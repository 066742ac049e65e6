package dev.bourse.fix.order;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LastRptRequested;
import quickfix.field.MassStatusReqID;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.Symbol;
import quickfix.field.TotNumReports;

/** Answers requests for the state of orders, without the exchange. */
record StatusRequests(OrderClient client, SessionOrders orders, OrderReports reports) {
    /** Reading this many orders is charged as one report, so that a search that finds nothing is not free. */
    private static final int ORDERS_READ_PER_REPORT = 16;

    void ofOne(OrderFields fields) {
        client.admit(Call.ORDER);
        fields.refuseOthers(MsgType.ORDER_STATUS_REQUEST);
        FixBody report = byId(fields.number(OrderID.FIELD))
                .or(() -> byClientId(fields))
                .orElseGet(() -> unknown(fields, "No stored order has this OrderID(37) or ClOrdID(11)"));
        client.send(report.put(OrdStatusReqID.FIELD, fields.text(OrdStatusReqID.FIELD)));
    }

    /** Sends the state of an order if a request with the same ClOrdID came before. */
    boolean answerIfKnown(OrderFields fields) {
        client.admit(Call.PLACE_ORDER);
        // Only new orders pass their ClOrdID to the exchange.
        if (fields.has(OrigClOrdID.FIELD) && !orders.requests.hasUsed(fields.clientId())) {
            return false;
        }
        Optional<FixBody> report = byClientId(fields);
        report.ifPresent(client::send);
        return report.isPresent();
    }

    void ofAll(OrderFields fields) {
        client.admit(Call.ORDERS);
        fields.refuseOthers(MsgType.ORDER_MASS_STATUS_REQUEST);
        client.admitStatusRequest();
        List<SessionOrder> open = selected(fields);
        client.chargeStatusReports(open.size());
        if (open.isEmpty()) {
            sendPart(unknown(fields, "No open orders match the request"), fields, 0, true);
        }
        for (int i = 0; i < open.size(); i++) {
            sendPart(reports.status(open.get(i)), fields, open.size(), i == open.size() - 1);
        }
    }

    private FixBody unknown(OrderFields fields, String why) {
        return reports.refused(fields, ExecType.ORDER_STATUS, Problem.of(ErrorCode.UNKNOWN_ORDER, why));
    }

    private List<SessionOrder> selected(OrderFields fields) {
        int account = fields.account();
        boolean buy = fields.has(OrderCodes.SIDE) && fields.isBuy();
        int instrument = switch ((int) fields.number(MassStatusReqType.FIELD)) {
            case MassStatusReqType.STATUS_FOR_ALL_ORDERS -> {
                RequestTags.refuseSymbol(fields.message());
                yield 0;
            }
            case MassStatusReqType.STATUS_FOR_ORDERS_FOR_A_SECURITY ->
                client.model().listed(fields.text(Symbol.FIELD)).id();
            default -> throw fields.invalid("MassStatusReqType", MassStatusReqType.FIELD, "1 or 7");
        };
        var all = client.model().account(client.homeAccount()).stream()
                .flatMap(home -> home.openOrders(0).stream())
                .toList();
        client.chargeStatusReports(all.size() / ORDERS_READ_PER_REPORT);
        Stream<SessionOrder> foreign =
                all.stream().filter(order -> orders.find(order.id()) == null).map(SessionOrder::of);
        return Stream.concat(orders.open().stream(), foreign)
                .filter(order -> client.mayRead(order.identity.account()))
                .filter(order -> account == 0
                        || order.identity.account() == account
                        || client.model().firms().firmOf(order.identity.account()) == account)
                .filter(order -> instrument == 0 || order.identity.instrument() == instrument)
                .filter(order -> !fields.has(OrderCodes.SIDE)
                        || (order.identity.buy() == buy && (order.identity.sellsShort() || !fields.sellsShort())))
                .sorted(Comparator.comparingLong(order -> order.id))
                .toList();
    }

    private void sendPart(FixBody report, OrderFields request, int total, boolean last) {
        client.send(report.put(MassStatusReqID.FIELD, request.text(MassStatusReqID.FIELD))
                .put(TotNumReports.FIELD, total)
                .put(LastRptRequested.FIELD, last ? 'Y' : 'N'));
    }

    private Optional<FixBody> byId(long id) {
        return Optional.ofNullable(orders.find(id)).or(() -> reports.stored(id)).map(reports::status);
    }

    private Optional<FixBody> byClientId(OrderFields fields) {
        String id = fields.clientId();
        PendingRequest pending = orders.requests.find(id);
        if (pending != null && pending.kind() == PendingRequest.Kind.NEW) {
            return Optional.of(reports.unaccepted(pending, ExecType.ORDER_STATUS, OrdStatus.PENDING_NEW)
                    .put(ExecID.FIELD, client.nextExecId()));
        }
        return Optional.ofNullable(orders.findByAnyId(id))
                .or(() -> client.model()
                        .account(client.tradingAccount(fields.account()))
                        .flatMap(account -> account.orderOfClient(id))
                        .map(SessionOrder::of))
                .map(reports::status);
    }
}
