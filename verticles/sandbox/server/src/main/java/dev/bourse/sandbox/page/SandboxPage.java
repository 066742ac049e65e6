package dev.bourse.sandbox.page;

import dev.bourse.adapter.data.ExchangeFeed;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.gateway.EmbeddedGateway;
import dev.bourse.market.instrument.Company;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.marketdata.EmbeddedMarketData;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.cluster.LocalNode;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.CompanyDirectory;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.DedicatedVertx;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.simulator.Headline;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import dev.bourse.web.news.NewsItem;
import dev.bourse.web.proxy.SandboxRun;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The groups web, classification, state and data for one market, on a node without a cluster. They have a Vert.x of
 * their own, so that a browser does not delay an order. Thread-safe.
 */
public final class SandboxPage {
    private static final String NAME = "analysis";
    private static final int WORKERS = 2;
    private static final Map<String, String> SETTINGS =
            Map.of("market.simulated", "true", "web.port", "0", "web.chart-interval", "250ms", "state.bars", "1s:600");

    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final Vertx vertx = DedicatedVertx.startWithoutFiles(NAME, WORKERS);
    private final Node node;
    private final SandboxMarket market;
    private final BarBackfill bars;
    private final RecentOutputs outputs;
    private final WebGroup web;
    private final List<Group> groups;
    private long headlines;
    private List<Company> companies = List.of();

    /** Nothing runs before {@link #start}. */
    public SandboxPage(SandboxMarket market, EmbeddedGateway gateway, EmbeddedMarketData marketData, Clock clock) {
        node = LocalNode.of(NAME, vertx, new Partitions(1), Universe.EMPTY, telemetry, clock);
        this.market = market;
        bars = new BarBackfill(marketData, market.limits().calendar());
        outputs = new RecentOutputs(market);
        SandboxRun run = new SandboxRun(UUID.randomUUID().toString(), () -> market.now() * 1_000);
        web = new WebGroup(new OwnUpstreams(gateway, marketData.port(), market.simulation(), run));
        // There are no logs to catch up from, so the data group starts last, when the others listen.
        groups = List.of(
                new StateGroup(),
                new ClassificationGroup(),
                web,
                new DataGroup(settings -> Optional.of(ExchangeFeed.ofAllTrades(outputs))));
    }

    /**
     * Returns the port on loopback, once the analysis has read the trades so far.
     *
     * @param ofMarket settings such as the calendar
     */
    public Future<Integer> start(Map<String, String> ofMarket) {
        return Future.future(started -> vertx.runOnContext(own -> deploy(ofMarket)
                .compose(deployed -> market.onNews(this::publish))
                .compose(told -> outputs.read())
                .map(read -> web.port())
                .onComplete(started)));
    }

    private Future<?> deploy(Map<String, String> ofMarket) {
        Map<String, String> all = new HashMap<>(SETTINGS);
        all.putAll(ofMarket);
        Settings settings = Settings.of(all);
        publishCompanies();
        node.instruments().onChange((change, universe) -> publishCompanies());
        Future<?> deployed =
                vertx.eventBus().consumer(BarRequest.ADDRESS, bars::answer).completion();
        for (Group group : groups) {
            deployed = deployed.compose(before -> group.deploy(node, settings));
        }
        return deployed;
    }

    /** The market can list further stocks while it runs. */
    private void publishCompanies() {
        List<Company> listed = market.simulation().companies();
        if (!listed.equals(companies)) {
            companies = listed;
            node.instruments().companies().publish(CompanyDirectory.Source.SIMULATION, listed);
        }
    }

    private void publish(Headline headline) {
        new NewsItem(
                        "simulation",
                        String.valueOf(++headlines),
                        headline.time(),
                        headline.symbols(),
                        headline.text(),
                        Optional.empty(),
                        Optional.empty(),
                        /* simulated= */ true)
                .storeIn(node.news());
    }

    /** Closes the port and ends all threads, also after a start that has failed. */
    public Future<Void> stop() {
        return Future.join(groups.stream().<Future<?>>map(Group::stop).toList())
                .transform(stopped -> silenceBus())
                .transform(silent -> vertx.close())
                .onComplete(closed -> telemetry.close());
    }

    /** The stages end all at once, and Vert.x would warn of each message that is on its way between them. */
    private Future<Void> silenceBus() {
        return Future.future(silent -> vertx.runOnContext(own -> {
            vertx.eventBus().addOutboundInterceptor(dropped -> {});
            vertx.runOnContext(delivered -> silent.complete());
        }));
    }

    private record OwnUpstreams(EmbeddedGateway gateway, int marketDataPort, Simulation invented, SandboxRun run)
            implements Upstreams {
        @Override
        public Optional<Origin> origin(Upstream upstream) {
            return switch (upstream) {
                case GATEWAY -> gateway.endpoint().origin();
                case MARKETDATA ->
                    Origin.of("http://" + new HostPort(gateway.endpoint().host(), marketDataPort));
                case REPORTING, HISTORY -> Optional.empty();
            };
        }

        @Override
        public Optional<SessionSource> sessions() {
            return Optional.of(gateway::ended);
        }

        @Override
        public Optional<Simulation> simulation() {
            return Optional.of(invented);
        }

        @Override
        public Optional<SandboxRun> sandbox() {
            return Optional.of(run);
        }
    }
}
