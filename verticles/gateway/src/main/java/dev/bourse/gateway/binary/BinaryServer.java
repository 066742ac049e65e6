package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.RateLimiter;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Accepts the connections of the binary gateway, within the limits of all connections. Runs on the gateway's context.
 */
public final class BinaryServer {

    private static final long CHECK_INTERVAL_MILLIS = 1_000;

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
            EventStreams events,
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

    /** Starts the heartbeats, and returns the handler of new connections. */
    public Handler<NetSocket> start() {
        context.owner().setPeriodic(CHECK_INTERVAL_MILLIS, timer -> check());
        return this::connected;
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
                        Fields.wireName(reason))
                .increment();
    }

    private void connected(NetSocket socket) {
        services.guard().connected(socket).ifPresent(connection -> {
            BinarySession session = new BinarySession(this, context, socket, connection);
            sessions.add(session);
            socket.closeHandler(closed -> {
                sessions.remove(session);
                session.end();
            });
            session.start();
        });
    }

    private void check() {
        long now = services.clock().monotonicMillis();
        List.copyOf(sessions).forEach(session -> session.check(now));
    }

    private static Counter requests(Telemetry telemetry, String outcome) {
        return telemetry.counter("gateway.binary.requests", "requests to the binary gateway", "outcome", outcome);
    }
}
