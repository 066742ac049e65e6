package dev.bourse.fix.order;

import dev.bourse.fix.message.FixBody;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import java.util.List;
import org.jspecify.annotations.Nullable;
import quickfix.field.Headline;
import quickfix.field.MsgType;
import quickfix.field.NoLinesOfText;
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

    /** The order of an output for a drop copy, which gains and loses orders with the rights of its client. */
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
        client.send(new FixBody(MsgType.NEWS)
                .put(Headline.FIELD, "Reports are lost")
                .put(NoLinesOfText.FIELD, 1)
                .put(
                        Text.FIELD,
                        "The exchange has deleted old outputs. Earlier orders without a status report have ended"));
        List<SessionOrder> before = orders.unfinished();
        for (SessionOrder old : before) {
            orders.remove(old);
            model.order(old.id)
                    .filter(order -> client.mayRead(order.account()))
                    .ifPresent(order -> restate(order, old.clientId));
        }
        before.stream()
                .filter(old -> old.isBracket && client.mayRead(old.identity.account()))
                .forEach(bracket -> restateExits(bracket.identity.account(), bracket.id));
        for (PendingRequest request : orders.requests.voidAll()) {
            model.account(request.order().account())
                    .flatMap(account -> account.orderOfClient(request.clientId()))
                    .filter(order -> request.kind() == PendingRequest.Kind.NEW && orders.find(order.id()) == null)
                    .ifPresent(order -> {
                        restate(order, request.clientId());
                        restateExits(order.account(), order.id());
                    });
        }
    }

    private void restateExits(int account, long bracketId) {
        client.model().account(account).stream()
                .flatMap(found -> found.openOrders(bracketId).stream())
                .filter(order -> order.placed().parentId() == bracketId && orders.find(order.id()) == null)
                .forEach(exit -> restate(exit, OrderIdentity.EXIT + exit.id()));
    }

    private void restate(Order known, String clientId) {
        SessionOrder order = SessionOrder.of(known);
        order.clientId = clientId;
        orders.add(order);
        client.send(reports.status(order));
    }
}
