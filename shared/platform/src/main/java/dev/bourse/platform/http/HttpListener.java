package dev.bourse.platform.http;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.ext.web.Router;
import java.net.BindException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts an HTTP server. Every response has the {@link CommonHeaders}. A request without a route gets {@code 404
 * unknown-path}, and a failed request gets its problem details.
 */
public final class HttpListener {
    private static final int MAX_HEADER_BYTES = 8 * 1024;
    private static final int MAX_LINE_BYTES = 4 * 1024;
    private static final int IDLE_SECONDS = 120;
    private static final int MAX_MESSAGE_BYTES = 16 * 1024;

    private final Vertx vertx;
    private final String settings;
    private final HttpServerOptions options;
    private Clock clock = Clock.SYSTEM;
    private Handler<HttpConnection> connections = opened -> {};
    private @Nullable Certificate certificate;

    /**
     * @param settings prefix of the settings {@code host} and {@code port}, such as {@code web}, for error messages
     * @param options created by {@link #bounded}
     */
    public HttpListener(Vertx vertx, String settings, HttpServerOptions options) {
        this.vertx = vertx;
        this.settings = settings;
        this.options = options;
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
                .setTcpNoDelay(true)
                .setIdleTimeout(IDLE_SECONDS)
                .setIdleTimeoutUnit(TimeUnit.SECONDS);
    }

    /** Sets the clock for the header {@code Date}. */
    public HttpListener clock(Clock time) {
        clock = time;
        return this;
    }

    /** Sets the handler that is called for each new connection. */
    public HttpListener connections(Handler<HttpConnection> handler) {
        connections = handler;
        return this;
    }

    /** Accepts only TLS connections, with this certificate and its renewals. */
    public HttpListener certificate(Certificate files) {
        certificate = files;
        return this;
    }

    /** Starts to listen. Fails with a {@link StartFailure} if the address cannot be used. */
    public Future<HttpServer> start(Router router) {
        router.route().last().handler(context -> context.fail(404));
        router.route().last().failureHandler(Responses::fail);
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

    private Future<HttpServer> listen(Router router) {
        HttpServer server = vertx.createHttpServer(options).connectionHandler(opened -> {
            PingLimit.addTo(opened);
            connections.handle(opened);
        });
        return new CommonHeaders(clock)
                .serve(server, router)
                .listen()
                .recover(failure -> Future.failedFuture(
                        failure instanceof BindException
                                ? StartFailure.cannotListen(
                                        settings + ".port", options.getHost(), options.getPort(), failure)
                                : new StartFailure(
                                        "%s.host %s cannot be used: %s. Set an address of this machine"
                                                .formatted(settings, options.getHost(), failure.getMessage()),
                                        failure)));
    }
}
