package dev.bourse.marketdata;

import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.multicast.NoMulticast;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.SessionFollower;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Market data for a core in this process, without cluster, multicast or files. It starts and ends with its verticle.
 */
public final class EmbeddedMarketData extends VerticleBase {

    private final MarketDataOptions options;
    private final HttpOptions http;
    private final Contract contract;
    private final SessionSource gateway;
    private final Clock clock;
    private final Telemetry telemetry;
    private final Supplier<MarketDataServer.Market> starter;
    private volatile MarketDataServer.@Nullable Market market;
    private volatile int port;

    /** @param contract that of {@link MarketDataApi#GROUP} */
    public EmbeddedMarketData(
            Settings settings,
            Contract contract,
            FollowedOutputs.Source outputs,
            MarketLimits limits,
            SessionSource gateway,
            Clock clock,
            Telemetry telemetry) {
        options = MarketDataOptions.from(settings, false);
        http = HttpOptions.from(settings);
        this.contract = contract;
        this.gateway = gateway;
        this.clock = clock;
        this.telemetry = telemetry;
        starter = () -> MarketDataServer.Market.start(
                outputs,
                new ModelSnapshots(MarketDataGroup.NAME, SnapshotOptions.none()),
                () -> new MarketModel(limits, new MarketListener() {}),
                new NoMulticast(),
                options,
                clock,
                telemetry);
    }

    @Override
    public Future<?> start() {
        MarketDataServer.Market started = starter.get();
        market = started;
        SessionReader sessions = new SessionReader(Optional.empty(), clock::ageMillis);
        Router router = new MarketDataServer(vertx, vertx.eventBus(), clock, telemetry, options, started, sessions)
                .router(contract);
        return SessionFollower.start(vertx, gateway, sessions, clock)
                .compose(asked -> new HttpListener(
                                vertx, MarketDataGroup.NAME, HttpListener.bounded(options.address()), http)
                        .start(router))
                .onSuccess(server -> port = server.actualPort())
                .onFailure(failure -> stop());
    }

    /** The port of REST and WebSocket, once it is deployed. */
    public int port() {
        return port;
    }

    /** Runs a query on the model's thread. Thread-safe. */
    public <T> Future<T> ask(Function<MarketModel, T> query) {
        Promise<T> answer = Promise.promise();
        return Objects.requireNonNull(market).reader().ask(query, answer::complete, answer::fail)
                ? answer.future()
                : Future.failedFuture(Problem.of(ErrorCode.OVERLOADED));
    }

    /** Completes when requests are answered from a market that has this output. Thread-safe. */
    public Future<Void> publish(long output) {
        Promise<Void> done = Promise.promise();
        publish(output, done);
        return done.future();
    }

    private void publish(long output, Promise<Void> done) {
        MarketReader reader = Objects.requireNonNull(market).reader();
        Function<MarketModel, Boolean> publishing = model -> {
            reader.publish(model);
            return model.number() >= output;
        };
        Consumer<Boolean> next = reached -> {
            if (reached) {
                done.complete();
            } else {
                publish(output, done);
            }
        };
        if (reader.failure().isPresent() || !reader.ask(publishing, next, done::fail)) {
            done.fail(Problem.of(ErrorCode.UNAVAILABLE, "Market data is not in sync with the exchange"));
        }
    }

    @Override
    public Future<?> stop() {
        return vertx.executeBlocking(() -> {
            Objects.requireNonNull(market).reader().close();
            return true;
        });
    }
}
