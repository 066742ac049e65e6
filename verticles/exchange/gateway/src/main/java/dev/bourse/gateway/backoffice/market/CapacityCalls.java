package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import org.agrona.collections.Int2IntCounterMap;

/** Reads and changes the capacities of the exchange. */
final class CapacityCalls {
    private final ExchangeService exchange;

    CapacityCalls(ExchangeService exchange) {
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.put(Call.CAPACITIES, request -> read()).put(Call.SET_CAPACITIES, this::set);
    }

    private Future<Reply> read() {
        return exchange.caughtUp().compose(current -> known()).map(known -> {
            ReadModel model = exchange.model();
            return Reply.ok(new Api.CapacitiesInUse()
                    .with(RuleDocuments.capacities(model.maxima().orElseThrow()))
                    .used(used(model))
                    .sequence(model.applied()));
        });
    }

    /**
     * Makes sure that the model knows the capacities, which a snapshot lacks after an upgrade from 0.2.0. A command
     * that leaves them unchanged publishes them to all gateways.
     */
    private Future<?> known() {
        return exchange.model().maxima().isPresent()
                ? Future.succeededFuture()
                : exchange.submitAndApply(exchange.commands().setCapacities(new Body.Capacities(Fields.ABSENT)));
    }

    private Future<Reply> set(Request request) {
        var body = new Body.Capacities(request.body().notEmpty());
        return exchange.change(exchange.commands().setCapacities(body), RuleDocuments::capacities);
    }

    private static Api.CapacitiesUsed used(ReadModel model) {
        Int2IntCounterMap ofSides = new Int2IntCounterMap(0);
        int fullestSide = 0;
        for (Order order : model.openOrders()) {
            int side = 2 * order.instrument().id() + (order.side() == Side.BUY ? 0 : 1);
            fullestSide = Math.max(fullestSide, ofSides.incrementAndGet(side));
        }
        int accounts = 0;
        int fullestAccount = 0;
        long holdings = 0;
        for (Account account : model.accounts()) {
            accounts += account.isClosed() && account.balances().isEmpty() ? 0 : 1;
            if (!account.isFirm()) {
                fullestAccount = Math.max(fullestAccount, account.openOrders(0).size());
                holdings += Math.max(0, account.balances().size() - 1)
                        + account.positions().size();
            }
        }
        return new Api.CapacitiesUsed()
                .orders(model.openOrders().size())
                .ordersPerSide(fullestSide)
                .ordersPerAccount(fullestAccount)
                .accounts(accounts)
                .holdings(holdings);
    }
}
