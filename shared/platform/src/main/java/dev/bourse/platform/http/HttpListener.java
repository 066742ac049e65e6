package dev.bourse.platform.http;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts an HTTP server. Before its routes, a request passes the {@link ConnectionGuard}, {@link AllowedHosts} and
 * {@link AllowedOrigins}. Every response has the {@link CommonHeaders}. A request without a route gets {@code 404
 * unknown-path}, and a failed request gets its problem details.
 */
public final class HttpListener {
    private static final int MAX_HEADER_BYTES = 8 * 1024;
    private static final int MAX_LINE_BYTES = 4 * 1024;
    private static final int IDLE_SECONDS = 120;
    private static final int MAX_MESSAGE_BYTES = 16 * 1024;

    private final Vertx vertx;
    private String hostSetting;
    private String portSetting;
    private final HttpServerOptions options;
    private Clock clock = Clock.SYSTEM;
    private final AllowedHosts hosts;
    private AllowedOrigins origins = new AllowedOrigins(List::of);
    private ConnectionGuard guard;
    private @Nullable Certificate certificate;
    private @Nullable Path unixSocket;

    /**
     * @param settings prefix of the settings {@code host} and {@code port}, such as {@code web}, for error messages
     * @param options created by {@link #bounded}
     */
    public HttpListener(Vertx vertx, String settings, HttpServerOptions options, HttpOptions common) {
        this.vertx = vertx;
        hostSetting = settings + ".host";
        portSetting = settings + ".port";
        this.options = options;
        hosts = common.hosts();
        guard = new ConnectionGuard(
                ConnectionGuard.Limits.of(
                        common.proxies(), ConnectionGuard.Limits.CONNECTIONS, ConnectionGuard.Limits.SHARE),
                clock,
                reason -> {});
    }

    /** Options that limit request lines, headers, WebSocket messages, and the time that a connection can be idle. */
    public static HttpServerOptions bounded(HostPort address) {
        return new HttpServerOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setMaxInitialLineLength(MAX_LINE_BYTES)
                .setMaxWebSocketMessageSize(MAX_MESSAGE_BYTES)
                .setMaxWebSocketFrameSize(MAX_MESSAGE_BYTES)
                // A small compressed frame would be unpacked in full before its size is checked.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setTcpNoDelay(true)
                // With HTTP/2, a connection is not counted before its first request, and can have many at a time.
                .setHttp2ClearTextEnabled(false)
                .setIdleTimeout(IDLE_SECONDS)
                .setIdleTimeoutUnit(TimeUnit.SECONDS);
    }

    /** Names the one setting that has both host and port, for error messages. */
    public HttpListener addressSetting(String key) {
        hostSetting = key;
        portSetting = key;
        return this;
    }

    /** Sets the clock for the header {@code Date}. */
    public HttpListener clock(Clock time) {
        clock = time;
        return this;
    }

    /** Replaces the default limits of connections. */
    public HttpListener guard(ConnectionGuard limits) {
        guard = limits;
        return this;
    }

    /** Allows further pages than the server's own. */
    public HttpListener origins(AllowedOrigins pages) {
        origins = pages;
        return this;
    }

    /** Accepts only TLS connections, with this certificate and its renewals. */
    public HttpListener certificate(Certificate files) {
        certificate = files;
        return this;
    }

    /** Listens on a Unix socket in place of host and port, so that the rights of its folder decide who can connect. */
    public HttpListener unixSocket(Path file) {
        unixSocket = file;
        return this;
    }

    /** Starts to listen. Fails with a {@link StartFailure} if the address cannot be used. */
    public Future<HttpServer> start(Router router) {
        router.route().order(Integer.MIN_VALUE).handler(guard::begin).handler(this::checkSender);
        router.route().last().handler(context -> context.fail(404));
        router.route().last().failureHandler(Responses::fail);
        // A path with an invalid escape sequence reaches no route.
        router.errorHandler(400, context -> Responses.fail(context, Problem.of(ErrorCode.MALFORMED_REQUEST)));
        Certificate files = certificate;
        if (files == null) {
            return listen(router);
        }
        ServerSSLOptions tls = new ServerSSLOptions()
                .setSslHandshakeTimeout(options.getSslHandshakeTimeout())
                .setSslHandshakeTimeoutUnit(options.getSslHandshakeTimeoutUnit());
        return files.load()
                .compose(loaded -> {
                    options.setSsl(true).setKeyCertOptions(loaded);
                    return listen(router);
                })
                .onSuccess(server -> files.renew(server, tls));
    }

    private void checkSender(RoutingContext context) {
        hosts.check(context.request(), options.getHost());
        if (!origins.admits(context.request())) {
            throw Problem.of(ErrorCode.FOREIGN_ORIGIN).field("Origin");
        }
        context.next();
    }

    private Future<HttpServer> listen(Router router) {
        HttpServer server = vertx.createHttpServer(options).connectionHandler(opened -> {
            PingLimit.addTo(opened);
            guard.connected(opened);
        });
        HttpServer served = new CommonHeaders(clock).serve(server, router);
        if (unixSocket != null) {
            return served.listen(SocketAddress.domainSocketAddress(unixSocket.toString()));
        }
        return served.listen()
                .recover(failure -> Future.failedFuture(
                        failure instanceof BindException
                                ? StartFailure.cannotListen(portSetting, options.getHost(), options.getPort(), failure)
                                : new StartFailure(
                                        "%s %s cannot be used: %s. Use one of this machine's addresses"
                                                .formatted(hostSetting, options.getHost(), failure.getMessage()),
                                        failure)));
    }
}
