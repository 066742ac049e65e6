package dev.bourse.data.feed;

import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.Certificate;
import dev.bourse.platform.http.CertificateFiles;
import dev.bourse.platform.http.Tokens;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Accepts ticks of vendors over TCP, see {@code docs/reference/protocol/tcp-feed.md}. If a partition has no room, the
 * feed stops reading from the connection.
 */
public final class TcpFeed extends LiveFeed {
    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 9401);
    private static final long IDLE_MILLIS = 60_000;

    private final Set<TcpConnection> connections = new LinkedHashSet<>();
    private final Map<String, TcpConnection> byVendor = new HashMap<>();
    private final Limits limits;
    private HostPort address = ADDRESS;
    private Optional<CertificateFiles> tls = Optional.empty();
    private Optional<Certificate> certificate = Optional.empty();
    private Tokens tokens = Tokens.parse("");
    private long timer = -1;
    private @Nullable NetServer server;
    private @Nullable VendorRecordHandler records;

    /**
     * The limits for vendors.
     *
     * @param connections connections at a time
     * @param lineTimeout time for a line to arrive completely
     */
    record Limits(int connections, Duration lineTimeout) {
        static final Limits DEFAULT = new Limits(64, Duration.ofSeconds(5));
    }

    /** Creates a feed with the usual limits. */
    public TcpFeed() {
        this(Limits.DEFAULT);
    }

    TcpFeed(Limits limits) {
        this.limits = limits;
    }

    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public void configure(Settings settings) {
        super.configure(settings);
        address = settings.address("data.tcp.address", ADDRESS);
        tls = CertificateFiles.from(settings, "data");
        tokens = NetworkFeeds.tokens(settings, "data.tcp.tokens", "data.tcp.address", address);
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        records = open(feedContext, tokens.vendors(), Duration.ZERO);
        Vertx vertx = feedContext.node().vertx();
        NetServerOptions options =
                new NetServerOptions().setHost(address.host()).setPort(address.port());
        certificate = tls.map(files -> files.open(vertx, feedContext.node().telemetry()));
        return certificate
                .map(files -> files.load()
                        .compose(keys -> listen(vertx, options.setSsl(true).setKeyCertOptions(keys)))
                        .onSuccess(listening -> files.renew(listening, new ServerSSLOptions())))
                .orElseGet(() -> listen(vertx, options))
                .mapEmpty();
    }

    private Future<NetServer> listen(Vertx vertx, NetServerOptions options) {
        long checkMillis = Math.min(IDLE_MILLIS, limits.lineTimeout().toMillis()) / 4;
        timer = vertx.setPeriodic(checkMillis, check -> closeSlow());
        NetServer listening = vertx.createNetServer(options);
        server = listening;
        return listening
                .connectHandler(this::connected)
                .listen()
                .recover(cause -> Future.failedFuture(
                        StartFailure.cannotListen("data.tcp.address", address.host(), address.port(), cause)));
    }

    /** The port that is listened on, which the system may have chosen. */
    public int port() {
        NetServer listening = server;
        return listening == null ? 0 : listening.actualPort();
    }

    @Override
    public Future<Void> stop() {
        closed();
        NetServer listening = server;
        if (listening == null) {
            return Future.succeededFuture();
        }
        context().node().vertx().cancelTimer(timer);
        certificate.ifPresent(Certificate::close);
        return listening.close();
    }

    Tokens tokens() {
        return tokens;
    }

    /** The vendor uses this connection from now on. Closes its previous one. */
    void greeted(Vendor vendor, TcpConnection connection) {
        TcpConnection before = byVendor.put(vendor.name(), connection);
        if (before != null && before != connection) {
            before.end("ERROR replaced this vendor has opened a new connection");
        }
    }

    @Override
    void acknowledge(Vendor vendor) {
        TcpConnection connection = byVendor.get(vendor.name());
        if (connection != null) {
            connection.acknowledge();
        } else if (vendor == localVendor()) {
            // Sends the verdicts on bars that were resent with a used sequence.
            List.copyOf(byVendor.values()).forEach(TcpConnection::acknowledge);
        }
    }

    @Override
    void requestAgain(Vendor vendor) {
        TcpConnection connection = byVendor.get(vendor.name());
        if (connection != null) {
            connection.requestAgain();
        }
    }

    void ended(TcpConnection connection) {
        connections.remove(connection);
        byVendor.values().removeIf(other -> other == connection);
    }

    private void connected(NetSocket socket) {
        VendorRecordHandler handler = records;
        if (connections.size() >= limits.connections()) {
            // Unauthenticated clients must not keep vendors out.
            connections.stream()
                    .filter(open -> !byVendor.containsValue(open))
                    .findFirst()
                    .ifPresent(oldest -> oldest.end("ERROR connections closed to make room for a newer connection"));
        }
        if (handler == null || connections.size() >= limits.connections()) {
            socket.end(Buffer.buffer("ERROR connections the limit of " + limits.connections() + " has been reached\n"));
            return;
        }
        connections.add(new TcpConnection(this, socket, handler));
    }

    private void closeSlow() {
        long now = context().node().clock().monotonicMillis();
        long lineMillis = limits.lineTimeout().toMillis();
        Set.copyOf(connections).forEach(connection -> connection.closeIfSlow(now, IDLE_MILLIS, lineMillis));
    }
}
