package dev.bourse.web.site;

import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.TrustedProxies;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;

/** Keeps one address from taking the connections of all others. Used on the server's context. */
public final class AddressLimit {
    private static final int SWITCHING_PROTOCOLS = 101;

    private final int limit;
    private final TrustedProxies proxies;
    private final Connections connections;
    private final Counter rejected;

    /** @param limit open connections of one address. Trusted proxies have no limit, but their clients have */
    public AddressLimit(int limit, TrustedProxies proxies, Telemetry telemetry) {
        this.limit = limit;
        this.proxies = proxies;
        this.connections = new Connections(Integer.MAX_VALUE, limit, proxies::contains);
        this.rejected = telemetry.counter("web.cut", "sockets closed by the server", "reason", "too-many-of-address");
    }

    /** Counts a new connection, or closes it. */
    public void connected(HttpConnection connection) {
        Address address = Address.find(connection.remoteAddress().hostAddress()).orElse(Address.UNKNOWN);
        if (admits(address)) {
            var _ = endOf(connection).addListener(closed -> connections.close(address));
        } else {
            connection.close();
        }
    }

    /** Counts a WebSocket that a trusted proxy forwards for its client, or rejects it. */
    public void forwarded(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (request.headers().contains(HttpHeaders.UPGRADE) && proxies.contains(Requests.address(request))) {
            Address client = proxies.client(request);
            if (!admits(client)) {
                throw Problem.of(
                                ErrorCode.TOO_MANY_REQUESTS,
                                "%s has %d connections, and no more are allowed (web.max-connections-of-address)"
                                        .formatted(client, limit))
                        .retryAfter(1);
            }
            ChannelFutureListener release = closed -> connections.close(client);
            ChannelFuture end = endOf(request.connection()).addListener(release);
            context.addBodyEndHandler(answered -> {
                // After a failed handshake, the proxy uses its connection for other clients.
                if (context.response().getStatusCode() != SWITCHING_PROTOCOLS && !end.isDone()) {
                    var _ = end.removeListener(release);
                    connections.close(client);
                }
            });
        }
        context.next();
    }

    /** Counts each session of SockJS as a connection, because one connection can open any number of them. */
    public Handler<SockJSSocket> sessions(Handler<SockJSSocket> admitted) {
        return session -> {
            Address client = proxies.client(session.routingContext().request());
            if (admits(client)) {
                admitted.handle(session.endHandler(ended -> connections.close(client)));
            } else {
                session.close();
            }
        };
    }

    private boolean admits(Address address) {
        boolean admitted = connections.open(address) == Connections.Verdict.OPENED;
        if (!admitted) {
            rejected.increment();
        }
        return admitted;
    }

    /** The channel outlives the upgrade to a WebSocket. */
    private static ChannelFuture endOf(HttpConnection connection) {
        return ((ConnectionBase) connection).channel().closeFuture();
    }
}
