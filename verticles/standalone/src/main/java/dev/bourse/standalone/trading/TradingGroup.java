package dev.bourse.standalone.trading;

import dev.bourse.adapter.data.ExchangeFeed;
import dev.bourse.adapter.history.ExchangeTradeSource;
import dev.bourse.admin.AdminGroup;
import dev.bourse.admin.GatewayEndpoint;
import dev.bourse.data.feed.Feed;
import dev.bourse.dialect.DialectGroup;
import dev.bourse.exchange.ExchangeGroup;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.history.HistoryGroup;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.marketdata.MarketDataGroup;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Setting;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.launch.StartStep;
import dev.bourse.reporting.ReportingGroup;
import dev.bourse.standalone.participants.ParticipantsGroup;
import dev.bourse.standalone.services.SimulatedServicesGroup;
import dev.bourse.web.WebGroup;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the exchange and its services in one process. It starts a node and then the other groups one after the other,
 * and stops them in reverse order. All groups share the memory of the node's media driver. A signal service has no
 * node, and runs only admin and history here.
 */
public final class TradingGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(TradingGroup.class);

    private static final Duration NO_COMMANDS = Duration.ofSeconds(5);
    /** The feed's thread notices a stop within some milliseconds, unless it waits because of back-pressure. */
    private static final int FEED_SECONDS = 1;

    private static final List<String> STEPS =
            List.of("Starting the exchange", "Starting the gateway", "Starting market data, reports and history");
    private static final List<String> SERVICE_STEPS = List.of("Starting login and alerts", "Starting history");

    private final ExchangeGroup exchange;
    private final AdminGroup admin = new AdminGroup();
    private final GatewayGroup gateway = new GatewayGroup(this::connect);
    private final MarketDataGroup marketData =
            MarketDataGroup.quiet(settings -> outputs(), new LocalGateway(gateway::ended, this::gatewayOrigin));
    private final Optional<LocalGateway> local =
            Optional.of(new LocalGateway(this::endedSessions, this::gatewayOrigin));
    private final HistoryGroup history = new HistoryGroup(
            Optional.of(new ExchangeTradeSource(settings -> outputs())), local, this::analysedSimulation);
    private final ReportingGroup reporting = new ReportingGroup(settings -> outputs(), local);
    private final Group services = new SimulatedServicesGroup(gateway::endpoint);
    private final ParticipantsGroup participants = new ParticipantsGroup(gateway);
    private final WebGroup page = new WebGroup(new LocalUpstreams());
    private final List<Group> simulators = List.of(services, participants);
    private final List<Group> stages;
    private final List<Group> deployed = new ArrayList<>();
    private final CountDownLatch nodeStart = new CountDownLatch(1);
    private final FeedOutputs feed = new FeedOutputs(ConnectedOutputs.over(this::connectAfterNodeStart));
    private final Promise<Void> started = Promise.promise();
    private final boolean ownNode;
    private volatile Optional<ExchangeAddress> remote = Optional.empty();
    private volatile boolean trading = true;
    /**
     * The number of the current startup step, 0 after startup. The page can ask for it before {@link #deploy} is
     * called.
     */
    private volatile int step = 1;

    private volatile int steps = STEPS.size();
    /** Whether the analysis reads the trades of this exchange. */
    private volatile boolean analysed;

    /** @param onEnd receives the reason if the exchange ends by itself */
    public TradingGroup(Consumer<String> onEnd) {
        this(onEnd, true);
    }

    private TradingGroup(Consumer<String> onEnd, boolean ownNode) {
        this.ownNode = ownNode;
        // If the data belongs to the other kind of market, the gateway reports that as a start failure.
        exchange = new ExchangeGroup(onEnd, otherKind -> {});
        stages = List.of(
                exchange,
                services,
                gateway,
                marketData,
                reporting,
                history,
                participants,
                new FixGroup(gateway),
                DialectGroup.after(gateway));
    }

    /** Runs the same services for the nodes in the settings, which are other processes. */
    public static TradingGroup withRemoteExchange() {
        return new TradingGroup(why -> {}, false);
    }

    @Override
    public String name() {
        return "trading";
    }

    @Override
    public void checkData(Settings settings) {
        stages(market(settings)).forEach(stage -> stage.checkData(settings));
        // Progress is already shown while PostgreSQL and Redis start, before this group is deployed.
        planStartup(market(settings));
    }

    @Override
    public void check(Settings settings) {
        MarketOptions market = market(settings);
        // A signal service accepts the settings of the trading services, so that one settings file can serve both.
        (market.simulated() ? stages : withoutSimulators()).forEach(stage -> stage.check(settings));
        if (market.simulated()) {
            participants.checkFolder(settings);
        } else {
            String reason =
                    market.real() ? "because a real market runs no simulators" : "because trading.enabled is false";
            simulatorKeys().forEach(key -> settings.refuse(key, reason));
        }
        if (ownNode && !market.trading() && RunDefaults.feeds(settings).contains(ExchangeFeed.NAME)) {
            settings.fault("data.feed", "'exchange' is not allowed, because trading.enabled is false");
        }
        if (ownNode && settings.integer("exchange.members", 1, 1, 9) != 1) {
            settings.fault("exchange.members", "must be 1, because this process runs the exchange's only node");
        }
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        planStartup(market(settings));
        analysed = ownNode && RunDefaults.feeds(settings).contains(ExchangeFeed.NAME);
        boolean ownTrades = analysed && RunDefaults.feeds(settings).size() == 1;
        boolean simulated = market(settings).simulated();

        Future<?> done = node.vertx().executeBlocking(() -> {
            DemoRetention.provide(settings, simulated, ownTrades);
            return null;
        });
        remote = ownNode ? Optional.empty() : Optional.of(ExchangeAddress.from(settings));
        List<Group> chosen = stages(market(settings));
        for (Group stage : chosen.stream()
                .filter(each -> ownNode || !each.equals(exchange))
                .toList()) {
            if (simulators.contains(stage) && chosen.indexOf(stage) > chosen.indexOf(gateway)) {
                // No simulator calls the gateway before the exchange has confirmed that its money is play money.
                done = done.compose(before -> gateway.declared());
            }
            done = done.compose(before -> {
                deployed.add(stage);
                step = trading ? 2 + Integer.signum(chosen.indexOf(stage) - chosen.indexOf(gateway)) : deployed.size();
                exchange.node().ifPresent(own -> own.keepOutputsFrom(this::firstNeededOutput));
                if (!stage.equals(exchange)) {
                    nodeStart.countDown();
                }
                return start(stage, node, settings);
            });
        }
        return done.compose(before -> trading ? gateway.declared() : Future.<Void>succeededFuture())
                .onComplete(started)
                .compose(all -> participants.entered())
                .andThen(entered -> step = 0);
    }

    @Override
    public Optional<StartStep> startStep() {
        int number = step;
        if (number == 0) {
            return Optional.empty();
        }
        return Optional.of(
                started.future().succeeded() && steps > STEPS.size()
                        ? participants.step(STEPS.size())
                        : new StartStep((trading ? STEPS : SERVICE_STEPS).get(number - 1), number, steps));
    }

    private void planStartup(MarketOptions market) {
        trading = market.trading();
        steps = (trading ? STEPS : SERVICE_STEPS).size() + (market.simulated() ? ParticipantsGroup.STEPS : 0);
    }

    private long firstNeededOutput() {
        return Math.min(reporting.firstNeededOutput(), history.firstNeededOutput());
    }

    /** By default, an exchange in other processes is real. */
    private MarketOptions market(Settings settings) {
        return ownNode ? RunDefaults.market(settings) : MarketOptions.from(settings);
    }

    private List<Group> stages(MarketOptions market) {
        if (!market.trading()) {
            return List.of(admin, history);
        }
        return market.simulated() ? stages : withoutSimulators();
    }

    private List<Group> withoutSimulators() {
        return stages.stream().filter(stage -> !simulators.contains(stage)).toList();
    }

    /** The settings that only simulators read. */
    private List<String> simulatorKeys() {
        Settings defaults = Settings.of(Map.of());
        withoutSimulators().forEach(stage -> stage.check(defaults));
        List<Setting> ofOthers = defaults.declared();
        simulators.forEach(simulator -> simulator.check(defaults));
        return defaults.declared().stream()
                .map(Setting::key)
                .filter(key -> ofOthers.stream().noneMatch(other -> other.key().equals(key)))
                .toList();
    }

    /** Completes when all groups run, including the history. */
    public Future<Void> started() {
        return started.future();
    }

    @Override
    public Optional<String> announcement() {
        if (!trading) {
            return Optional.of(
                    "This is a signal service, without trading. To add a simulated exchange, use --trading.enabled"
                            + admin.announcement()
                                    .map(hint -> System.lineSeparator() + hint)
                                    .orElse(""));
        }
        // Only the page's address is announced. The ports for programs are in the log.
        String all = Stream.of(gateway.market(), gateway.signIn(), services.announcement(), participants.announcement())
                .flatMap(Optional::stream)
                .collect(Collectors.joining(System.lineSeparator()));
        return all.isEmpty() ? Optional.empty() : Optional.of(all);
    }

    @Override
    public Future<?> stop() {
        Future<?> done = feed.end().timeout(FEED_SECONDS, TimeUnit.SECONDS);
        nodeStart.countDown();
        for (Group stage : deployed.reversed()) {
            done = done.transform(before -> stage.stop().<Void>mapEmpty());
        }
        return done;
    }

    /**
     * Deploys a group on its own thread. A group may create a Vert.x instance, which must not happen on a thread of
     * another one.
     */
    private static Future<Void> start(Group stage, Node node, Settings settings) {
        Promise<Void> done = Promise.promise();
        Thread.ofPlatform()
                .name("start-" + stage.name())
                .start(() -> Future.<Void>future(promise ->
                                stage.deploy(node, settings).<Void>mapEmpty().onComplete(promise))
                        .onComplete(done));
        return done.future();
    }

    /**
     * Connects to the exchange. Blocks.
     *
     * @throws NoSuchElementException if the node is not running
     */
    public ExchangeConnection connect(Duration answerTimeout) {
        Consumer<Throwable> errors = error -> LOG.warn("exchange connection error", error);
        return remote.map(address -> ExchangeConnection.remotePart(address, name(), answerTimeout, errors))
                .orElseGet(() -> exchange.node()
                        .orElseThrow(() -> new NoSuchElementException("its node has not started"))
                        .connect(answerTimeout, errors));
    }

    /** The analysis starts at the same time as the node, so the thread of its feed waits here. */
    private ExchangeConnection connectAfterNodeStart() {
        try {
            nodeStart.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the feed is stopping", interrupted);
        }
        return connect(NO_COMMANDS);
    }

    /** Returns the web page of this process. The API of all groups is available at the same address. */
    public WebGroup page() {
        return page;
    }

    private Future<? extends SessionSource.Statement> endedSessions(long after) {
        return trading ? gateway.ended(after) : admin.local().sessions().after(after);
    }

    private Optional<Origin> gatewayOrigin() {
        return trading
                ? gateway.endpoint().flatMap(GatewayEndpoint::origin)
                : admin.local().origin().get();
    }

    private final class LocalUpstreams implements Upstreams {
        @Override
        public Optional<Origin> origin(Upstream upstream) {
            return switch (upstream) {
                case GATEWAY -> gatewayOrigin();
                case MARKETDATA -> marketData.origin();
                case REPORTING -> reporting.origin();
                case HISTORY -> history.origin();
            };
        }

        @Override
        public boolean has(Upstream upstream) {
            return trading || upstream == Upstream.GATEWAY || upstream == Upstream.HISTORY;
        }

        @Override
        public Optional<SessionSource> sessions() {
            return local.map(LocalGateway::sessions);
        }

        @Override
        public Optional<StartStep> starting() {
            return startStep();
        }

        @Override
        public Optional<String> notice() {
            return participants.failureReason();
        }

        @Override
        public Optional<Simulation> simulation() {
            return analysedSimulation();
        }
    }

    /**
     * Returns the feed with the trades of this process's exchange. It is the default of {@code data.feed}. It is empty
     * for a signal service.
     */
    public Optional<Feed> feed(Settings settings) {
        RunDefaults.persistAnalysis(settings);
        MarketOptions market = market(settings);
        if (!market.trading()) {
            return Optional.empty();
        }
        return Optional.of(market.simulated() ? ExchangeFeed.ofSimulation(feed) : new ExchangeFeed(configured -> feed));
    }

    private Optional<Simulation> analysedSimulation() {
        return analysed ? participants.simulation() : Optional.empty();
    }

    private FollowedOutputs.Source outputs() {
        return ConnectedOutputs.over(() -> connect(NO_COMMANDS));
    }
}
