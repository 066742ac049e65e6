package dev.bourse.alpaca;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaFrames;
import dev.bourse.alpaca.protocol.AlpacaKey;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.DialectHttp;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.WindowCounts;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.SocketClients;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.Json;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;

/** Admits each request by its key and the rate limits, and hands it to its call. */
final class AlpacaRoutes {
    /** That of an account at the Trading API, and that of the free plan at the Market Data API. */
    private static final int REQUESTS_A_MINUTE = 200;

    private final TradingVenue venue;
    private final CallTable calls;
    private final SocketClients<DialectSocket> sockets;
    private final int limit;
    private final WindowCounts trading = new WindowCounts(60_000);
    private final WindowCounts marketData = new WindowCounts(60_000);
    private final Counter answered;
    private final Counter refused;
    private long minuteEndMillis;
    private long marketMicrosAtRenewal;

    AlpacaRoutes(
            TradingVenue venue, CallTable calls, SocketClients<DialectSocket> sockets, Dialect.SandboxRules rules) {
        this.venue = venue;
        this.calls = calls;
        this.sockets = sockets;
        limit = (rules.rateLimits() ? 1 : 1_000) * REQUESTS_A_MINUTE;
        answered = count("answered");
        refused = count("refused");
    }

    /** Creates the router, which answers every failure in Alpaca's form. */
    Router router() {
        Router router = Router.router(venue.vertx());
        router.route()
                .handler(this::route)
                .failureHandler(context -> fail(
                        context,
                        context.failure() instanceof AlpacaError error
                                ? error
                                : Responses.problem(context.failure(), context.statusCode())));
        return router;
    }

    private void route(RoutingContext context) {
        Caller anonymous = venue.anonymous(context);
        HttpServerRequest request = context.request();
        if (request.canUpgradeToWebSocket()) {
            anonymous.admit(false);
            CallTable.SocketCall call = calls.socket(request.path());
            AlpacaKey key = AlpacaKey.of(request.headers());
            sockets.accept(
                    context,
                    anonymous.machine(),
                    AlpacaFrames.of(request),
                    connection -> call.open(connection, anonymous, key));
        } else {
            DialectHttp.readBody(
                    context,
                    body -> Future.succeededFuture()
                            .compose(_ -> answer(context, authenticate(context, anonymous), body))
                            .onFailure(failure -> fail(context, failure)));
        }
    }

    private Caller authenticate(RoutingContext context, Caller anonymous) {
        try {
            Caller caller = AlpacaKey.of(context.request().headers()).authenticate(anonymous);
            ConnectionGuard.of(context).usedBy(caller.party());
            return caller;
        } catch (AlpacaError | Problem refusal) {
            anonymous.admit(false);
            throw refusal;
        }
    }

    private Future<?> answer(RoutingContext context, Caller caller, Buffer body) {
        HttpServerRequest http = context.request();
        String path = CallTable.withoutPrefix(http.path());
        caller.admit(http.method().equals(HttpMethod.DELETE) && path.startsWith("/v2/orders"));
        if (venue.isSandbox()) {
            limit(CallTable.isMarketData(path) ? marketData : trading, caller.party(), context.response());
        }
        CallTable.Found found = calls.find(http.method().name(), path);
        DialectHttp.requireShort(body);
        AlpacaRequest request = new AlpacaRequest(
                caller, found.variable(), AlpacaFields.ofQuery(http.query()), AlpacaFields.ofBody(body));
        venue.requireCurrent();
        return venue.listStocks(namedStocks(http.method(), path, request)).compose(_ -> run(context, found, request));
    }

    /** The symbols that a request needs as stocks. A filter of orders, positions or news lists nothing. */
    private static List<String> namedStocks(HttpMethod method, String path, AlpacaRequest request) {
        if (path.startsWith("/v2/stocks/") || path.startsWith("/v2/assets/")) {
            return request.variable().isEmpty() ? request.query().list("symbols") : List.of(request.variable());
        }
        return method.equals(HttpMethod.POST)
                ? request.body().text("symbol").stream().toList()
                : List.of();
    }

    private Future<String> run(RoutingContext context, CallTable.Found found, AlpacaRequest request) {
        CallTable.Action action = found.call().read(request);
        request.query().requireAllRead();
        request.body().requireAllRead();
        return action.run().map(result -> {
            String json = found.status() == CallTable.NO_CONTENT ? "" : Json.encode(result);
            answered.increment();
            request.caller().answered(json.length());
            DialectHttp.end(context.response().setStatusCode(found.status()), json);
            return json;
        });
    }

    /** Counts a request as Alpaca does. A real market has the gateway's limits instead. */
    private void limit(WindowCounts counts, Party party, HttpServerResponse response) {
        long now = venue.clock().millis();
        renewCounts(now);
        counts.add(party, 1, now);
        int left = limit - counts.used(party, now);
        response.putHeader("X-RateLimit-Limit", String.valueOf(limit))
                .putHeader("X-RateLimit-Remaining", String.valueOf(Math.max(0, left)))
                .putHeader("X-RateLimit-Reset", String.valueOf(counts.endMillis(now) / 1_000));
        if (left < 0) {
            throw AlpacaError.tooManyRequests();
        }
    }

    /**
     * A minute of either clock renews the limits, so that a program keeps within them while the sandbox steps ahead.
     */
    private void renewCounts(long nowMillis) {
        long market = venue.marketMicros();
        if (trading.endMillis(nowMillis) != minuteEndMillis || Math.abs(market - marketMicrosAtRenewal) >= 60_000_000) {
            minuteEndMillis = trading.endMillis(nowMillis);
            marketMicrosAtRenewal = market;
            trading.renew();
            marketData.renew();
        }
    }

    /** The Market Data API has the status 400 where the Trading API has 422. */
    private void fail(RoutingContext context, Throwable failure) {
        AlpacaError error = AlpacaError.from(failure);
        refused.increment();
        boolean badParameter = error.status() == 422
                && CallTable.isMarketData(Objects.toString(context.request().path(), ""));
        DialectHttp.end(
                context.response().setStatusCode(badParameter ? 400 : error.status()),
                error.body().encode());
    }

    private Counter count(String outcome) {
        return venue.telemetry()
                .counter("alpaca.requests", "Requests to the Alpaca-compatible API", "outcome", outcome);
    }
}
