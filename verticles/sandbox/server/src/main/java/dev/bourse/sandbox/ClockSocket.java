package dev.bourse.sandbox;

import dev.bourse.admin.access.Principal;
import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.rest.MarketDataDocuments;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Fields;
import dev.bourse.sandbox.control.ControlCalls;
import dev.bourse.sandbox.market.Lockstep;
import dev.bourse.sandbox.market.SandboxClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket on which one strategy follows the market's clock. Within a step, each turn carries its bars, trades and
 * account events, because the regular streams conflate and lag. See docs/reference/protocol/strategy.md.
 */
final class ClockSocket {
    static final String PATH = ControlCalls.PATH + "/clock";
    private static final int MAX_SYMBOLS = 10_000;

    private final Generation generation;
    private final SandboxClock clock;
    private final Principal caller;
    private final int account;
    private Lockstep.@Nullable Follower follower;
    private long since;
    private final long firstOutput;

    private ClockSocket(Generation generation, SandboxClock clock, Principal caller, int account) {
        this.generation = generation;
        this.clock = clock;
        this.caller = caller;
        this.account = account;
        since = generation.drivenMarket().now();
        firstOutput = generation.gateway().services().exchange().model().applied() + 1;
    }

    /** Authenticates a handshake like a REST request, and upgrades it. */
    static void accept(RoutingContext routing, Future<Generation> ready, SandboxClock clock) {
        Requests.checkHandshake(routing.request());
        if (clock.isShared()) {
            throw Problem.of(ErrorCode.UNKNOWN_PATH, "The bot is already running on the market clock");
        }
        HttpServerRequest request = routing.request().pause();
        ConnectionGuard.Guarded connection = ConnectionGuard.of(routing);
        Context loop = routing.vertx().getOrCreateContext();
        Future<ClockSocket> authenticated = ready.compose(generation -> {
            GatewayServices services = generation.gateway().services();
            return generation
                    .gateway()
                    .authenticate(request, connection.client(), clock.millis())
                    .compose(caller -> services.call(() -> Future.succeededFuture(new ClockSocket(
                            generation, clock, caller, services.accounts().trading(caller, 0)))));
        });
        Future.fromCompletionStage(authenticated.toCompletionStage(), loop)
                .compose(client -> request.toWebSocket().onSuccess(socket -> client.serve(socket, connection, loop)))
                .onFailure(failure -> {
                    request.resume();
                    Responses.fail(routing, failure);
                });
    }

    private void serve(ServerWebSocket socket, ConnectionGuard.Guarded connection, Context loop) {
        socket.exceptionHandler(_ -> socket.close());
        socket.closeHandler(_ -> Optional.ofNullable(follower).ifPresent(generation.drivenMarket()::leave));
        socket.textMessageHandler(text -> {
            if (socket.isClosed()) {
                return;
            }
            // One request at a time bounds the work and the unread responses.
            socket.pause();
            Future<JsonObject> turn =
                    Future.succeededFuture(text).compose(json -> turn(new Fields(ExactJson.read(Buffer.buffer(json)))));
            Future.fromCompletionStage(turn.toCompletionStage(), loop)
                    // Until it counts as a follower, the connection is subject to the limits of HTTP.
                    .onSuccess(_ -> connection.upgraded())
                    .otherwise(failure -> JsonObject.of("error", failure.getMessage()))
                    .compose(response -> socket.writeTextMessage(response.encode()))
                    .onComplete(_ -> socket.resume());
        });
    }

    private Future<JsonObject> turn(Fields request) {
        if (follower == null) {
            follower = new Lockstep.Follower(interest(request));
        }
        Lockstep.Interest interest = follower.interest();
        long after = request.get("after").whole(0, Long.MAX_VALUE);
        return generation
                .drivenMarket()
                .nextTurn(follower, request.get("wake").wholeOr(Long.MAX_VALUE))
                .compose(turn -> {
                    JsonObject response = JsonObject.of("time", turn.time(), "stepping", turn.stepping());
                    if (!turn.stepping()) {
                        return Future.succeededFuture(response);
                    }
                    return generation
                            .marketData()
                            .ask(model -> response.mergeIn(marketEvents(model, interest, turn.time())))
                            .compose(_ -> generation.gateway().events(caller, after, clock.millis()))
                            .map(events -> response.put("events", events));
                });
    }

    private Lockstep.Interest interest(Fields request) {
        Optional<Period> bars = request.has("bars")
                ? Optional.of(Period.ofWireName(request.get("bars").string())
                        .orElseThrow(() -> request.get("bars").invalid("1s, 1m, 5m, 1h, 1d, 1w or 1mo")))
                : Optional.empty();
        Set<String> symbols =
                request.has("symbols") ? Set.copyOf(request.get("symbols").texts(MAX_SYMBOLS)) : Set.of();
        return new Lockstep.Interest(
                account, symbols, bars, request.get("trades").flag());
    }

    /** Everything since the previous turn of a step. The client drops what it already has. */
    private JsonObject marketEvents(MarketModel model, Lockstep.Interest interest, long now) {
        JsonArray bars = new JsonArray();
        JsonArray trades = new JsonArray();
        for (InstrumentMarket instrument : model.instruments()) {
            if (interest.includes(instrument.definition().symbol())) {
                interest.bars().ifPresent(period -> addBars(instrument, period, now, bars));
                if (interest.trades()) {
                    addTrades(instrument, trades);
                }
            }
        }
        since = now;

        return JsonObject.of("bars", bars, "trades", trades);
    }

    private void addBars(InstrumentMarket instrument, Period period, long now, JsonArray bars) {
        TradingCalendar calendar = generation.drivenMarket().limits().calendar();
        InstrumentDefinition of = instrument.definition();
        CandleRing ring = instrument.candles().ring(period);
        for (Candle candle : ring.between(period.startOf(calendar, since), period.startOf(calendar, now), List::of)) {
            if (candle.trades() > 0) {
                bars.add(MarketDataDocuments.candle(of, candle)
                        .json()
                        .put("symbol", of.symbol())
                        .put("end", period.endOf(calendar, candle.start())));
            }
        }
    }

    private void addTrades(InstrumentMarket instrument, JsonArray trades) {
        InstrumentDefinition of = instrument.definition();
        instrument.trades().between(since, Long.MAX_VALUE, Integer.MAX_VALUE).stream()
                .filter(trade -> trade.number() >= firstOutput)
                .forEach(trade ->
                        trades.add(MarketDataDocuments.trade(of, trade).json().put("symbol", of.symbol())));
    }
}
