package dev.bourse.web;

import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.DedicatedVertx;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.web.market.ConflatingBuffer;
import dev.bourse.web.news.NewsService;
import dev.bourse.web.observe.MarketObserver;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.proxy.Upstreams;
import dev.bourse.web.storage.StorageVerticle;
import dev.bourse.web.stream.RetainedSignals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The web group: an observer on the node's clustered Vert.x, and a server for browsers on a local Vert.x. */
public final class WebGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(WebGroup.class);

    private final Upstreams localUpstreams;
    private final WebOptions.Timeouts timeouts;
    private volatile @Nullable Vertx local;
    private volatile Supplier<Future<?>> stopStorage = Future::succeededFuture;
    private volatile int port;
    private volatile String address = "";

    /** Creates a group that forwards API calls to the groups in the settings. */
    public WebGroup() {
        this(Upstreams.NONE);
    }

    /** @param localUpstreams groups of this process, used if the settings name no others */
    public WebGroup(Upstreams localUpstreams) {
        this(localUpstreams, WebOptions.Timeouts.DEFAULT);
    }

    /** For tests that need other timeouts. */
    WebGroup(Upstreams localUpstreams, WebOptions.Timeouts timeouts) {
        this.localUpstreams = localUpstreams;
        this.timeouts = timeouts;
    }

    @Override
    public String name() {
        return "web";
    }

    @Override
    public void check(Settings settings) {
        WebOptions.from(settings, timeouts, localUpstreams.has(Upstream.GATEWAY));
        NewsService.Options.from(settings);

        DatabaseOptions.ifSet(settings, name());
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        WebOptions options = WebOptions.from(settings, timeouts, localUpstreams.has(Upstream.GATEWAY));
        Vertx vertx = DedicatedVertx.startWithoutFiles("web", 4);
        local = vertx;
        ConflatingBuffer updates = new ConflatingBuffer();
        MarketObserver observer = new MarketObserver(
                node.partitions(),
                updates,
                retainedSignals(node),
                node.clock(),
                node.telemetry().flow(),
                node.logs().signals(),
                node.name());
        NewsService news = new NewsService(node, NewsService.Options.from(settings));
        WebServer server = new WebServer(node, options, localUpstreams, updates, news, observer);
        node.telemetry().health().ready("web", observer::readiness);
        if (options.access().isExchange()) {
            node.telemetry().health().live("access", () -> requireNoAdmin(node));
        }
        return store(node, settings)
                .compose(loaded -> vertx.deployVerticle(server))
                .compose(deployed -> node.vertx().deployVerticle(observer))
                .onSuccess(deployed -> {
                    port = server.port();
                    address = (options.tls().isPresent() ? "https://" : "http://")
                            + options.address().withPort(port) + "/";
                    LOG.info(
                            "serving the web UI at {} with {} access",
                            address,
                            options.access().mode());
                });
    }

    /** A forgotten setting must not publish a signal service as if it were an exchange. */
    private static Health.Status requireNoAdmin(Node node) {
        boolean hasAdmin = node
                .member()
                .filter(member -> member.getLifecycleService().isRunning())
                .stream()
                .flatMap(member -> member.getCluster().getMembers().stream())
                .anyMatch(member -> "admin".equals(member.getAttribute(ClusterNames.GROUPS)));
        return hasAdmin
                ? Health.Status.down("trading.enabled must be false, because this cluster runs the admin group")
                : Health.Status.up("an exchange");
    }

    /** Retains as much as the logs do, within an eighth of the heap. */
    private static RetainedSignals retainedSignals(Node node) {
        int partitions = node.partitions().count();
        long bytesPerPartition = Math.min(
                node.logs().signals().maxBytes() / Overflow.RESERVE,
                Runtime.getRuntime().maxMemory() / 8 / partitions);
        return new RetainedSignals(
                partitions, partitions * bytesPerPartition, node.clock().nanos(), node.maps()::losses);
    }

    private Future<?> store(Node node, Settings settings) {
        Optional<DatabaseOptions> database = DatabaseOptions.ifSet(settings, name());
        if (database.isEmpty()) {
            LOG.info("chat and news will not be backed up, because web.database-url is not set");
            return Future.succeededFuture();
        }
        return node.vertx()
                .deployVerticle(new StorageVerticle(node, database.get()))
                .onSuccess(id -> stopStorage = () -> undeploy(node.vertx(), id));
    }

    private static Future<Void> undeploy(Vertx vertx, String id) {
        return vertx.deploymentIDs().contains(id) ? vertx.undeploy(id) : Future.succeededFuture();
    }

    /** The port of the server, valid after deployment. */
    public int port() {
        return port;
    }

    @Override
    public Optional<String> announcement() {
        return address.isEmpty() ? Optional.empty() : Optional.of("Bourse is at " + address);
    }

    /** Also stops the storage, because the node's shutdown would close the database pool before the last write. */
    @Override
    public Future<?> stop() {
        Vertx vertx = local;
        return vertx == null
                ? Future.succeededFuture()
                : vertx.close().transform(closed -> stopStorage.get().mapEmpty());
    }
}
