package dev.bourse.fix.order;

import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.fix.message.FixBody;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.http.problem.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.OrdStatus;
import quickfix.field.Text;

/** Takes the orders of a session from the gateway's model, if the session did not get their outputs. */
record ModelOrders(OrderClient client, SessionOrders orders, OrderReports reports) {
    /** Adds all open orders that the client may read. */
    void addReadable() {
        ReadModel model = client.model();
        model.accounts().stream()
                .filter(account -> client.mayRead(account.id()))
                .flatMap(account -> account.openOrders(0).stream())
                .filter(order -> orders.find(order.id()) == null)
                .forEach(order -> orders.add(SessionOrder.of(order)));
    }

    /** Finds an order for a drop copy session, which adds and drops orders as the rights of its client change. */
    @Nullable
    SessionOrder findReadable(int account, long id) {
        SessionOrder order = orders.find(id);
        if ((order != null) == client.mayRead(account)) {
            return order;
        }
        if (order != null) {
            orders.remove(order);
            return null;
        }
        client.model().order(id).map(SessionOrder::of).ifPresent(gained -> {
            gained.status = gained.filled > 0 ? OrdStatus.PARTIALLY_FILLED : OrdStatus.NEW;
            orders.add(gained);
        });
        return orders.find(id);
    }

    /** Replaces the open orders and the requests, and sends the states of the orders. */
    void restateAll() {
        ReadModel model = client.model();
        news(
                "Reports are lost",
                "The exchange has deleted old outputs. Earlier orders without a status report have ended");
        List<SessionOrder> before = orders.unfinished();
        for (SessionOrder old : before) {
            orders.remove(old);
            model.order(old.id)
                    .filter(order -> client.mayRead(order.account()))
                    .ifPresent(order -> restate(order, old.clientId, old.echoed));
        }
        before.stream()
                .filter(old -> old.isBracket && client.mayRead(old.identity.account()))
                .forEach(bracket -> restateExits(bracket.identity.account(), bracket.id));
        for (PendingRequest request : orders.requests.voidAll()) {
            model.account(request.order().account())
                    .flatMap(account -> account.orderOfClient(request.clientId()))
                    .filter(order -> request.kind() == PendingRequest.Kind.NEW && orders.find(order.id()) == null)
                    .ifPresent(order -> {
                        restate(order, request.clientId(), request.echoed());
                        restateExits(order.account(), order.id());
                    });
        }
    }

    /**
     * Replaces all orders and requests after a restore. The client gets the state of each order whose last report may
     * now be wrong, and a cancellation for each order that the exchange has lost.
     *
     * @param place of the session's last output
     * @param known the number of that output
     */
    void restateRestored(Timelines.Place place, long known) {
        Timeline now = client.model().timelines().current();
        news(
                "Exchange restored",
                ("Timeline %d began after sequence %d."
                                        + " Later reports from earlier timelines are void, including those for")
                                .formatted(now.number(), now.fork())
                        + " trades. Status reports for your orders follow."
                        + " Reconcile your orders and trades against the REST API");
        List<SessionOrder> before = orders.removeAll();
        List<PendingRequest> requests = orders.requests.restart();
        if (place instanceof Timelines.Foreign) {
            return;
        }
        long common = place instanceof Timelines.Abandoned branch ? branch.fork() : known;
        // Requests after the last checkpoint. The client knows a replaced order by its latest ClOrdID.
        Map<String, String> latestIds = new HashMap<>();
        requests.stream()
                .filter(request -> request.kind() == PendingRequest.Kind.REPLACE)
                .forEach(request -> latestIds.put(request.order().firstClientId(), request.clientId()));
        for (SessionOrder old : before) {
            old.clientId = latestIds.getOrDefault(old.identity.firstClientId(), old.clientId);
            if (mayKnow(old.identity) && orders.find(old.id) == null) {
                restateRestored(old, common);
            }
        }
        requests.stream()
                .filter(request -> request.kind() == PendingRequest.Kind.NEW && mayKnow(request.order()))
                .forEach(request -> restateRestored(
                        request, latestIds.getOrDefault(request.clientId(), request.clientId()), common));
    }

    private void restateRestored(SessionOrder old, long common) {
        Order order = client.model().order(old.id).orElse(null);
        if (order == null) {
            // An order from before the fork is missing only because it ended long ago.
            if (old.accepted > common && (old.isOpen() || old.filled > 0) && isListed(old.identity)) {
                old.filled = 0;
                old.value = 0;
                old.status = OrdStatus.CANCELED;
                reportLost(reports.change(old, ExecType.CANCELED));
            }
        } else if (old.isOpen() || order.status() == Order.Status.NEW || order.filled() != old.filled) {
            restate(order, old.clientId, old.echoed);
        }
        if (old.isBracket) {
            restateExits(old.identity.account(), old.id);
        }
    }

    private void restateRestored(PendingRequest request, String clientId, long common) {
        Optional<Account> account = client.model().account(request.order().account());
        Order order = account.flatMap(found -> found.orderOfClient(request.clientId()))
                .orElse(null);
        if (order != null && orders.find(order.id()) == null) {
            restate(order, clientId, request.echoed());
            restateExits(order.account(), order.id());
        } else if (order == null && account.map(Account::forgotten).orElse(0L) <= common && isListed(request.order())) {
            reportLost(reports.unaccepted(request, ExecType.CANCELED, OrdStatus.CANCELED));
        }
    }

    /** A restore can lose a firm's account together with its orders, and then nobody has rights to it. */
    private boolean mayKnow(OrderIdentity order) {
        return client.mayRead(order.account())
                || client.model().account(order.account()).isEmpty();
    }

    private boolean isListed(OrderIdentity order) {
        return client.model().instrument(order.instrument()).isPresent();
    }

    private void reportLost(FixBody report) {
        client.send(
                report.put(ExecID.FIELD, client.nextExecId()).put(Text.FIELD, ErrorCode.EXCHANGE_RESTORED.wireName()));
    }

    private void news(String headline, String text) {
        client.send(OrderReports.news(headline, text));
    }

    private void restateExits(int account, long bracketId) {
        client.model().account(account).stream()
                .flatMap(found -> found.openOrders(bracketId).stream())
                .filter(order -> order.placed().parentId() == bracketId && orders.find(order.id()) == null)
                .forEach(exit -> restate(exit, OrderIdentity.EXIT + exit.id(), orders.echoedOf(bracketId)));
    }

    private void restate(Order known, String clientId, EchoedFields echoed) {
        SessionOrder order = SessionOrder.of(known);
        order.clientId = clientId;
        order.echoed = echoed;
        orders.add(order);
        client.send(reports.status(order));
    }
}
