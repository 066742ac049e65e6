package dev.bourse.gateway;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Contexts;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.gateway.entry.RemoteQueryModel;
import dev.bourse.gateway.socket.Client;
import dev.bourse.gateway.socket.Sockets;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.OptionalInt;

/** The listeners of a gateway for REST, WebSocket and the binary protocol. Runs on the gateway's context. */
final class Listeners {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    /** Time for a client of a WebSocket to authenticate. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    private final Gateway gateway;
    private final GatewayOptions options;
    private final Calls calls;
    private final Authentication authentication;
    private final Sockets sockets;
    private final SocketServer<Client> socketServer;

    /**
     * The ports on which a gateway listens.
     *
     * @param http for REST and WebSocket
     * @param binary 0 without the binary protocol
     */
    record Ports(int http, int binary) {}

    Listeners(Gateway gateway, Calls calls, EventStreams events, Authentication authentication) {
        this.gateway = gateway;
        options = gateway.options();
        this.calls = calls;
        this.authentication = authentication;
        Clock clock = gateway.context().clock();
        RateLimiter rates = gateway.admission().rates();
        sockets = new Sockets(calls, gateway.exchange(), events, authentication, rates, clock, LOGIN_TIMEOUT);
        socketServer = new SocketServer<>(
                GatewayApi.GROUP,
                calls.contract(),
                options.sockets(),
                clock,
                gateway.context().telemetry(),
                sockets);
    }

    /** Begins to listen. */
    Future<Ports> open() {
        Vertx vertx = gateway.context().vertx();
        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> checkSockets());
        Router router = Router.router(vertx);
        RemoteQueryModel.serve(router, gateway.stores().secret(), gateway.queryModel());
        return gateway.admin()
                .listen(router, calls, authentication, this::accept)
                .compose(http -> openBinary().map(binary -> new Ports(http, binary)));
    }

    private void accept(RoutingContext handshake) {
        if (AccessPolicy.modeOf(handshake) == AccessPolicy.Mode.PRIVATE
                && !options.admin().access().isPrivate()) {
            throw Problem.of(ErrorCode.NOT_CONFIGURED, "http.access must also be private for the gateway");
        }
        Address address = ConnectionGuard.of(handshake).client();
        socketServer.accept(
                handshake,
                Party.of(address),
                connection -> sockets.open(connection, address, AccessPolicy.modeOf(handshake)));
    }

    /** Closes the WebSockets that may no longer stay open. */
    void checkSockets() {
        socketServer.check();
    }

    private Future<Integer> openBinary() {
        OptionalInt port = options.admin().network().binaryPort();
        return port.isEmpty()
                ? Future.succeededFuture(0)
                : Contexts.on(
                        gateway.context().context(),
                        gateway.orderEntry()
                                .compose(entry -> entry.listenForBinary(
                                        "gateway.binary-port",
                                        options.admin().address().withPort(port.getAsInt()))));
    }
}
