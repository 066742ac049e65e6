package dev.bourse.data.feed;

import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.Tokens;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Accepts ticks as NDJSON at {@code POST /v1/ticks}, see {@code docs/reference/protocol/http-feed.md}. */
public final class HttpFeed extends LiveFeed {
    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 9402);

    private final PendingRequests pendingRequests = new PendingRequests();
    private HostPort address = ADDRESS;
    private Tokens tokens = Tokens.parse("");
    private HttpOptions http = HttpOptions.from(Settings.of(Map.of()));
    private int maxBytes;
    private int maxConnections;
    private long requestMillis;
    private long roomMillis;
    private @Nullable HttpServer server;
    private long timer = -1;

    @Override
    public String name() {
        return "http";
    }

    @Override
    public void configure(Settings settings) {
        address = settings.address("data.http.address", ADDRESS);
        tokens = NetworkFeeds.tokens(settings, "data.http.tokens", "data.http.address", address);
        http = HttpOptions.from(settings);
        maxBytes = settings.integer("data.http.most-bytes", 1 << 20, 1 << 10, 1 << 26);
        maxConnections = settings.integer("data.http.connections", 64, 1, 10_000);
        requestMillis = settings.duration(
                        "data.http.request-timeout",
                        Duration.ofSeconds(15),
                        Duration.ofMillis(50),
                        Duration.ofMinutes(10))
                .toMillis();
        roomMillis = settings.duration(
                        "data.http.room-timeout", Duration.ofSeconds(2), Duration.ofMillis(1), Duration.ofMinutes(10))
                .toMillis();
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        VendorRecordHandler records = open(feedContext);
        // The setting of the request timeout ends idle connections.
        HttpServerOptions options = HttpListener.bounded(address).setIdleTimeout(0);
        Vertx vertx = feedContext.node().vertx();
        Clock clock = feedContext.node().clock();
        ConnectionGuard guard = new ConnectionGuard(
                ConnectionGuard.Limits.of(
                        http.proxies(), maxConnections, maxConnections, Duration.ofMillis(requestMillis)),
                clock,
                reason -> {});
        Router router = Router.router(vertx);
        router.route()
                .handler(request -> new HttpTickRequest(this, request, records, tokens, maxBytes, roomMillis).begin());
        return new HttpListener(vertx, "data.http", options, http)
                .addressSetting("data.http.address")
                .clock(clock)
                .guard(guard)
                .start(router)
                .onSuccess(listening -> {
                    server = listening;
                    timer = vertx.setPeriodic(Math.max(10, requestMillis / 4), check -> guard.closeSlow());
                })
                .mapEmpty();
    }

    /** The port that is listened on, which the system may have chosen. */
    public int port() {
        HttpServer listening = server;
        return listening == null ? 0 : listening.actualPort();
    }

    @Override
    public Future<Void> stop() {
        closed();
        HttpServer listening = server;
        if (listening == null) {
            return Future.succeededFuture();
        }
        context().node().vertx().cancelTimer(timer);
        return listening.close();
    }

    @Override
    void acknowledge(Vendor vendor) {
        pendingRequests.check();
    }

    @Override
    void requestAgain(Vendor vendor) {
        pendingRequests.check();
    }

    /** Completes when the ticks of a request are in the log, see {@link PendingRequests#await}. */
    Future<Boolean> awaitLogged(PendingRequests.Awaited awaited) {
        return pendingRequests.await(context().node().vertx(), awaited, requestMillis);
    }
}
