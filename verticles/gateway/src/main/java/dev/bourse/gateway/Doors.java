package dev.bourse.gateway;

import dev.bourse.gateway.binary.BinaryCalls;
import dev.bourse.gateway.binary.BinaryServer;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RateLimiter;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.GatewayApi;
import dev.bourse.gateway.socket.Client;
import dev.bourse.gateway.socket.Sockets;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.http.AllowedOrigins;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The listeners of a gateway for REST, WebSocket and the binary protocol. Runs on the gateway's context. */
final class Doors {

    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    private final FeatureContext gateway;
    private final GatewayOptions options;
    private final ClientAdmission admission;
    private final Vertx vertx;
    private final Clock clock;
    private final Telemetry telemetry;
    private int port;
    private int binaryPort;

    Doors(FeatureContext gateway, GatewayOptions options, ClientAdmission admission) {
        this.gateway = gateway;
        this.options = options;
        this.admission = admission;
        vertx = gateway.vertx();
        clock = gateway.clock();
        telemetry = gateway.telemetry();
    }

    int port() {
        return port;
    }

    int binaryPort() {
        return binaryPort;
    }

    /**
     * Offers the calls at all doors.
     *
     * @param prepare completes when clients can be served. It gets the action that closes unauthenticated connections
     */
    Future<?> open(
            Calls calls, EventStreams events, Authentication authentication, Function<Runnable, Future<Void>> prepare) {
        ExchangeService service = gateway.exchange();
        Contract contract = calls.contract();
        NetworkOptions network = options.network();
        RateLimiter rateLimiter = admission.rates();
        ConnectionGuard guard = admission.connections();
        Duration loginTimeout = options.identity().loginTimeout();
        Sockets sockets = new Sockets(calls, service, events, authentication, rateLimiter, clock, loginTimeout);
        SocketServer<Client> socketServer =
                new SocketServer<>(GatewayApi.GROUP, contract, options.sockets(), clock, telemetry, sockets);

        GatewayApi rest = new GatewayApi(calls, authentication, rateLimiter, clock, network.sizes(), telemetry);

        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> {
            guard.closeSlow();
            socketServer.check();
        });
        Router router = route(rest, contract, socketServer, sockets);
        BinaryCalls binary = new BinaryCalls(calls, service, gateway.accounts());
        BinaryServer.Services shared = new BinaryServer.Services(
                binary, service, events, authentication, rateLimiter, guard, clock, loginTimeout);
        return prepare.apply(socketServer::check).compose(prepared -> listen(router, shared));
    }

    private Router route(GatewayApi rest, Contract contract, SocketServer<Client> server, Sockets sockets) {
        Router router = Router.router(vertx);
        rest.mount(router, vertx, contract, handshake -> {
            Address address = ConnectionGuard.of(handshake).client();
            server.accept(handshake, Party.of(address), connection -> sockets.open(connection, address));
        });
        return router;
    }

    /** @param settings prefix of the settings that have the address */
    HttpListener listener(String settings, HostPort address) {
        HttpServerOptions http = HttpListener.bounded(address)
                .setMaxHeaderSize(options.network().maxHeader())
                // ConnectionGuard closes idle connections.
                .setIdleTimeout(0)
                .setSslHandshakeTimeout(
                        options.network().connections().headTimeout().toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setUseAlpn(false);
        NetworkOptions network = options.network();
        HttpListener listener = new HttpListener(
                        vertx,
                        settings,
                        http,
                        new HttpOptions(network.hosts(), network.connections().proxies()))
                .clock(clock)
                .guard(admission.connections())
                .origins(new AllowedOrigins(network::origins));
        admission.certificate().ifPresent(listener::certificate);
        return listener;
    }

    private Future<?> listen(Router router, BinaryServer.Services shared) {
        Future<?> started =
                listener("gateway", options.address()).start(router).onSuccess(server -> port = server.actualPort());
        OptionalInt binary = options.network().binaryPort();
        return binary.isEmpty()
                ? started
                : started.compose(server -> admission.listen(
                                vertx,
                                "gateway.binary-port",
                                options.address().withPort(binary.getAsInt()),
                                new BinaryServer(gateway.context(), shared, telemetry).start()))
                        .onSuccess(actual -> binaryPort = actual);
    }
}
