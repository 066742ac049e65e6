package dev.bourse.cli.inspect;

import dev.bourse.exchange.archive.FollowedArchive;
import dev.bourse.marketdata.MarketDataGroup;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.ReportingGroup;
import dev.bourse.web.WebGroup;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The services of an exchange whose outputs come from an archive. They only read. */
final class RestoredGroup implements Group {
    private static final long CHECK_MILLIS = 50;

    private final Restored restored;
    private final Runnable atEnd;
    private final AuditorSession session = AuditorSession.open(Clock.SYSTEM);
    private final MarketDataGroup marketData;
    private final ReportingGroup reporting;
    private final WebGroup page = new WebGroup(new RestoredUpstreams());

    private volatile Supplier<Future<?>> end = Future::succeededFuture;

    /**
     * Creates the services.
     *
     * @param atEnd runs after the services have stopped, and may block
     */
    RestoredGroup(Restored restored, Runnable atEnd) {
        this.restored = restored;
        this.atEnd = atEnd;
        marketData = MarketDataGroup.quiet(settings -> restored.exchange(), new LocalGateway(session, Optional::empty));
        reporting = ReportingGroup.liveOnly(restored.exchange(), session);
    }

    /** Returns the web page, which also forwards the calls of the API. */
    WebGroup page() {
        return page;
    }

    @Override
    public String name() {
        return "restored";
    }

    @Override
    public void check(Settings settings) {
        marketData.check(settings);
        reporting.check(settings);
    }

    /** Completes when the services show the moment. */
    @Override
    public Future<?> deploy(Node node, Settings settings) {
        if (restored.exchange() instanceof FollowedArchive followed) {
            measure(node, followed);
        }
        end = () -> node.vertx().executeBlocking(Executors.callable(atEnd));
        return Future.all(marketData.deploy(node, settings), reporting.deploy(node, settings))
                .compose(deployed -> caughtUp(node));
    }

    private static void measure(Node node, FollowedArchive followed) {
        node.telemetry()
                .gauge(
                        "archive.lag.seconds",
                        "Age of the latest command or heartbeat read from the followed archive",
                        () -> node.clock().millis() / 1e3 - followed.time() / 1e6);
        node.telemetry()
                .gauge(
                        "archive.commands",
                        "Number of the last command read from the followed archive",
                        followed::commandNumber);
    }

    private Future<Void> caughtUp(Node node) {
        Promise<Void> done = Promise.promise();
        node.vertx().setPeriodic(CHECK_MILLIS, timer -> {
            Map<String, Health.Status> checks = node.telemetry().health().readiness();
            if (List.of(marketData.name(), ReportingGroup.LIVE).stream()
                    .allMatch(
                            name -> checks.containsKey(name) && checks.get(name).up())) {
                node.vertx().cancelTimer(timer);
                done.complete();
            }
        });
        return done.future();
    }

    @Override
    public Optional<String> announcement() {
        return Optional.of(restored.shown() + System.lineSeparator()
                + "Access token for /v1/reports/live and complete books: " + session.token());
    }

    @Override
    public Future<?> stop() {
        return Future.join(marketData.stop(), reporting.stop()).eventually(() -> end.get());
    }

    private final class RestoredUpstreams implements Upstreams {
        @Override
        public Optional<Origin> origin(Upstream upstream) {
            return switch (upstream) {
                case MARKETDATA -> marketData.origin();
                case REPORTING -> reporting.origin();
                case GATEWAY, HISTORY -> Optional.empty();
            };
        }

        @Override
        public boolean has(Upstream upstream) {
            return upstream == Upstream.MARKETDATA || upstream == Upstream.REPORTING;
        }

        @Override
        public Optional<String> notice() {
            return Optional.of(restored.shown());
        }
    }
}
