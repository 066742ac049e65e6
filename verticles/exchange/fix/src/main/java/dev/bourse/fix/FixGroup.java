package dev.bourse.fix;

import dev.bourse.admin.call.Contexts;
import dev.bourse.fix.session.FixAcceptor;
import dev.bourse.fix.session.FixOptions;
import dev.bourse.fix.session.FixService;
import dev.bourse.gateway.EntryGateway;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.management.FixSurvey;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The FIX gateway as a group. It runs on the {@link EntryGateway} of a gateway. As a separate process, it has no query
 * model, and can accept binary sessions too.
 */
public final class FixGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(FixGroup.class);
    private static final String BINARY_PORT = "fix.binary-port";
    private static final int NO_PORT = -1;

    private final Supplier<GatewayServices> gateway;
    private final Optional<GatewayGroup> own;
    private volatile Health.Status liveness = Health.Status.up("running");
    private volatile Supplier<Future<?>> stop = Future::succeededFuture;
    private volatile Optional<HostPort> bound = Optional.empty();
    private volatile int binaryPort;

    /** Starts a gateway of its own, which has no other port. */
    public FixGroup() {
        GatewayGroup started = new GatewayGroup();
        gateway = started::services;
        own = Optional.of(started);
    }

    /** Uses a gateway of this process, which is deployed before this group and stopped after it. */
    public FixGroup(GatewayGroup gateway) {
        this.gateway = gateway::services;
        own = Optional.empty();
    }

    /** Uses a gateway that runs already, and is stopped after this group. */
    public FixGroup(GatewayServices gatewayServices) {
        gateway = () -> gatewayServices;
        own = Optional.empty();
    }

    @Override
    public String name() {
        return "fix";
    }

    @Override
    public void check(Settings settings) {
        FixOptions.from(settings);
        if (own.isPresent()) {
            folder(settings);
            queryGateway(settings);
            binaryPortOf(settings);
            own.get().check(settings);
        }
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        return deploy(node.clock(), node.telemetry(), settings, Optional.of(node.vertx()));
    }

    /** Starts without a cluster. */
    public Future<?> deploy(Clock clock, Telemetry telemetry, Settings settings) {
        return deploy(clock, telemetry, settings, Optional.empty());
    }

    /** @param process where the console's queries arrive. Without it, they arrive at the gateway's Vert.x */
    private Future<?> deploy(Clock clock, Telemetry telemetry, Settings settings, Optional<Vertx> process) {
        FixOptions options = FixOptions.from(settings);
        Future<?> ready = own.isPresent()
                ? own.get()
                        .deployWithoutPorts(
                                clock,
                                telemetry,
                                settings,
                                folder(settings),
                                queryGateway(settings).orElseThrow())
                : Future.succeededFuture();
        return ready.compose(_ -> gateway.get().call(gateway.get().orderEntry()))
                .compose(entry -> Contexts.call(entry.context(), () -> {
                    FixService market = new MarketService(gateway.get(), entry, telemetry);
                    FixAcceptor acceptor = new FixAcceptor(entry, options, List.of(market), clock, telemetry);
                    register(
                            acceptor,
                            entry,
                            process.orElse(gateway.get().context().owner()));
                    telemetry.health().live("fix", () -> liveness);
                    return prepare(entry, options.address(), settings).compose(_ -> acceptor.listen());
                }))
                .onSuccess(port -> {
                    bound = Optional.of(options.address().withPort(port));
                    LOG.info("listening for FIX at {}", bound.get());
                });
    }

    private void register(FixAcceptor acceptor, EntryGateway entry, Vertx console) {
        Runnable unregister = FixSurvey.register(
                console, query -> Contexts.call(entry.context(), () -> Future.succeededFuture(acceptor.answer(query))));
        stop = () -> {
            unregister.run();
            return Contexts.call(entry.context(), acceptor::stop);
        };
    }

    /** A separate process listens without waiting for the exchange, and exits later if the kind of market differs. */
    private Future<?> prepare(EntryGateway entry, HostPort address, Settings settings) {
        Future<?> checked = entry.exchange().declared();
        if (own.isEmpty()) {
            return checked.compose(_ -> entry.exchange().caughtUp().otherwiseEmpty());
        }
        checked.onFailure(unfit -> liveness = Health.Status.down(String.valueOf(unfit.getMessage())));
        int wanted = binaryPortOf(settings);
        return wanted == NO_PORT
                ? Future.succeededFuture()
                : entry.listenForBinary(BINARY_PORT, address.withPort(wanted)).onSuccess(port -> {
                    binaryPort = port;
                    LOG.info("listening for binary orders at {}", address.withPort(port));
                });
    }

    /** The port for binary sessions, 0 if there is none. */
    public int binaryPort() {
        return binaryPort;
    }

    /** The port, 0 before the deployment. */
    public int port() {
        return bound.map(HostPort::port).orElse(0);
    }

    @Override
    public Optional<String> announcement() {
        return bound.map(address -> "The exchange accepts FIX at " + address);
    }

    @Override
    public Future<?> stop() {
        return stop.get()
                .transform(stopped -> own.isPresent() ? own.get().stop().mapEmpty() : Future.succeededFuture());
    }

    private static Path folder(Settings settings) {
        return settings.path("fix.folder", Path.of(".bourse", "fix"));
    }

    private static Optional<Origin> queryGateway(Settings settings) {
        Optional<Origin> gateway = SessionSource.Options.gatewayOf(settings);
        if (gateway.isEmpty()) {
            settings.fault("sessions.gateway", "must be the address of a gateway, from which FIX loads its members");
        }
        return gateway;
    }

    private static int binaryPortOf(Settings settings) {
        return settings.integer(BINARY_PORT, NO_PORT, NO_PORT, 65_535);
    }
}
