package dev.bourse.data.feed;

import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AllowedHosts;
import dev.bourse.platform.http.Certificate;
import dev.bourse.platform.http.CertificateFiles;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Accepts ticks as NDJSON at {@code POST /v1/ticks}, see {@code docs/reference/protocol/http-feed.md}. */
public final class HttpFeed extends LiveFeed {
    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 9402);

    private final PendingRequests pendingRequests = new PendingRequests();
    private final Limits limits;
    private HostPort address = ADDRESS;
    private Optional<CertificateFiles> tls = Optional.empty();
    private Optional<Certificate> certificate = Optional.empty();
    private Tokens tokens = Tokens.parse("");
    private HttpOptions http = HttpOptions.from(Settings.of(Map.of()));
    private @Nullable HttpServer server;
    private long timer = -1;

    /**
     * The limits for vendors.
     *
     * @param connections connections at a time
     * @param bodyBytes size of a body
     * @param requestTimeout time for a request to arrive, and for its ticks to reach the log
     * @param roomTimeout time that a request waits if a partition has no room
     */
    public record Limits(int connections, int bodyBytes, Duration requestTimeout, Duration roomTimeout) {
        /** The limits of a running system. */
        public static final Limits DEFAULT = new Limits(64, 1 << 20, Duration.ofSeconds(15), Duration.ofSeconds(2));
    }

    /** Creates a feed with the usual limits. */
    public HttpFeed() {
        this(Limits.DEFAULT);
    }

    /** Creates a feed with other limits. */
    public HttpFeed(Limits limits) {
        this.limits = limits;
    }

    @Override
    public String name() {
        return "http";
    }

    @Override
    public void configure(Settings settings) {
        super.configure(settings);
        address = settings.address("data.http.address", ADDRESS);
        tls = CertificateFiles.from(settings, "data");
        tokens = NetworkFeeds.tokens(settings, "data.http.tokens", "data.http.address", address);
        http = HttpOptions.from(settings);
        if (!tokens.isOpen()) {
            // The host check prevents DNS rebinding, which gains nothing without a token.
            http = new HttpOptions(new AllowedHosts(List.of("*")), http.proxies());
        }
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        VendorRecordHandler records = open(feedContext, tokens.vendors(), Duration.ZERO);
        // The request timeout ends idle connections.
        HttpServerOptions options = HttpListener.bounded(address).setIdleTimeout(0);
        Vertx vertx = feedContext.node().vertx();
        Clock clock = feedContext.node().clock();
        ConnectionGuard guard = new ConnectionGuard(
                ConnectionGuard.Limits.of(
                        http.proxies(), limits.connections(), limits.connections(), limits.requestTimeout()),
                clock,
                reason -> {});
        long roomMillis = limits.roomTimeout().toMillis();
        Router router = Router.router(vertx);
        router.route()
                .handler(request ->
                        new HttpTickRequest(this, request, records, tokens, limits.bodyBytes(), roomMillis).begin());
        HttpListener listener = new HttpListener(vertx, "data.http", options, http);
        certificate = tls.map(files -> files.open(vertx, feedContext.node().telemetry()));
        certificate.ifPresent(listener::certificate);
        return listener.addressSetting("data.http.address")
                .clock(clock)
                .guard(guard)
                .start(router)
                .onSuccess(listening -> {
                    server = listening;
                    timer = vertx.setPeriodic(limits.requestTimeout().toMillis() / 4, check -> guard.closeSlow());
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
        certificate.ifPresent(Certificate::close);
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
        return pendingRequests.await(context(), awaited, limits.requestTimeout().toMillis());
    }
}
