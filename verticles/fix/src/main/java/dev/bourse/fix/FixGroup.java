package dev.bourse.fix;

import dev.bourse.fix.session.FixAcceptor;
import dev.bourse.fix.session.FixOptions;
import dev.bourse.fix.session.FixService;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.gateway.GatewayParts;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The FIX gateway as a group. It runs on the context of a gateway. */
public final class FixGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(FixGroup.class);

    private final GatewayGroup gateway;
    private final boolean ownGateway;
    private volatile Health.Status liveness = Health.Status.up("running");
    private volatile Supplier<Future<?>> stop = Future::succeededFuture;
    private volatile Optional<HostPort> bound = Optional.empty();

    /** Starts a gateway of its own, which has no other port. */
    public FixGroup() {
        gateway = new GatewayGroup();
        ownGateway = true;
    }

    /** Uses a gateway of this process, which is deployed before this group and stopped after it. */
    public FixGroup(GatewayGroup gateway) {
        this.gateway = gateway;
        ownGateway = false;
    }

    @Override
    public String name() {
        return "fix";
    }

    @Override
    public void check(Settings settings) {
        FixOptions.from(settings);
        if (ownGateway) {
            folder(settings);
            gateway.check(settings);
        }
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        return deploy(node.clock(), node.telemetry(), settings);
    }

    /** Starts without a cluster. */
    public Future<?> deploy(Clock clock, Telemetry telemetry, Settings settings) {
        FixOptions options = FixOptions.from(settings);
        Future<?> ready = ownGateway
                ? gateway.deployWithoutPorts(clock, telemetry, settings, folder(settings))
                : Future.succeededFuture();
        return ready.compose(deployed -> onGateway(() -> {
                    GatewayParts parts = gateway.parts();
                    FixService market = new MarketService(parts, clock, telemetry);
                    FixAcceptor acceptor = new FixAcceptor(parts, options, List.of(market), clock, telemetry);
                    stop = () -> onGateway(acceptor::stop);
                    Future<?> checked = acceptor.checkStore();
                    telemetry.health().live("fix", () -> liveness);
                    if (ownGateway) {
                        checked.onFailure(unfit -> liveness = Health.Status.down(String.valueOf(unfit.getMessage())));
                    }
                    // A process of its own starts without the exchange, and ends later if the stores do not fit.
                    return ownGateway ? acceptor.listen() : checked.compose(fit -> acceptor.listen());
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
        return stop.get().transform(stopped -> ownGateway ? gateway.stop().mapEmpty() : Future.succeededFuture());
    }

    private static Path folder(Settings settings) {
        return settings.path("fix.folder", Path.of(".bourse", "fix"));
    }

    private <T> Future<T> onGateway(Supplier<Future<T>> work) {
        return Future.future(done -> gateway.parts()
                .context()
                .runOnContext(called ->
                        Future.succeededFuture().compose(begun -> work.get()).onComplete(done)));
    }
}
