package dev.bourse.platform.http;

import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.AddressRules;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits the open connections of a server, so that neither one address nor slow clients can take them all. It closes
 * connections from blocked addresses, connections above the limits, and connections that are too slow. Used on the
 * server's context.
 */
public final class ConnectionGuard {
    private static final int SWITCHING_PROTOCOLS = 101;

    private final Limits limits;
    private final Clock clock;
    private final Connections connections;
    private final Map<HttpConnection, ConnectionState> states = new HashMap<>();
    private final Consumer<Reason> closing;

    /** Why a connection is closed. */
    public enum Reason {
        BLOCKED,
        TOO_MANY,
        TOO_MANY_OF_ADDRESS,
        SLOW;

        /** The label in metrics, such as {@code too-many}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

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
            Duration requestTimeout) {
        private static final AddressRules ANY_ADDRESS = new AddressRules(List.of(), List.of());

        /** Limits the connections of all addresses together, and the time of each step of a request. */
        public static Limits inTotal(int connections, Duration timeout) {
            return new Limits(ANY_ADDRESS, new TrustedProxies(List.of()), connections, connections, timeout, timeout);
        }

        /** Only limits the connections of each address, for a server whose answers can last for hours. */
        public static Limits ofAddress(int connections, TrustedProxies proxies) {
            Duration never = Duration.ofNanos(Long.MAX_VALUE);
            return new Limits(ANY_ADDRESS, proxies, Integer.MAX_VALUE, connections, never, never);
        }
    }

    private static final class ConnectionState {
        long sinceNanos;
        int requests;
        boolean upgraded;

        ConnectionState(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    /** @param closing is told of each connection that the guard closes or refuses */
    public ConnectionGuard(Limits limits, Clock clock, Consumer<Reason> closing) {
        this.limits = limits;
        this.clock = clock;
        this.closing = closing;
        connections = new Connections(limits.connections(), limits.connectionsOfAddress(), limits.proxies()::contains);
    }

    /** The number of open connections. */
    public int count() {
        return connections.open();
    }

    /** Counts a new connection, or closes it. */
    public void connected(HttpConnection connection) {
        Address address = Address.find(connection.remoteAddress().hostAddress()).orElse(Address.UNKNOWN);
        if (!open(address)) {
            connection.close();
            return;
        }
        states.put(connection, new ConnectionState(clock.nanos()));
        var _ = endOf(connection).addListener(closed -> {
            states.remove(connection);
            close(address);
        });
    }

    /**
     * Counts a WebSocket that a trusted proxy forwards for its client, or rejects it.
     *
     * @param setting the name of the limit of an address, for the answer
     */
    public void forwarded(RoutingContext context, String setting) {
        HttpServerRequest request = context.request();
        if (request.headers().contains(HttpHeaders.UPGRADE) && limits.proxies().contains(Requests.address(request))) {
            Address client = address(request);
            if (!open(client)) {
                throw Problem.of(
                                ErrorCode.TOO_MANY_REQUESTS,
                                "%s has %d connections, and no more are allowed (%s)"
                                        .formatted(client, limits.connectionsOfAddress(), setting))
                        .retryAfter(1);
            }
            ChannelFutureListener release = closed -> close(client);
            ChannelFuture end = endOf(request.connection()).addListener(release);
            context.addBodyEndHandler(answered -> {
                // After a failed handshake, the proxy uses its connection for other clients.
                if (context.response().getStatusCode() != SWITCHING_PROTOCOLS && !end.isDone()) {
                    var _ = end.removeListener(release);
                    close(client);
                }
            });
        }
        context.next();
    }

    /** Counts each session of SockJS as a connection, because one connection can open any number of them. */
    public Handler<SockJSSocket> sessions(Handler<SockJSSocket> admitted) {
        return session -> {
            Address client = address(session.routingContext().request());
            if (open(client)) {
                admitted.handle(session.endHandler(ended -> close(client)));
            } else {
                session.close();
            }
        };
    }

    /** Counts a new connection of any protocol. Returns false if the caller must close it. */
    public boolean open(Address address) {
        if (!admits(address)) {
            closing.accept(Reason.BLOCKED);
            return false;
        }
        switch (connections.open(address)) {
            case TOO_MANY -> closing.accept(Reason.TOO_MANY);
            case TOO_MANY_OF_ADDRESS -> closing.accept(Reason.TOO_MANY_OF_ADDRESS);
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
            closing.accept(Reason.SLOW);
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

    /** The channel outlives the upgrade to a WebSocket. */
    private static ChannelFuture endOf(HttpConnection connection) {
        return ((ConnectionBase) connection).channel().closeFuture();
    }
}
