package dev.bourse.gateway;

import dev.bourse.admin.GatewayEndpoint;
import dev.bourse.admin.GatewayVerticle;
import dev.bourse.admin.NetworkOptions;
import dev.bourse.admin.Storage;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.users.FirstPassword;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.gateway.GatewayOptions.ExchangeKind;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.market.MarketUpdate;
import dev.bourse.gateway.backoffice.users.SimulatedAccounts;
import dev.bourse.gateway.entry.RemoteQueryModel;
import dev.bourse.gateway.inprocess.InProcessExchange;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.DedicatedVertx;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateway as a group: a server on its own Vert.x, connected to an exchange. */
public final class GatewayGroup implements Group {

    /** The prefix of the line that says whether the market is real or simulated. */
    public static final String MARKET = "The market is ";

    private static final Logger LOG = LoggerFactory.getLogger(GatewayGroup.class);
    private static final int WORKERS = 4;
    private static final int STORED_OUTPUTS = 1_000_000;

    private final ExchangeKind exchangeKind;
    private final Optional<Function<Duration, ExchangeConnection>> ownNode;
    private final Consumer<Throwable> onOtherKind;
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final List<Vertx> eventLoops = new CopyOnWriteArrayList<>();
    private volatile @Nullable Storage storage;
    private volatile Supplier<Future<Void>> closeLink = Future::succeededFuture;
    private volatile @Nullable Deployed deployed;
    private volatile String announcement = "";
    private volatile String market = "";
    private volatile Optional<String> signIn = Optional.empty();

    /** @param api empty for a gateway without ports */
    private record Deployed(DurableGateway durable, GatewayServices services, Optional<DurableGateway.Api> api) {}

    /** Connects to the exchange nodes in the settings. */
    public GatewayGroup() {
        this(ExchangeKind.SEQUENCER, Optional.empty(), refused -> {});
    }

    private GatewayGroup(
            ExchangeKind exchangeKind,
            Optional<Function<Duration, ExchangeConnection>> ownNode,
            Consumer<Throwable> onOtherKind) {
        this.exchangeKind = exchangeKind;
        this.ownNode = ownNode;
        this.onOtherKind = onOtherKind;
    }

    /**
     * @param node connects to the only exchange node, which runs in this process, with the given timeout for commands
     */
    public GatewayGroup(Function<Duration, ExchangeConnection> node) {
        this(ExchangeKind.SEQUENCER, Optional.of(node), refused -> {});
    }

    /** @param onOtherKind receives the failure of {@link #declared}, which can come long after the start */
    static GatewayGroup alone(Consumer<Throwable> onOtherKind) {
        return new GatewayGroup(ExchangeKind.SEQUENCER, Optional.empty(), onOtherKind);
    }

    /** For tests: a gateway with an exchange core of its own, which has no journal. */
    static GatewayGroup withOwnCore() {
        return new GatewayGroup(ExchangeKind.IN_PROCESS, Optional.empty(), refused -> {});
    }

    @Override
    public String name() {
        return Gateway.NAME;
    }

    @Override
    public void checkData(Settings settings) {
        new ModelSnapshots(Gateway.NAME, GatewayOptions.from(settings).model().snapshots()).rejectIfTooOld();
    }

    @Override
    public void check(Settings settings) {
        GatewayOptions.from(settings);
        DatabaseOptions.from(settings, Gateway.NAME);
        RedisAddress.from(settings);
        ExchangeAddress.from(settings);
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        return deployWithApi(node.clock(), node.telemetry(), settings, Optional.of(node))
                .onSuccess(started -> declared().onFailure(onOtherKind::accept));
    }

    /** Starts without a cluster. */
    public Future<?> deploy(Clock clock, Telemetry telemetry, Settings settings) {
        return deployWithApi(clock, telemetry, settings, Optional.empty());
    }

    /**
     * Starts only the {@link #services} of order entry.
     *
     * @param folder replaces that of the settings
     * @param queries a gateway that has the query model
     */
    public Future<?> deployWithoutPorts(
            Clock clock, Telemetry telemetry, Settings settings, Path folder, Origin queries) {
        return options(settings)
                .compose(options -> launch(
                        options.forParts(folder),
                        Optional.of(queries),
                        settings,
                        clock,
                        telemetry,
                        durable -> durable.startWithoutApi()
                                .map(services -> new Deployed(durable, services, Optional.empty()))));
    }

    /** The parts for further protocols, once the gateway is deployed. */
    public GatewayServices services() {
        return deployed().services();
    }

    private Future<?> deployWithApi(Clock clock, Telemetry telemetry, Settings settings, Optional<Node> node) {
        Optional<RedisAddress> redis = RedisAddress.from(settings);
        Function<DurableGateway, Future<Deployed>> start = durable -> durable.start(redis, node)
                .map(api -> new Deployed(durable, api.server().services(), Optional.of(api)));
        return options(settings)
                .compose(options -> launch(options, Optional.empty(), settings, clock, telemetry, start))
                .onSuccess(started ->
                        started.api().ifPresent(api -> announce(gateway().options(), api.updated())));
    }

    private Future<GatewayOptions> options(Settings settings) {
        GatewayOptions options = GatewayOptions.from(settings, exchangeKind);
        if (!options.admin().market().trading()) {
            return Future.failedFuture(new StartFailure(
                    "trading.enabled is false, but the gateway needs an exchange. Start the admin group instead"));
        }
        if (options.admin().market().file().isPresent() && options.definition().isEmpty()) {
            // The file was changed after it had been checked.
            return Future.failedFuture(new StartFailure(String.join("\nbourse: ", settings.faults())));
        }
        return Future.succeededFuture(options);
    }

    /** Opens the stores and the connection to the exchange, and starts a gateway with them on a Vert.x of its own. */
    private Future<Deployed> launch(
            GatewayOptions options,
            Optional<Origin> queries,
            Settings settings,
            Clock clock,
            Telemetry telemetry,
            Function<DurableGateway, Future<Deployed>> start) {
        SequencerLinks links = new SequencerLinks(options, ExchangeAddress.from(settings), ownNode, clock, telemetry);
        closeLink = links::close;
        DatabaseOptions database = DatabaseOptions.from(settings, Gateway.NAME);
        Vertx vertx = startEventLoop(Gateway.NAME);
        return Storage.open(
                        vertx,
                        options.admin().storage(),
                        database,
                        options.admin().market(),
                        clock)
                .onSuccess(opened -> storage = opened)
                .compose(opened -> GatewayVerticle.deploy(vertx, verticle -> {
                    Duration timeout = options.model().limits().timeout();
                    ExchangeAccess access = queries.map(origin -> links.forOrderEntry(
                                    new RemoteQueryModel(verticle.context(), origin, opened.secret(), timeout)))
                            .orElseGet(() -> access(verticle, links, clock));
                    return start.apply(new DurableGateway(verticle, options, opened, access, clock, telemetry));
                }))
                .map(started -> {
                    deployed = started;
                    settings.follow(NetworkOptions::rates, this::changeRates);
                    return started;
                });
    }

    private void changeRates(RateLimiter.Limits limits) {
        services().admission().rates().change(limits);
    }

    private Vertx startEventLoop(String name) {
        Vertx vertx = DedicatedVertx.start(name, WORKERS);
        eventLoops.add(vertx);
        return vertx;
    }

    private ExchangeAccess access(GatewayVerticle verticle, SequencerLinks links, Clock clock) {
        return switch (exchangeKind) {
            case SEQUENCER -> links.forQueries(this::startEventLoop);
            case IN_PROCESS -> {
                LOG.warn("the exchange is running in-process without a journal, so its data will be lost on exit");
                InProcessExchange exchange = new InProcessExchange(clock, STORED_OUTPUTS);
                yield ExchangeAccess.inProcess(verticle, exchange, exchange, exchange::read, clock);
            }
        };
    }

    /**
     * Completes when the exchange has confirmed the kind of market and the stores, and fails with a
     * {@link StartFailure} if they do not fit. Call it once the gateway is deployed.
     */
    public Future<Void> declared() {
        return services().exchange().declared();
    }

    /** The port on which the gateway listens, once it is deployed. */
    public int port() {
        return api().map(api -> api.ports().http()).orElse(0);
    }

    /** The port of the binary gateway, 0 if it does not listen. */
    public int binaryPort() {
        return api().map(api -> api.ports().binary()).orElse(0);
    }

    /** The address for programs on this machine, once the gateway is deployed. */
    public Optional<GatewayEndpoint> endpoint() {
        return api().map(api ->
                GatewayEndpoint.of(gateway().options().admin(), api.ports().http()));
    }

    /** The accounts of simulated traders, once the gateway is deployed. Use them on the context of the parts. */
    public SimulatedAccounts simulatedAccounts() {
        return deployed().api().orElseThrow().server().simulatedAccounts();
    }

    /** The sessions that ended after the one with the given number, for services in this process. */
    public Future<SessionSource.LocalStatement> ended(long after) {
        return deployed == null
                ? Future.failedFuture("the gateway is not deployed")
                : services().call(() -> Future.succeededFuture(gateway().users().ended(after)));
    }

    /** Lists assets and instruments for a program in this process, as a market file does at the start. */
    public Future<MarketUpdate.Result> apply(MarketDefinition definition) {
        GatewayServer server = deployed().api().orElseThrow().server();
        return services().call(() -> deployed().durable().apply(server, definition));
    }

    /**
     * Tells the user whether the market is real, and what the market file or a restore has changed. Empty before the
     * gateway runs.
     */
    public Optional<String> market() {
        String restored = deployed == null ? "" : deployed().durable().restored();
        return Optional.of(restored.isEmpty() ? market : market + System.lineSeparator() + restored)
                .filter(text -> !text.isEmpty());
    }

    /** Tells the first operator how to sign in. Empty once the file of the password is gone. */
    public Optional<String> signIn() {
        return signIn;
    }

    @Override
    public Optional<String> announcement() {
        return announcement.isEmpty() ? Optional.empty() : Optional.of(announcement);
    }

    @Override
    public Future<?> stop() {

        // Reports the progress of the stores to the exchange while their connections are still open.
        Future<Void> prepared = deployed == null || stopping.getAndSet(true)
                ? Future.succeededFuture()
                : services().call(gateway().storeChecks()::stop);
        Future<Void> closed = prepared;
        for (Vertx vertx : List.copyOf(eventLoops).reversed()) {
            closed = closed.transform(told -> GatewayVerticle.close(vertx));
        }
        // The link uses the media driver of the node in this process, so it has to end first.
        return closed.transform(ended -> closeLink.get()).onComplete(ended -> {
            Storage opened = storage;
            if (opened != null) {
                opened.close();
            }
        });
    }

    private Deployed deployed() {
        return Objects.requireNonNull(deployed, "the gateway is not deployed");
    }

    private Gateway gateway() {
        return deployed().durable().gateway();
    }

    private Optional<DurableGateway.Api> api() {
        return Optional.ofNullable(deployed).flatMap(Deployed::api);
    }

    private void announce(GatewayOptions options, Optional<MarketUpdate.Result> updated) {
        String scheme = options.admin().tls().isPresent() ? "https://" : "http://";
        String address = scheme + options.admin().address().withPort(port()) + "/";
        LOG.info("listening for orders at {}", address);
        if (binaryPort() != 0) {
            LOG.info(
                    "listening for binary orders at {}",
                    options.admin().address().withPort(binaryPort()));
        }
        signIn = FirstPassword.hint(options.admin().storage().folder());
        List<String> lines = new ArrayList<>();
        if (options.admin().market().real()) {
            lines.add(MARKET + "real, and nothing is simulated"
                    + updated.map(result -> ". " + result.summary()).orElse(""));
        } else {
            lines.add(MARKET + "simulated, with play money. For a real one, use --market FILE");
        }
        updated.ifPresent(result -> lines.addAll(result.notes()));
        lines.forEach(line -> LOG.info("{}", line));
        market = String.join(System.lineSeparator(), lines);
        announcement = "The exchange accepts orders at " + address + System.lineSeparator() + market
                + signIn.map(line -> System.lineSeparator() + line).orElse("");
    }
}
