package dev.bourse.gateway.rest;

import dev.bourse.platform.http.TrustedProxies;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.AddressRules;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the open connections. It closes connections from blocked addresses, connections above the limits, and
 * connections that are too slow. Runs on the gateway's context.
 */
public final class ConnectionGuard {

    private final Limits limits;
    private final Clock clock;
    private final Connections connections;
    private final Map<HttpConnection, ConnectionState> states = new HashMap<>();
    private final Counter blocked;
    private final Counter tooMany;
    private final Counter tooManyOfAddress;
    private final Counter slow;

    /**
     * Limits of connections.
     *
     * @param rules addresses that may connect
     * @param proxies trusted proxies. Only the total limits their connections
     * @param connections maximum number of connections
     * @param connectionsOfAddress maximum number of connections of one address
     * @param headTimeout time for the next request to arrive with all its headers
     * @param requestTimeout time for a request's body and answer
     */
    public record Limits(
            AddressRules rules,
            TrustedProxies proxies,
            int connections,
            int connectionsOfAddress,
            Duration headTimeout,
            Duration requestTimeout) {}

    private static final class ConnectionState {
        long sinceNanos;
        int requests;
        boolean upgraded;

        ConnectionState(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    public ConnectionGuard(Limits limits, Clock clock, Telemetry telemetry) {
        this.limits = limits;
        this.clock = clock;
        connections = new Connections(limits.connections(), limits.connectionsOfAddress(), limits.proxies()::contains);
        blocked = closed(telemetry, "blocked");
        tooMany = closed(telemetry, "too-many");
        tooManyOfAddress = closed(telemetry, "too-many-of-address");
        slow = closed(telemetry, "slow");
        telemetry.gauge("gateway.connections", "open connections", connections::open);
    }

    /** Counts a new connection, or closes it. */
    public void connected(HttpConnection connection) {
        Address address = Address.find(connection.remoteAddress().hostAddress()).orElse(Address.UNKNOWN);
        if (!open(address)) {
            connection.close();
            return;
        }
        states.put(connection, new ConnectionState(clock.nanos()));
        connection.closeHandler(closed -> {
            states.remove(connection);
            close(address);
        });
    }

    /** Counts a new connection of any protocol. Returns false if the caller must close it. */
    public boolean open(Address address) {
        if (!admits(address)) {
            blocked.increment();
            return false;
        }
        switch (connections.open(address)) {
            case TOO_MANY -> tooMany.increment();
            case TOO_MANY_OF_ADDRESS -> tooManyOfAddress.increment();
            case OPENED -> {
                return true;
            }
        }
        return false;
    }

    /** Counts the end of a connection that {@link #open} has admitted. */
    public void close(Address address) {
        connections.close(address);
    }

    /** Called when a request has arrived with all its headers. Returns false if its connection must be closed. */
    public boolean begin(HttpServerRequest request) {
        ConnectionState state = states.get(request.connection());
        if (state == null) {
            return false;
        }
        state.requests++;
        state.sinceNanos = clock.nanos();
        request.response().endHandler(ended -> end(state)).exceptionHandler(failed -> {});
        return true;
    }

    /** The connection has become a WebSocket, which has its own limits. */
    public void upgraded(HttpServerRequest request) {
        ConnectionState state = states.get(request.connection());
        if (state != null) {
            state.upgraded = true;
        }
    }

    /** Closes the connections that have exceeded their timeout. */
    public void closeSlow() {
        long now = clock.nanos();
        List<HttpConnection> tooSlow = new ArrayList<>();
        states.forEach((connection, state) -> {
            Duration timeout = state.requests == 0 ? limits.headTimeout() : limits.requestTimeout();
            if (!state.upgraded && now - state.sinceNanos > timeout.toNanos()) {
                tooSlow.add(connection);
            }
        });
        for (HttpConnection connection : tooSlow) {
            slow.increment();
            connection.close();
        }
    }

    /** The address of the client that sent a request, also behind trusted proxies. */
    public Address address(HttpServerRequest request) {
        return limits.proxies().client(request);
    }

    /** Returns true if an address may connect. Trusted proxies always may. */
    public boolean admits(Address address) {
        return limits.proxies().contains(address) || limits.rules().admit(address);
    }

    private void end(ConnectionState state) {
        state.requests--;
        state.sinceNanos = clock.nanos();
    }

    private static Counter closed(Telemetry telemetry, String reason) {
        return telemetry.counter("gateway.connections.cut", "connections closed by the gateway", "reason", reason);
    }
}
