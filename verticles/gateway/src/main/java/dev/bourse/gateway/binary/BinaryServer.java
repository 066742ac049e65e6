package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.ConnectionGuard;
import dev.bourse.gateway.rest.RateLimiter;
import dev.bourse.gateway.service.EventCalls;
import dev.bourse.gateway.service.ExchangeService;
import dev.bourse.shared.config.HostPort;
import dev.bourse.shared.config.StartFailure;
import dev.bourse.shared.http.Certificate;
import dev.bourse.shared.http.limit.Address;
import dev.bourse.shared.telemetry.Counter;
import dev.bourse.shared.telemetry.Telemetry;
import dev.bourse.shared.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of the binary gateway, within the limits of all connections. Runs on the gateway's context.
 */
public final class BinaryServer {

    private static final Logger LOG = LoggerFactory.getLogger(BinaryServer.class);
    private static final long CHECK_INTERVAL_MILLIS = 1_000;
    /** Closes a connection whose client does not even read its logout. */
    private static final int WRITE_TIMEOUT_SECONDS = 300;

    private final Context context;
    private final Services services;
    private final Telemetry telemetry;
    private final Set<BinarySession> sessions = new HashSet<>();
    private final Counter confirmed;
    private final Counter rejected;

    /** What the binary gateway shares with REST and WebSocket. */
    public record Services(
            BinaryCalls calls,
            ExchangeService exchange,
            EventCalls events,
            Authentication authentication,
            RateLimiter rates,
            ConnectionGuard guard,
            Clock clock,
            Duration logonTimeout) {}

    public BinaryServer(Context context, Services services, Telemetry telemetry) {
        this.context = context;
        this.services = services;
        this.telemetry = telemetry;
        confirmed = requests(telemetry, "confirmed");
        rejected = requests(telemetry, "rejected");
        telemetry.gauge("gateway.binary.sessions", "connections of the binary gateway", sessions::size);
    }

    /** Starts to listen, with TLS if there is a certificate. The result is the port. */
    public Future<Integer> listen(HostPort address, Optional<Certificate> certificate) {
        NetServerOptions options = new NetServerOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setTcpNoDelay(true)
                .setWriteIdleTimeout(WRITE_TIMEOUT_SECONDS);
        return certificate
                .map(files -> files.load()
                        .compose(keys -> listen(options.setSsl(true).setKeyCertOptions(keys)))
                        .onSuccess(server -> files.renew(server, options.getSslOptions())))
                .orElseGet(() -> listen(options))
                .map(NetServer::actualPort)
                .onSuccess(port -> {
                    LOG.info("listening for binary orders at {}", address.withPort(port));
                    context.owner().setPeriodic(CHECK_INTERVAL_MILLIS, timer -> check());
                });
    }

    private Future<NetServer> listen(NetServerOptions options) {
        return context.owner()
                .createNetServer(options)
                .connectHandler(this::connected)
                .exceptionHandler(failed -> LOG.debug("TLS handshake failed", failed))
                .listen()
                .recover(failure -> Future.failedFuture(
                        StartFailure.portTaken("gateway.binary-port", options.getHost(), options.getPort(), failure)));
    }

    Services services() {
        return services;
    }

    void countAnswer(boolean succeeded) {
        (succeeded ? confirmed : rejected).increment();
    }

    void countLogout(LogoutReason reason) {
        telemetry
                .counter(
                        "gateway.binary.logouts",
                        "connections that the binary gateway ended",
                        "reason",
                        Fields.word(reason))
                .increment();
    }

    private void connected(NetSocket socket) {
        Address address = Address.find(socket.remoteAddress().hostAddress()).orElse(Address.UNKNOWN);
        if (!services.guard().open(address)) {
            socket.close();
            return;
        }
        BinarySession session = new BinarySession(this, context, socket, address);
        sessions.add(session);
        socket.closeHandler(closed -> {
            sessions.remove(session);
            services.guard().close(address);
            session.end();
        });
        session.start();
    }

    private void check() {
        long now = services.clock().millis();
        List.copyOf(sessions).forEach(session -> session.check(now));
    }

    private static Counter requests(Telemetry telemetry, String outcome) {
        return telemetry.counter("gateway.binary.requests", "requests to the binary gateway", "outcome", outcome);
    }
}
