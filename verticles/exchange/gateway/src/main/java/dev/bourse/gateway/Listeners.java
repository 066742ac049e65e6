package dev.bourse.gateway;

import dev.bourse.admin.ClientAdmission;
import dev.bourse.admin.NetworkOptions;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Contexts;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.entry.RemoteQueryModel;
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

/** The listeners of a gateway for REST, WebSocket and the binary protocol. Runs on the gateway's context. */
final class Listeners {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;
    private static final int MAX_HEADER_BYTES = 8_192;

    /** Time for a client of a WebSocket to authenticate. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    private final Gateway gateway;
    private final GatewayOptions options;
    private final ClientAdmission admission;
    private final Vertx vertx;
    private final Clock clock;
    private final SocketServer<Client> socketServer;
    private final Router router;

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
        admission = gateway.admission();
        vertx = gateway.context().vertx();
        clock = gateway.context().clock();
        Telemetry telemetry = gateway.context().telemetry();
        ExchangeService service = gateway.exchange();
        Contract contract = calls.contract();
        RateLimiter rateLimiter = admission.rates();
        Sockets sockets = new Sockets(calls, service, events, authentication, rateLimiter, clock, LOGIN_TIMEOUT);
        socketServer = new SocketServer<>(GatewayApi.GROUP, contract, options.sockets(), clock, telemetry, sockets);
        GatewayApi rest = new GatewayApi(
                calls, authentication, rateLimiter, clock, options.network().sizes(), telemetry);
        router = Router.router(vertx);
        RemoteQueryModel.serve(router, gateway.stores().secret(), gateway.queryModel());
        rest.mount(router, vertx, contract, handshake -> {
            Address address = ConnectionGuard.of(handshake).client();
            socketServer.accept(handshake, Party.of(address), connection -> sockets.open(connection, address));
        });
    }

    /** Begins to listen. */
    Future<Ports> open() {
        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> {
            admission.connections().closeSlow();
            checkSockets();
        });
        return listener("gateway", options.address())
                .start(router)
                .compose(http -> openBinary().map(port -> new Ports(http.actualPort(), port)));
    }

    /** Closes the WebSockets that may no longer stay open. */
    void checkSockets() {
        socketServer.check();
    }

    /** @param settings prefix of the settings that have the address */
    HttpListener listener(String settings, HostPort address) {
        HttpServerOptions http = HttpListener.bounded(address)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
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

    private Future<Integer> openBinary() {
        OptionalInt port = options.network().binaryPort();
        return port.isEmpty()
                ? Future.succeededFuture(0)
                : Contexts.on(
                        gateway.context().context(),
                        gateway.orderEntry()
                                .compose(entry -> entry.listenForBinary(
                                        "gateway.binary-port", options.address().withPort(port.getAsInt()))));
    }
}
