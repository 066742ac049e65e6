package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.protocol.AlpacaValues.text;
import static dev.bourse.alpaca.trading.OrderTicket.rule;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaIds.Kind;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.alpaca.trading.AlpacaOrders.SentTerms;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.dialect.Caller;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks a new order as Alpaca does, and places it as an order of the core. */
final class OrderPlacement {
    private static final Duration GTC_LIFETIME = Duration.ofDays(90);
    private static final BigDecimal OVERSIZED_SHARES = BigDecimal.valueOf(1_000_000);
    /** From this price on, a buy stop may pay 2.5 % more than its stop price. Below, it is 4 %. */
    private static final BigDecimal HIGH_PRICE = BigDecimal.valueOf(50);

    /** Orders for the auctions are refused from some minutes before them until this long after the close. */
    private static final Duration EVENING = Duration.ofHours(3);

    private final MarketHours hours;
    private final StockAssets assets;
    private final Blotters blotters;
    private final AccountFigures figures;

    OrderPlacement(MarketHours hours, StockAssets assets, Blotters blotters, AccountFigures figures) {
        this.hours = hours;
        this.assets = assets;
        this.blotters = blotters;
        this.figures = figures;
    }

    Action place(AlpacaRequest request) {
        OrderTicket ticket = OrderTicket.read(request.body(), assets);
        return blotters.trading(
                request, AccountTrader.Operation.PLACE, blotter -> place(request.caller(), blotter, ticket));
    }

    /** Call it during a turn. The answer has the order as it was before any trade, as at Alpaca. */
    Future<JsonObject> place(Caller caller, Blotter blotter, OrderTicket ticket) {
        requireUnused(blotter, ticket.clientId());
        checkHours(ticket);
        BrokerRules rules = BrokerRules.of(blotter, ticket.stock());
        rules.check(ticket);
        boolean closes = rules.closes(ticket.buy());
        Map<String, Object> body = body(ticket, closes);
        Transit transit = caller.orderTransit();
        // The core may reject an oversized order for its quantity, before it looks at the funds.
        boolean oversized = ticket.quantity().compareTo(OVERSIZED_SHARES) > 0;
        if (!closes
                && (!transit.isImmediate()
                        || oversized
                        || blotter.orders.costInTransit().signum() > 0)) {
            figures.requireBuyingPower(blotter.account, ticket.quantity().multiply(ticket.likelyPrice()));
        }
        Supplier<Future<Order>> send = () -> caller.trader()
                .onMargin()
                .place(body, Map.of())
                .recover(failure -> Future.failedFuture(explain(failure, blotter.account, ticket)));
        if (transit.isImmediate()) {
            return send.get()
                    .compose(order -> blotter.answer(SentTerms.of(new AlpacaIds(Kind.ORDER, order.id(), 0), ticket)));
        }
        AlpacaOrder order = blotter.orders.addInTransit(ticket, closes);
        body.put("clientOrderId", order.id);
        blotter.afterTransit(
                transit,
                () -> !order.isOpen()
                        ? Future.succeededFuture()
                        : deliver(
                                transit,
                                () -> send.get().compose(_ -> blotter.answer(SentTerms.of(order.key, ticket))),
                                reason -> blotter.orders.reject(order, reason)));
        return Future.succeededFuture(order.nested());
    }

    /**
     * Sends a request whose transit has ended. The client already has its response, so a failure goes to
     * {@code reject}.
     */
    static Future<Void> deliver(Transit transit, Supplier<Future<JsonObject>> send, Consumer<String> reject) {
        return Future.succeededFuture()
                .compose(_ -> transit.rejected()
                        ? Future.<JsonObject>failedFuture(AlpacaError.unprocessable("rejected by the execution venue"))
                        : send.get())
                .<Void>mapEmpty()
                .recover(failure -> {
                    reject.accept(String.valueOf(AlpacaError.from(failure).getMessage()));
                    return Future.succeededFuture();
                });
    }

    static void requireUnused(Blotter blotter, String clientId) {
        if (!clientId.isEmpty() && blotter.orders.ofClient(clientId).isPresent()) {
            throw Problem.of(ErrorCode.DUPLICATE_CLIENT_ORDER_ID);
        }
    }

    /** The highest price of a buy stop, because Alpaca makes it a stop-limit order. */
    static BigDecimal collar(ListedInstrument stock, BigDecimal stop) {
        BigDecimal price = stop.multiply(new BigDecimal(stop.compareTo(HIGH_PRICE) < 0 ? "1.04" : "1.025"));
        return price.subtract(price.remainder(stock.tickSizes().at(price))).max(stop);
    }

    /** Puts a number into the body of a call, unless it is 0. */
    static void put(Map<String, Object> body, String name, BigDecimal number) {
        if (number.signum() != 0) {
            body.put(name, text(number));
        }
    }

    static void putTrail(Map<String, Object> body, AlpacaTerms terms) {
        rule(terms.trailPercent().scale() <= 2, "trail_percent must be limited to 2 decimal places");
        put(body, "trailingDistance", terms.trailPrice());
        if (terms.trailPercent().signum() != 0) {
            body.put(
                    "trailingBps",
                    new BigDecimal(terms.trailPercent().movePointRight(2).toBigInteger()));
        }
    }

    private void checkHours(OrderTicket ticket) {
        ListedInstrument stock = ticket.stock();
        if (stock.isDelisted()) {
            throw AlpacaError.invalid("asset " + stock.symbol() + " is not active");
        }
        String time = ticket.timeInForce();
        rule(
                !(time.equals("ioc") || time.equals("fok")) || hours.isOpen(),
                time + " orders are only accepted during market hours");
        Instant now = hours.now();
        hours.sessionOfDay(now)
                .filter(session -> now.isBefore(session.end().plus(EVENING)))
                .ifPresent(session -> {
                    if (time.equals("opg") && !now.isBefore(session.start().minus(Duration.ofMinutes(2)))) {
                        throw AlpacaError.forbidden("opg orders must be submitted after 7:00pm and before 9:28am");
                    }
                    if (time.equals("cls") && !now.isBefore(session.end().minus(Duration.ofMinutes(10)))) {
                        throw AlpacaError.forbidden("cls orders must be submitted after 7:00pm and before 3:50pm");
                    }
                });
        rule(
                stock.phase() != Phase.HALTED || !ticket.terms().type().equals("market"),
                "market order rejected due to trading halt on symbol: \"" + stock.symbol()
                        + "\", please place a limit order instead");
    }

    /** The body of {@code POST /v1/order}. */
    private Map<String, Object> body(OrderTicket ticket, boolean closes) {
        AlpacaTerms terms = ticket.terms();
        boolean isOco = ticket.orderClass().equals("oco");
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("symbol", ticket.stock().symbol());
        body.put("side", ticket.buy() ? "buy" : "sell");
        body.put(
                "orderType",
                isOco ? "oco" : terms.trails() ? "stop" : terms.type().replace('_', '-'));
        if (!terms.type().equals("market") || !ticket.lasts()) {
            body.put("timeInForce", ticket.timeInForce());
        }
        if ("gtc".equals(body.get("timeInForce"))) {
            body.put("timeInForce", "gtd");
            body.put(
                    "expireTime",
                    BigDecimal.valueOf(AlpacaValues.micros(hours.now().plus(GTC_LIFETIME))));
        }
        if (!ticket.clientId().isEmpty()) {
            body.put("clientOrderId", AlpacaOrders.coreClientId(ticket.clientId()));
        }
        // For an auction, the core would keep a sixth of an amount back in case the price rises.
        boolean byAmount = ticket.notional().signum() != 0 && ticket.stock().phase() == Phase.CONTINUOUS;
        body.put(byAmount ? "amount" : "quantity", text(byAmount ? ticket.notional() : ticket.quantity()));
        put(body, "price", terms.limit());
        put(body, "stopPrice", isOco ? ticket.stopLoss().stop() : terms.stop());
        put(
                body,
                isOco ? "stopLimitPrice" : "stopLossLimitPrice",
                ticket.stopLoss().limit());
        putTrail(body, terms);
        if (!isOco) {
            put(body, "takeProfitPrice", ticket.takeProfit());
            put(body, "stopLossPrice", ticket.stopLoss().stop());
        }
        if (!ticket.buy() && !closes) {
            body.put("sellShort", true);
        } else if (isOco || (ticket.buy() && closes && terms.trails())) {
            // Only such a buy needs no limit.
            body.put("reduceOnly", true);
        } else if (ticket.buy() && body.get("orderType").equals("stop")) {
            BigDecimal last = StockAssets.lastPrice(ticket.stock());
            BigDecimal trail =
                    terms.trailPrice().add(last.multiply(terms.trailPercent()).movePointLeft(2));
            put(body, "price", collar(ticket.stock(), terms.trails() ? last.add(trail) : terms.stop()));
        }
        return body;
    }

    private Throwable explain(Throwable failure, Account account, OrderTicket ticket) {
        if (!(failure instanceof Problem problem)) {
            return failure;
        }
        ErrorCode code = problem.code();
        if (!ticket.buy() && (code == ErrorCode.NOTHING_TO_BORROW || code == ErrorCode.NO_MARK_PRICE)) {
            return AlpacaError.unprocessable("asset \"" + ticket.stock().symbol() + "\" cannot be sold short")
                    .because(problem.detail());
        }
        AlpacaError error =
                AlpacaError.from(code == ErrorCode.NOTHING_TO_BORROW ? problem.code(ErrorCode.CREDIT_LIMIT) : problem);
        return String.valueOf(error.getMessage()).endsWith("buying power")
                ? error.with("buying_power", text(figures.buyingPower(account)))
                        .with(
                                "cost_basis",
                                text(ticket.notional().max(ticket.quantity().multiply(ticket.likelyPrice()))))
                : error;
    }
}
