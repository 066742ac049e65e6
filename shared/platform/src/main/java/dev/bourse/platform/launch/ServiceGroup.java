package dev.bourse.platform.launch;

import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessGuard;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionFollower;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A group that serves a part of the REST API to the gateway's users. It has a Vert.x of its own, follows the ended
 * sessions, and closes its parts in the reverse order of their start.
 */
public abstract class ServiceGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceGroup.class);
    private static final int WORKERS = 3;

    private final String name;
    private final Optional<LocalGateway> localGateway;
    private final Deque<Supplier<Future<?>>> stops = new ConcurrentLinkedDeque<>();
    private volatile @Nullable HttpOptions http;
    private volatile @Nullable AccessPolicy access;
    private volatile Optional<HostPort> bound = Optional.empty();

    /** @param localGateway the gateway in this process, empty to use the gateway in the settings */
    protected ServiceGroup(String name, Optional<LocalGateway> localGateway) {
        this.name = name;
        this.localGateway = localGateway;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final Future<?> deploy(Node node, Settings settings) {
        Vertx vertx = DedicatedVertx.start(name, WORKERS);
        onStop(vertx::close);
        http = HttpOptions.from(settings);
        access = AccessPolicy.from(settings);
        return start(node, settings, vertx);
    }

    /** Starts the group's parts, and calls {@link #listen} with the group's own Vert.x. */
    protected abstract Future<?> start(Node node, Settings settings, Vertx vertx);

    /**
     * Starts the server.
     *
     * @param routes creates the routes on the server's event loop, with a reader of access tokens for that thread
     */
    protected final Future<?> listen(
            Vertx vertx,
            Clock clock,
            HostPort address,
            SessionSource.Options gateway,
            Function<SessionReader, Future<Router>> routes) {
        SessionSource source = localGateway.map(LocalGateway::sessions).orElseGet(() -> gateway.source(vertx));
        Supplier<Optional<Origin>> origin =
                localGateway.map(LocalGateway::origin).orElse(gateway::gateway);
        SessionReader sessions = new SessionReader(gateway.key(), clock::ageMillis);
        return vertx.deployVerticle(context -> SessionFollower.start(vertx, source, sessions, clock)
                .compose(asked -> routes.apply(sessions))
                .map(router ->
                        guarded(router, new AccessGuard(vertx, origin, () -> Future.succeededFuture(sessions), clock)))
                .compose(router -> new HttpListener(
                                vertx, name, HttpListener.bounded(address), Objects.requireNonNull(http))
                        .start(router))
                .onSuccess(server -> {
                    bound = Optional.of(address.withPort(server.actualPort()));
                    LOG.info("{}: listening on {}", name, bound.get());
                }));
    }

    private Router guarded(Router router, AccessGuard guard) {
        router.route().order(-1).handler(Objects.requireNonNull(access)).handler(guard::ifPrivate);
        return router;
    }

    /** Adds a step of {@link #stop}, which runs before those that were added earlier. */
    protected final void onStop(Supplier<Future<?>> step) {
        stops.push(step);
    }

    /** Closes a part in {@link #stop}. This may block, so a worker of the cluster's Vert.x does it. */
    protected final void closeOnStop(Node node, AutoCloseable part) {
        onStop(() -> node.vertx().executeBlocking(() -> {
            part.close();
            return true;
        }));
    }

    /** The port of the server, 0 before the deployment. */
    public final int port() {
        return bound.map(HostPort::port).orElse(0);
    }

    /** The address for clients on this machine, empty before the deployment. */
    public final Optional<Origin> origin() {
        return bound.flatMap(address -> Origin.of("http://" + address.local()));
    }

    /** Runs all steps, even if one fails. The result has no context, because the group's Vert.x ends here. */
    @Override
    public final Future<?> stop() {
        Supplier<Future<?>> step = stops.poll();
        return step == null
                ? Future.succeededFuture()
                : Future.<Void>future(done -> step.get().<Void>mapEmpty().onComplete(done))
                        .eventually(() -> stop().mapEmpty());
    }
}
