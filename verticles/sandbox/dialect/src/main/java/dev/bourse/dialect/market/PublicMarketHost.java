package dev.bourse.dialect.market;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps the public market on a thread of its own. A query waits until it has all outputs that the gateway has, so that
 * a client finds its own order in the book. Queries run in the order in which they were asked.
 */
public final class PublicMarketHost {
    private static final int MAX_QUERIES = 1_024;
    private static final long TIMEOUT_SECONDS = 10;

    private final Context context;
    private final ExchangeService exchange;
    private final Host host;
    private int pending;

    private record WaitingQuery(long output, Consumer<PublicMarket> query) {}

    /** @param calendar that of the candles of stocks */
    public PublicMarketHost(GatewayServices gateway, TradingCalendar calendar, CandleBackfill past, Clock clock) {
        context = gateway.context();
        exchange = gateway.exchange();
        host = new Host(gateway, () -> new PublicMarketModel(calendar, past), clock);
    }

    /** Starts the thread. */
    public void start() {
        host.start();
    }

    public Future<?> stop() {
        return context.executeBlocking(Executors.callable(host::close));
    }

    /** Call it on the gateway's context, where it also completes. */
    public <T> Future<T> ask(Function<PublicMarket, T> query) {
        if (host.failure().isPresent()) {
            return Future.failedFuture(unavailable());
        }
        Promise<T> answer = Promise.promise();
        AtomicBoolean begun = new AtomicBoolean();
        WaitingQuery waiting = new WaitingQuery(exchange.model().applied(), market -> {
            begun.set(true);
            Future<T> result = Future.succeededFuture(market).map(query);
            context.runOnContext(later -> {
                pending--;
                result.onComplete(answer::tryComplete, answer::tryFail);
            });
        });
        if (pending == MAX_QUERIES || !host.ask(model -> waiting, host.waiting::add, answer::tryFail)) {
            return Future.failedFuture(Problem.of(ErrorCode.OVERLOADED).retryAfter(1));
        }
        pending++;
        // A query that has begun is not behind. It can be slow if a sandbox has to invent the past of many stocks.
        long timer = context.owner().setTimer(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS), late -> {
            if (!begun.get()) {
                answer.tryFail(unavailable());
            }
        });
        return answer.future().onComplete(ended -> context.owner().cancelTimer(timer));
    }

    private static Problem unavailable() {
        return Problem.of(ErrorCode.UNAVAILABLE, "Market data is lagging behind the exchange")
                .retryAfter(1);
    }

    private static final class Host extends ModelHost<PublicMarketModel> {
        private final Queue<WaitingQuery> waiting = new ArrayDeque<>();

        Host(GatewayServices gateway, Supplier<PublicMarketModel> models, Clock clock) {
            super(gateway.outputs(), new ModelSnapshots("dialects", gateway.snapshots()), models, clock, MAX_QUERIES);
        }

        @Override
        protected void update(PublicMarketModel model, boolean history) {
            PublicMarket market = model.market();
            while (!waiting.isEmpty() && waiting.element().output() <= market.number()) {
                waiting.remove().query().accept(market);
            }
        }
    }
}
