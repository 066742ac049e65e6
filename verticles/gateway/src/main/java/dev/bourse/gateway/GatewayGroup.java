package dev.bourse.gateway;

import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.market.MarketUpdate;
import dev.bourse.gateway.backoffice.users.FirstPassword;
import dev.bourse.gateway.backoffice.users.SimulatedAccounts;
import dev.bourse.gateway.inprocess.InProcessExchange;
import dev.bourse.gateway.link.CommandLatency;
import dev.bourse.gateway.link.SequencerLink;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.DedicatedVertx;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateway as a group: a server on its own Vert.x, connected to an exchange. */
public final class GatewayGroup implements Group {
    /** Begins the line that names the file of the first operator's password. */
    public static final String SIGN_IN =
            "For the console, choose the layout Operate and sign in as operator with the password in ";

    /** Begins the line that says whether the market is real or simulated. */
    public static final String MARKET = "The market is ";

    private static final Logger LOG = LoggerFactory.getLogger(GatewayGroup.class);
    static final String NAME = "gateway";
    private static final int WORKERS = 4;
    private static final int STORED_OUTPUTS = 1_000_000;

    private final Optional<Function<Duration, ExchangeConnection>> ownNode;
    private final Consumer<Throwable> onOtherKind;
    private final AtomicBoolean stopping = new AtomicBoolean();
    private volatile @Nullable Vertx ownVertx;
    private volatile @Nullable Storage storage;
    private volatile Supplier<Future<Void>> closeLink = Future::succeededFuture;
    private volatile @Nullable GatewayServer server;
    private volatile @Nullable GatewayEndpoint endpoint;
    private volatile int port;
    private volatile String announcement = "";
    private volatile String market = "";
    private volatile Optional<String> signIn = Optional.empty();

    /** Connects to the exchange nodes in the settings. */
    public GatewayGroup() {
        this(Optional.empty(), refused -> {});
    }

    private GatewayGroup(Optional<Function<Duration, ExchangeConnection>> ownNode, Consumer<Throwable> onOtherKind) {
        this.ownNode = ownNode;
        this.onOtherKind = onOtherKind;
    }

    /**
     * @param node connects to the only exchange node, which runs in this process, with the given timeout for commands
     */
    public GatewayGroup(Function<Duration, ExchangeConnection> node) {
        this(Optional.of(node), refused -> {});
    }

    /** @param onOtherKind receives the failure of {@link #declared}, which can come long after the start */
    static GatewayGroup alone(Consumer<Throwable> onOtherKind) {
        return new GatewayGroup(Optional.empty(), onOtherKind);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void check(Settings settings) {
        GatewayOptions.from(settings);
        ExchangeAddress.from(settings);
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        return deploy(node.clock(), node.telemetry(), settings, Optional.of(node), Optional.empty())
                .onSuccess(deployed -> declared().onFailure(onOtherKind::accept));
    }

    /** Starts without a cluster. */
    public Future<?> deploy(Clock clock, Telemetry telemetry, Settings settings) {
        return deploy(clock, telemetry, settings, Optional.empty(), Optional.empty());
    }

    /** Starts only the {@link #parts}, with another folder than that of the settings. */
    public Future<?> deployWithoutPorts(Clock clock, Telemetry telemetry, Settings settings, Path folder) {
        return deploy(clock, telemetry, settings, Optional.empty(), Optional.of(folder));
    }

    /** The parts for further protocols, once the gateway is deployed. */
    public GatewayParts parts() {
        return Objects.requireNonNull(server, "the gateway is not deployed").parts();
    }

    private Future<?> deploy(
            Clock clock, Telemetry telemetry, Settings settings, Optional<Node> node, Optional<Path> partsFolder) {
        GatewayOptions configured = GatewayOptions.from(settings);
        if (configured.market().file().isPresent() && configured.definition().isEmpty()) {
            // The file was changed after it had been checked.
            return Future.failedFuture(new StartFailure(String.join("\nbourse: ", settings.faults())));
        }
        GatewayOptions options = partsFolder.map(configured::forParts).orElse(configured);

        ExchangeAddress address = ExchangeAddress.from(settings);

        Vertx vertx = DedicatedVertx.start("gateway", WORKERS);
        ownVertx = vertx;
        SecureRandom random = new SecureRandom();
        return Storage.open(vertx, options.storage(), options.market(), random, clock)
                .onSuccess(opened -> storage = opened)
                .map(opened -> new GatewayServer(
                        options, opened, access(options, address, clock, telemetry), clock, telemetry, random, node))
                .compose(created -> vertx.deployVerticle(created).onSuccess(deployed -> {
                    port = created.port();
                    server = created;
                    settings.follow(NetworkOptions::rates, created::changeRates);
                    if (options.servesApi()) {
                        endpoint = GatewayEndpoint.of(options, port);
                        announce(options, created.updated());
                    }
                }));
    }

    private GatewayServer.ExchangeAccess access(
            GatewayOptions options, ExchangeAddress address, Clock clock, Telemetry telemetry) {
        Duration timeout = options.model().limits().timeout();
        FollowedOutputs.Source readers = ConnectedOutputs.over(() -> ownNode.map(node -> node.apply(timeout))
                .orElseGet(() -> ExchangeConnection.remotePart(address, NAME, timeout, GatewayGroup::warn)));
        return switch (options.exchange()) {
            case SEQUENCER -> {
                ModelSnapshots snapshots = snapshots(options.model().snapshots(), telemetry);
                SequencerLink link = link(options, address, snapshots, clock, telemetry);
                yield new GatewayServer.ExchangeAccess(link, link, snapshots, readers, clock);
            }
            case IN_PROCESS -> {
                LOG.warn("the exchange runs inside this process without a journal, its data is lost at the end");
                InProcessExchange exchange = new InProcessExchange(clock, STORED_OUTPUTS);
                yield new GatewayServer.ExchangeAccess(
                        exchange, exchange, snapshots(SnapshotOptions.none(), telemetry), exchange::read, clock);
            }
        };
    }

    /**
     * Completes when the exchange has confirmed the kind of market and the stores, and fails with a
     * {@link StartFailure} if they do not fit. Call it once the gateway is deployed.
     */
    public Future<Void> declared() {
        return parts().exchange().declared();
    }

    /** The port on which the gateway listens, once it is deployed. */
    public int port() {
        return port;
    }

    /** The port of the binary gateway, 0 if it does not listen. */
    public int binaryPort() {
        GatewayServer deployed = server;
        return deployed == null ? 0 : deployed.binaryPort();
    }

    /** The address for programs on this machine, once the gateway is deployed. */
    public Optional<GatewayEndpoint> endpoint() {
        return Optional.ofNullable(endpoint);
    }

    /** The accounts of simulated traders, once the gateway is deployed. Use them on the context of the parts. */
    public SimulatedAccounts simulatedAccounts() {
        return Objects.requireNonNull(server, "the gateway is not deployed").simulatedAccounts();
    }

    /** The sessions that ended after the one with the given number, for services in this process. */
    public Future<SessionSource.SignedStatement> ended(long after) {
        GatewayServer deployed = server;
        return deployed == null ? Future.failedFuture("the gateway is not deployed") : deployed.ended(after);
    }

    /** Lists assets and instruments for a program in this process, as a market file does at the start. */
    public Future<MarketUpdate.Result> apply(MarketDefinition definition) {
        return Objects.requireNonNull(server, "the gateway is not deployed").apply(definition);
    }

    /**
     * Tells the user whether the market is real, and what its file or a restore has changed. Empty before the gateway
     * runs.
     */
    public Optional<String> market() {
        GatewayServer deployed = server;
        String restored = deployed == null ? "" : deployed.restored();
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
        Vertx vertx = ownVertx;
        GatewayServer deployed = server;
        Future<Void> prepared =
                deployed == null || stopping.getAndSet(true) ? Future.succeededFuture() : deployed.prepareStop();
        Future<Void> closed = vertx == null ? Future.succeededFuture() : prepared.transform(told -> vertx.close());
        // The link uses the media driver of the node in this process, so it has to end first.
        return closed.transform(ended -> closeLink.get()).onComplete(ended -> {
            Storage opened = storage;
            if (opened != null) {
                opened.close();
            }
        });
    }

    private static ModelSnapshots snapshots(SnapshotOptions options, Telemetry telemetry) {
        ModelSnapshots snapshots = new ModelSnapshots(NAME, options);
        snapshots.measure(telemetry);
        return snapshots;
    }

    private SequencerLink link(
            GatewayOptions options,
            ExchangeAddress address,
            ModelSnapshots snapshots,
            Clock clock,
            Telemetry telemetry) {
        // The folder is locked, so no other process connects with the same name.
        String name = "gateway-"
                + Integer.toHexString(options.storage()
                        .folder()
                        .toAbsolutePath()
                        .normalize()
                        .toString()
                        .hashCode());
        Duration timeout = options.model().limits().timeout();
        SequencerLink link = new SequencerLink(
                () -> ownNode.map(node -> node.apply(timeout))
                        .orElseGet(() -> ExchangeConnection.remote(
                                address, ProcessRole.GATEWAY, name, timeout, GatewayGroup::warn)),
                snapshots,
                clock,
                new CommandLatency(clock, telemetry));
        telemetry.gauge(
                "gateway.exchange.connected",
                "1 if the exchange has a leader that accepts commands",
                () -> link.isConnected() ? 1 : 0);
        telemetry.gauge(
                "gateway.exchange.connections",
                "connections to the exchange opened since the start",
                link::connections);
        telemetry.gauge(
                "gateway.exchange.reader.changes", "attempts to read the outputs from another node", link::changes);
        telemetry.gauge(
                "gateway.outputs.missed", "outputs that were deleted before the gateway had read them", link::missed);
        telemetry.gauge(
                "gateway.model.seeded",
                "times that the model was initialized from the state of the exchange",
                link::seeds);
        closeLink = () -> {
            link.close();
            return link.ended();
        };
        return link;
    }

    private static void warn(Throwable error) {
        LOG.warn("error on the connection to the exchange", error);
    }

    private void announce(GatewayOptions options, Optional<MarketUpdate.Result> updated) {
        String scheme = options.tls().isPresent() ? "https://" : "http://";
        String address = scheme + options.address().withPort(port) + "/";
        LOG.info("listening for orders at {}", address);
        if (binaryPort() != 0) {
            LOG.info("listening for binary orders at {}", options.address().withPort(binaryPort()));
        }
        Path password = options.storage().folder().resolve(FirstPassword.FILE);
        signIn = Optional.of(password.toAbsolutePath()).filter(Files::exists).map(file -> SIGN_IN + file);
        List<String> lines = new ArrayList<>();
        lines.add(MARKET
                + (options.market().simulated()
                        ? "simulated, with play money. For a real one, use --market FILE"
                        : "real, and nothing is simulated"
                                + updated.map(result -> ". " + result.summary()).orElse("")));
        updated.ifPresent(result -> lines.addAll(result.notes()));
        lines.forEach(line -> LOG.info("{}", line));
        market = String.join(System.lineSeparator(), lines);
        announcement = "The exchange accepts orders at " + address + System.lineSeparator() + market
                + signIn.map(line -> System.lineSeparator() + line).orElse("");
    }
}
