package dev.bourse.platform.http;

import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.AddressRules;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.time.Clock;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Limits the open connections of a server, so that neither one {@link Party} nor slow clients can take them all. It
 * closes connections from blocked addresses, those that {@link Connections} evicts, and those that are too slow. A
 * connection is attributed to its address until the server has identified its user. HTTP connections must share one
 * context, while plain TCP connections may use any.
 */
public final class ConnectionGuard {
    /**
     * A response header that names the user, so that a proxy can count its client's connection in that user's share.
     */
    public static final String USER = "Bourse-User";

    private static final String KEY = Guarded.class.getName();

    private final Limits limits;
    private final Clock clock;
    private final Connections<Guarded> connections;
    private final Map<HttpConnection, Guarded> http = new HashMap<>();
    private final Consumer<Reason> closing;

    /** Why a connection is closed. */
    public enum Reason {
        BLOCKED,
        TOO_MANY,
        ABOVE_SHARE,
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
     * @param proxies trusted proxies. While they forward a request, their connection counts for its client
     * @param connections maximum number of connections
     * @param share maximum number of connections of one party
     * @param headTimeout time for the next request to arrive with all its headers
     * @param requestTimeout time for a request's body and answer
     */
    public record Limits(
            AddressRules rules,
            TrustedProxies proxies,
            int connections,
            int share,
            Duration headTimeout,
            Duration requestTimeout) {
        /** The default limit of connections for a server. */
        public static final int CONNECTIONS = 20_000;
        /** The default limit of connections for one party. */
        public static final int SHARE = 1_000;

        /** Limits for a server that any address may use, with one timeout for each step of a request. */
        public static Limits of(TrustedProxies proxies, int connections, int share, Duration timeout) {
            return new Limits(new AddressRules(List.of(), List.of()), proxies, connections, share, timeout, timeout);
        }

        /** Limits for a server that any address may use, and whose answers can last for hours. */
        public static Limits of(TrustedProxies proxies, int connections, int share) {
            return of(proxies, connections, share, Duration.ofNanos(Long.MAX_VALUE));
        }
    }

    /** A connection that the guard has admitted. */
    public final class Guarded {
        private final ChannelHandlerContext channel;
        private final Address peer;
        private Address client;
        private long sinceNanos = clock.monotonicNanos();
        private int requests;
        private boolean processing;

        private Guarded(ChannelHandlerContext channel, Address peer) {
            this.channel = channel;
            this.peer = peer;
            client = peer;
        }

        /** The address of the client, also behind trusted proxies. With a proxy, it changes with each request. */
        public Address client() {
            return client;
        }

        boolean isOpen() {
            return channel.channel().isOpen();
        }

        /** Attributes the connection to the user who has just used it. A later anonymous request does not undo that. */
        public void usedBy(Party party) {
            if (party instanceof Party.Named && connections.contains(this)) {
                connections.put(this, party);
            }
        }

        /** Suspends the timeout until the response, for a request that has fully arrived and has its own timeout. */
        public void processing() {
            processing = true;
        }

        /** Ends the guard's limits for a connection that has become a WebSocket, which has limits of its own. */
        public void upgraded() {
            connections.remove(this);
        }

        /**
         * Combines all writes of one iteration of the event loop into one system call. Vert.x does this only while it
         * reads.
         */
        public void joinWrites() {
            channel.pipeline()
                    .addFirst(new FlushConsolidationHandler(
                            FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES,
                            /* consolidateWhenNoReadInProgress= */ true));
        }

        /**
         * Closes the connection without sending anything. After {@link #abort}, a WebSocket still sends a close frame.
         */
        public void drop() {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first != null) {
                var _ = first.close();
            }
        }

        /** Writes to a TCP connection through a pooled buffer. Vert.x would allocate a buffer for each write. */
        public void write(NetSocket socket, byte[] bytes, int length) {
            ((NetSocketInternal) socket)
                    .writeMessage(channel.alloc().ioBuffer(length).writeBytes(bytes, 0, length));
        }

        /** Exempts the connection from the server's idle timeout. */
        public void allowIdling() {
            Optional.ofNullable(channel.pipeline().get(IdleStateHandler.class)).ifPresent(channel.pipeline()::remove);
        }

        /** Closes at once. Vert.x would wait for a client that does not read. */
        public void abort() {
            var _ = channel.close();
        }
    }

    /** @param closing is told of each connection that the guard closes */
    public ConnectionGuard(Limits limits, Clock clock, Consumer<Reason> closing) {
        this.limits = limits;
        this.clock = clock;
        this.closing = closing;
        connections = new Connections<>(
                limits.connections(),
                limits.share(),
                (evicted, limit) ->
                        close(evicted, limit == Connections.Limit.SHARE ? Reason.ABOVE_SHARE : Reason.TOO_MANY));
    }

    /** The connection of a request to a {@link HttpListener}. */
    public static Guarded of(RoutingContext context) {
        return Objects.requireNonNull(context.<Guarded>get(KEY));
    }

    /** Counts the connection of a request for a party, see {@link Guarded#usedBy}, and tells a proxy to do the same. */
    public static void usedBy(RoutingContext context, Party party) {
        of(context).usedBy(party);
        if (party instanceof Party.Named(String user)
                && context.request().headers().contains(TrustedProxies.FORWARDED_FOR)) {
            context.response().putHeader(USER, user);
        }
    }

    /** The number of open connections, without WebSockets. */
    public int count() {
        return connections.size();
    }

    /** Admits a new TCP connection, or closes it. */
    public Optional<Guarded> connected(NetSocket socket) {
        return admit(((NetSocketInternal) socket).channelHandlerContext(), socket.remoteAddress());
    }

    /** Admits a new HTTP connection, or closes it. */
    void connected(HttpConnection connection) {
        admit(((ConnectionBase) connection).channelHandlerContext(), connection.remoteAddress())
                .ifPresent(admitted -> {
                    http.put(connection, admitted);
                    var _ = admitted.channel.channel().closeFuture().addListener(closed -> http.remove(connection));
                });
    }

    /** Handles a request that has arrived with all its headers, before all other handlers. */
    void begin(RoutingContext context) {
        Guarded connection = http.get(context.request().connection());
        if (connection == null || !connections.contains(connection)) {
            context.request().connection().close();
            return;
        }
        connection.client = limits.proxies().client(context.request());
        if (!admits(connection.client)) {
            close(connection, Reason.BLOCKED);
            return;
        }
        boolean forwarded = !connection.client.equals(connection.peer);
        if (forwarded) {
            connections.put(connection, Party.of(connection.client));
        } else {
            connections.touch(connection);
        }
        connection.requests++;
        connection.sinceNanos = clock.monotonicNanos();
        context.put(KEY, connection).addEndHandler(ended -> end(connection, forwarded));
        context.next();
    }

    /** Closes the HTTP connections that have exceeded their timeout. */
    public void closeSlow() {
        long now = clock.monotonicNanos();
        http.values().stream()
                .filter(connection -> {
                    Duration timeout = connection.requests == 0 ? limits.headTimeout() : limits.requestTimeout();
                    return !connection.processing
                            && now - connection.sinceNanos > timeout.toNanos()
                            && connections.contains(connection);
                })
                .toList()
                .forEach(connection -> close(connection, Reason.SLOW));
    }

    private Optional<Guarded> admit(ChannelHandlerContext channel, SocketAddress from) {
        Guarded connection =
                new Guarded(channel, Address.find(from.hostAddress()).orElse(Address.UNKNOWN));
        if (!admits(connection.peer)) {
            close(connection, Reason.BLOCKED);
            return Optional.empty();
        }
        connections.put(connection, Party.of(connection.peer));
        var _ = channel.channel().closeFuture().addListener(closed -> connections.remove(connection));
        return Optional.of(connection);
    }

    /** Trusted proxies may always connect. */
    private boolean admits(Address address) {
        return limits.proxies().contains(address) || limits.rules().admit(address);
    }

    private void end(Guarded connection, boolean forwarded) {
        connection.processing = false;
        connection.requests--;
        connection.sinceNanos = clock.monotonicNanos();
        if (forwarded && connection.requests == 0 && connections.contains(connection)) {
            // The proxy reuses the connection for other clients, so it counts for the proxy's address again.
            connections.put(connection, Party.of(connection.peer));
        }
    }

    private void close(Guarded connection, Reason reason) {
        closing.accept(reason);
        connection.abort();
    }
}
