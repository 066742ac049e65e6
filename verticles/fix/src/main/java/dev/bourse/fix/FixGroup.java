package dev.bourse.fix;

import dev.bourse.fix.session.FixAcceptor;
import dev.bourse.fix.session.FixOptions;
import dev.bourse.fix.session.FixService;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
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

/** The FIX gateway as a group. It runs on the context of a gateway. */
public final class FixGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(FixGroup.class);

    private final Supplier<GatewayServices> gateway;
    private final Optional<GatewayGroup> own;
    private volatile Health.Status liveness = Health.Status.up("running");
    private volatile Supplier<Future<?>> stop = Future::succeededFuture;
    private volatile Optional<HostPort> bound = Optional.empty();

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
    public void checkData(Settings settings) {
        own.ifPresent(group -> group.checkData(settings, folder(settings)));
    }

    @Override
    public void check(Settings settings) {
        FixOptions.from(settings);
        if (own.isPresent()) {
            folder(settings);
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
                ? own.get().deployWithoutPorts(clock, telemetry, settings, folder(settings))
                : Future.succeededFuture();
        return ready.compose(deployed -> onGateway(() -> {
                    GatewayServices gatewayServices = gateway.get();
                    FixService market = new MarketService(gatewayServices, telemetry);
                    FixAcceptor acceptor = new FixAcceptor(gatewayServices, options, List.of(market), clock, telemetry);
                    Runnable unregister = FixSurvey.register(
                            process.orElse(gatewayServices.context().owner()),
                            query -> onGateway(() -> Future.succeededFuture(acceptor.answer(query))));
                    stop = () -> {
                        unregister.run();
                        return onGateway(acceptor::stop);
                    };
                    Future<?> checked = gatewayServices.exchange().declared();
                    telemetry.health().live("fix", () -> liveness);
                    if (own.isPresent()) {
                        checked.onFailure(unfit -> liveness = Health.Status.down(String.valueOf(unfit.getMessage())));
                    }
                    // A separate FIX process listens without waiting for the exchange, and ends later if it has another
                    // kind of market.
                    return own.isPresent() ? acceptor.listen() : checked.compose(fit -> acceptor.listen());
                }))
                .onSuccess(port -> {
                    bound = Optional.of(options.address().withPort(port));
                    LOG.info("listening for FIX at {}", bound.get());
                });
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

    private <T> Future<T> onGateway(Supplier<Future<T>> work) {
        return gateway.get().call(work);
    }
}
