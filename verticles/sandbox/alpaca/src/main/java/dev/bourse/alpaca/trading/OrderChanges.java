package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.trading.OrderPlacement.put;
import static dev.bourse.alpaca.trading.OrderTicket.rule;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaIds.Kind;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.alpaca.trading.AlpacaOrder.Status;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.AccountTrader.Operation;
import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.dialect.Caller;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replaces and cancels orders. In a sandbox, the response can precede the effect, as it does at Alpaca. */
final class OrderChanges {
    private final Blotters blotters;
    private final AccountFigures figures;

    /** The fields of a replace. A number is 0 if it is absent. */
    private record Patch(AlpacaTerms terms, BigDecimal trail, Optional<String> timeInForce, String clientId) {
        AlpacaTerms applyTo(AlpacaOrder order) {
            AlpacaTerms old = order.terms;
            rule(terms.limit().signum() == 0 || old.limit().signum() != 0, old.type() + " orders have no limit_price");
            rule(
                    terms.stop().signum() == 0 || (old.stop().signum() != 0 && !old.trails()),
                    old.type() + " orders have no stop_price to replace");
            rule(trail.signum() == 0 || old.trails(), old.type() + " orders have no trail");
            boolean byPercent = old.trailPercent().signum() != 0;
            return old.withQuantity(terms.quantity().signum() == 0 ? old.quantity() : terms.quantity())
                    .withPrices(terms.limit(), terms.stop())
                    .withTrail(byPercent ? BigDecimal.ZERO : trail, byPercent ? trail : BigDecimal.ZERO);
        }
    }

    OrderChanges(Blotters blotters, AccountFigures figures) {
        this.figures = figures;
        this.blotters = blotters;
    }

    Action replace(AlpacaRequest request) {
        AlpacaFields body = request.body();
        Patch patch = new Patch(
                AlpacaTerms.of(
                        OrderTicket.positive(body, "qty"),
                        OrderTicket.price(body, "", "limit_price"),
                        OrderTicket.price(body, "", "stop_price")),
                OrderTicket.positive(body, "trail"),
                body.choice("time_in_force", "day", "gtc", "opg", "cls", "ioc", "fok"),
                OrderTicket.clientId(body));
        return blotters.trading(
                request,
                Operation.REPLACE,
                blotter -> blotter.find(request.variable())
                        .compose(order -> replace(request.caller(), blotter, order, patch)));
    }

    Action cancel(AlpacaRequest request) {
        return blotters.trading(
                request,
                Operation.CANCEL,
                blotter -> blotter.find(request.variable())
                        .compose(order -> requestCancel(request.caller(), blotter, order)));
    }

    Action cancelAll(AlpacaRequest request) {
        return blotters.trading(request, Operation.CANCEL_ALL, blotter -> {
            if (request.caller().changeTransit().isImmediate()) {
                return cancelAll(request.trader(), blotter);
            }
            List<AlpacaOrder> open =
                    List.copyOf(blotter.orders.orders(/* onlyOpen= */ true).values());
            for (AlpacaOrder order : open) {
                if (order.isOpen()
                        && !order.cancelPending
                        && order.replacement == null
                        && !order.isPendingReplacement()) {
                    cancelLater(request.caller(), blotter, order);
                }
            }
            return Future.succeededFuture(
                    open.stream().map(OrderChanges::result).toList());
        });
    }

    /** Cancels all orders without a routing delay. Call it during a turn. */
    Future<List<JsonObject>> cancelAll(AccountTrader trader, Blotter blotter) {
        List<AlpacaOrder> open =
                List.copyOf(blotter.orders.orders(/* onlyOpen= */ true).values());
        open.forEach(order -> blotter.orders.cancelInTransit(order.group));
        return Future.all(open.stream()
                        .map(order -> order.group.stock)
                        .distinct()
                        .map(stock -> trader.cancelAll(blotter.account, stock))
                        .toList())
                .compose(_ -> blotter.catchUp())
                .map(_ -> open.stream().map(OrderChanges::result).toList());
    }

    private static JsonObject result(AlpacaOrder order) {
        try {
            requireCancelled(order);
            return JsonObject.of("id", order.id, "status", 200);
        } catch (AlpacaError ended) {
            return JsonObject.of("id", order.id, "status", 500, "body", ended.body());
        }
    }

    private static void requireCancelled(AlpacaOrder order) {
        rule(
                order.status == Status.CANCELED || (order.isOpen() && order.cancelPending),
                "order is already in \"" + order.shownStatus() + "\" state");
    }

    private Future<String> requestCancel(Caller caller, Blotter blotter, AlpacaOrder order) {
        Future<Void> requested = Future.succeededFuture();
        if (order.isOpen()) {
            rule(!order.cancelPending, "order pending cancel");
            rule(order.replacement == null && !order.isPendingReplacement(), "original order pending replacement");
            if (caller.changeTransit().isImmediate() && !order.inTransit) {
                requested = cancel(caller.trader(), blotter, order);
            } else {
                cancelLater(caller, blotter, order);
            }
        }
        return requested.map(_ -> {
            requireCancelled(order);
            return order.id;
        });
    }

    /** Makes an order's group {@code pending_cancel}. The broker itself cancels what it has not delivered yet. */
    private void cancelLater(Caller caller, Blotter blotter, AlpacaOrder order) {
        blotter.orders.cancelInTransit(order.group);
        List<AlpacaOrder> pending = order.group.open();
        pending.forEach(blotter.orders::beginCancel);
        blotter.afterTransit(
                caller.changeTransit(),
                () -> Future.succeededFuture()
                        // A split may have replaced the order in the meantime.
                        .map(_ -> order.group.members.getOrDefault(order.key.kind(), order))
                        .compose(latest -> latest.isOpen()
                                ? cancel(caller.trader(), blotter, latest)
                                : Future.<Void>succeededFuture())
                        .transform(_ -> {
                            pending.forEach(blotter.orders::endCancel);
                            return Future.succeededFuture();
                        }));
    }

    /** Cancels an order, and then the others of its group. If a fill comes first, they stay. */
    private Future<Void> cancel(AccountTrader trader, Blotter blotter, AlpacaOrder order) {
        long coreId = order.group.coreId(order);
        return trader.cancel(blotter.account.order(coreId).orElseThrow())
                .transform(result -> {
                    if (result.succeeded()) {
                        return blotter.catchUp();
                    }
                    return hasEnded(result.cause()) ? blotter.synchronise() : Future.failedFuture(result.cause());
                })
                .compose(_ -> order.group.open().stream()
                        .filter(other -> (order.isOpen() || order.status == Status.CANCELED)
                                && order.group.coreId(other) != coreId)
                        .findFirst()
                        .map(other -> cancel(trader, blotter, other))
                        .orElseGet(Future::succeededFuture));
    }

    private Future<JsonObject> replace(Caller caller, Blotter blotter, AlpacaOrder order, Patch patch) {
        AlpacaTerms terms = check(blotter, order, patch);
        Transit transit = caller.changeTransit();
        if (transit.isImmediate()) {
            return send(caller.trader(), blotter, order, patch);
        }
        // Terms that the core cannot express are rejected in the response.
        var _ = body(
                order, terms, blotter.account.order(order.group.coreId(order)).orElseThrow());
        figures.requireBuyingPower(blotter.account, order.cost(terms).subtract(order.cost(order.terms)));
        AlpacaOrder next = blotter.orders.beginReplace(order, terms, patch.clientId());
        blotter.afterTransit(
                transit,
                () -> OrderPlacement.deliver(
                        transit,
                        () -> send(caller.trader(), blotter, order, patch),
                        reason -> blotter.orders.rejectReplace(order, reason)));
        return Future.succeededFuture(next.nested());
    }

    /** Applies Alpaca's rules to a replace, and returns the new terms. */
    private static AlpacaTerms check(Blotter blotter, AlpacaOrder order, Patch patch) {
        requireReplaceable(order);
        rule(
                !order.inTransit && !order.cancelPending && order.replacement == null,
                "cannot replace order in " + order.shownStatus() + " status");
        if (patch.timeInForce()
                .filter(time -> !time.equals(order.timeInForce) && order.isMain())
                .isPresent()) {
            throw AlpacaError.unprocessable("time_in_force cannot be changed").lacking("another time_in_force");
        }
        OrderPlacement.requireUnused(blotter, patch.clientId());
        AlpacaTerms terms = patch.applyTo(order);
        rule(!terms.equals(order.terms), "order parameters are not changed");
        BrokerRules rules = BrokerRules.of(blotter, order.group.stock).without(order);
        if (terms.quantity().compareTo(order.terms.quantity()) != 0) {
            rule(order.group.orderClass.isEmpty(), "qty cannot be changed for advanced orders");
            rule(
                    terms.quantity().scale() <= 0 && order.terms.quantity().scale() <= 0,
                    "qty of fractional orders cannot be changed");
            rule(terms.quantity().compareTo(order.filled) > 0, "qty must be > filled_qty");
            rules.checkQuantity(order.buy, terms.quantity().subtract(order.filled));
        }
        if (order.group.orderClass.isEmpty()) {
            rules.checkWashTrade(order.buy, terms);
        }
        if (!order.group.awaitsEntry(order) && (terms.trails() || terms.stop().compareTo(order.terms.stop()) != 0)) {
            rules.checkStop(order.buy, terms);
        }
        return terms;
    }

    private static Future<JsonObject> send(AccountTrader trader, Blotter blotter, AlpacaOrder order, Patch patch) {
        requireReplaceable(order);
        AlpacaTerms terms = patch.applyTo(order);
        rule(terms.quantity().compareTo(order.filled) > 0, "qty must be > filled_qty");
        Order core = blotter.account.order(order.group.coreId(order)).orElseThrow();
        return trader.onMargin()
                .replace(core, body(order, terms, core))
                .recover(failure -> hasEnded(failure)
                        ? blotter.synchronise().compose(_ -> {
                            requireReplaceable(order);
                            return Future.failedFuture(AlpacaError.unprocessable("order is not open"));
                        })
                        : Future.failedFuture(failure))
                .compose(_ -> blotter.answer(new AlpacaOrders.SentTerms(
                        order.key, patch.clientId(), order.timeInForce, order.extendedHours, order.notional)));
    }

    private static void requireReplaceable(AlpacaOrder order) {
        rule(order.status != Status.REPLACED, "order already replaced");
        rule(order.isOpen(), "order is not open");
        rule(order.status != Status.ACCEPTED, "cannot replace order in accepted status");
        rule(order.notional.signum() == 0, "cannot replace a notional order");
    }

    /** The body of {@code PUT /v1/orders/ID}. */
    private static Map<String, Object> body(AlpacaOrder order, AlpacaTerms terms, Order core) {
        AlpacaTerms old = order.terms;
        Map<String, Object> body = new LinkedHashMap<>();
        if (order.group.awaitsEntry(order)) {
            put(body, order.key.kind() == Kind.TAKE_PROFIT ? "takeProfitPrice" : "stopLossLimitPrice", terms.limit());
            put(body, "stopLossPrice", terms.stop());
            return body;
        }
        if (order.status == Status.HELD) {
            // The core moves the limit of a stop leg with its stop price.
            BigDecimal moved = old.limit().add(terms.stop()).subtract(old.stop());
            if (terms.limit().compareTo(old.limit()) != 0 && terms.limit().compareTo(moved) != 0) {
                throw AlpacaError.unprocessable("limit_price of a stop leg moves with its stop_price, so it must be "
                                + moved.toPlainString())
                        .lacking("another distance between the prices of a stop leg");
            }
        } else {
            put(body, "price", terms.limit());
            put(body, "quantity", terms.quantity().compareTo(old.quantity()) == 0 ? BigDecimal.ZERO : terms.quantity());
        }
        if (terms.stop().compareTo(old.stop()) != 0) {
            put(body, "stopPrice", terms.stop());
            if (order.buy && core.type() == OrderType.STOP && core.price() != 0) {
                put(body, "price", OrderPlacement.collar(order.group.stock, terms.stop()));
            }
        }
        if (!terms.withQuantity(old.quantity()).equals(old)) {
            OrderPlacement.putTrail(body, terms);
        }
        return body;
    }

    private static boolean hasEnded(Throwable failure) {
        return failure instanceof Problem problem && problem.code() == ErrorCode.UNKNOWN_ORDER;
    }
}
