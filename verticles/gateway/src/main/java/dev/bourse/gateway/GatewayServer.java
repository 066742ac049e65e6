package dev.bourse.gateway;

import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.accounts.RiskCalls;
import dev.bourse.gateway.accounts.TransferCalls;
import dev.bourse.gateway.binary.BinaryCalls;
import dev.bourse.gateway.binary.BinaryServer;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.console.ConfigurationCalls;
import dev.bourse.gateway.console.SystemCalls;
import dev.bourse.gateway.market.CalendarCalls;
import dev.bourse.gateway.market.MarketCalls;
import dev.bourse.gateway.market.MarketCopy;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.ConnectionGuard;
import dev.bourse.gateway.rest.GatewayApi;
import dev.bourse.gateway.rest.RateLimiter;
import dev.bourse.gateway.routing.RoutingOptions;
import dev.bourse.gateway.socket.Client;
import dev.bourse.gateway.socket.Sockets;
import dev.bourse.gateway.trading.EventCalls;
import dev.bourse.gateway.trading.OrderCalls;
import dev.bourse.gateway.trading.ReadCalls;
import dev.bourse.gateway.users.InternalUsers;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.http.AllowedOrigins;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates and connects the components of the gateway on one context. Starts to listen after the users are loaded. */
public final class GatewayServer extends VerticleBase {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;
    private static final Duration REDIS_TIMEOUT = Duration.ofSeconds(5);

    private final GatewayOptions options;
    private final Storage storage;
    private final FirstPassword firstPassword;
    private final ExchangeAccess access;
    private final Clock clock;
    private final Telemetry telemetry;
    private final SecureRandom random;
    private final Processes processes;
    private @Nullable OutputQueue queue;
    private @Nullable ExchangeService exchangeService;
    private @Nullable UserManagement identity;

    private volatile @Nullable GatewayParts parts;
    private volatile int port;
    private volatile int binaryPort;

    /**
     * The connection to the exchange.
     *
     * @param commands accepts commands
     * @param outputs sends the outputs to the model
     * @param snapshots snapshots of the model
     */
    record ExchangeAccess(
            Exchange commands, Outputs outputs, ModelSnapshots snapshots, FollowedOutputs.Source readers) {}

    /** The ways to all processes, to this one and to other venues, and whether this one serves the API. */
    record Processes(Optional<RedisAddress> redis, Optional<Node> own, RoutingOptions routing, boolean servesApi) {}

    GatewayServer(
            GatewayOptions options,
            Storage storage,
            FirstPassword firstPassword,
            ExchangeAccess access,
            Clock clock,
            Telemetry telemetry,
            SecureRandom random,
            Processes processes) {
        this.options = options;
        this.storage = storage;
        this.firstPassword = firstPassword;
        this.access = access;
        this.clock = clock;
        this.telemetry = telemetry;
        this.random = random;
        this.processes = processes;
    }

    GatewayParts parts() {
        return Objects.requireNonNull(parts);
    }

    int port() {
        return port;
    }

    int binaryPort() {
        return binaryPort;
    }

    /** Changes the limits of calls. Thread-safe. */
    void changeRates(RateLimiter.Limits limits) {
        context.runOnContext(called -> parts().entrance().rates().change(limits));
    }

    /** The credentials of a program in this process. Thread-safe. */
    Future<InternalUsers.Credentials> credentials(String program, Role role) {
        Promise<InternalUsers.Credentials> promise = Promise.promise();
        context.runOnContext(called ->
                Objects.requireNonNull(identity).credentials(program, role).onComplete(promise));
        return promise.future();
    }

    /** The sessions that ended after the one with the given number. Thread-safe. */
    Future<SessionSource.SignedStatement> ended(long after) {
        Promise<SessionSource.SignedStatement> promise = Promise.promise();
        context.runOnContext(
                called -> promise.complete(Objects.requireNonNull(identity).ended(after)));
        return promise.future();
    }

    @Override
    public Future<?> start() {
        ExchangeService service = new ExchangeService(
                context, vertx, access.commands(), options.model().limits(), telemetry);
        UserManagement management = new UserManagement(
                vertx, options.identity(), storage, options.storage().auditRetention(), clock, telemetry, random);
        identity = management;
        Entrance entrance =
                Entrance.of(vertx, options, management.signatures(), management.audit(service), clock, telemetry);
        AccountAccess accounts = new AccountAccess(management.users(), service);
        SnapshotOptions files = options.model().snapshots();
        parts = new GatewayParts(
                context, service, access.commands(), access.readers(), files, accounts, entrance, storage.database());
        follow(service);
        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> management.sessions().expire(clock.millis()));
        return processes.servesApi()
                ? Contract.read(vertx, GatewayApi.GROUP)
                        .compose(contract -> serve(contract, management, service, accounts))
                : management.follow(() -> {});
    }

    private Future<?> serve(
            Contract contract, UserManagement management, ExchangeService service, AccountAccess accounts) {
        Authentication authentication = new Authentication(management.sessions(), management.signatures());
        NetworkOptions network = options.network();
        RateLimiter rateLimiter = parts().entrance().rates();
        ConnectionGuard guard = parts().entrance().connections();
        EventCalls events = new EventCalls(service, accounts);
        Calls calls = new Calls(service, contract, management.audit(service), telemetry.hop("gateway"))
                .putIndependent(Call.CONTRACT, request -> Future.succeededFuture(Reply.ok(contract.document())))
                .putIndependent(Call.TIME, request -> Future.succeededFuture(Reply.ok(time())));
        management.addTo(calls, service, accounts);
        new OrderCalls(service, accounts).addTo(calls, rateLimiter::admit);
        events.addTo(calls);
        new ReadCalls(service, accounts, events).addTo(calls);
        new MarketCalls(service).addTo(calls);
        new CalendarCalls(service, clock).addTo(calls);
        new RiskCalls(service, accounts).addTo(calls);
        new TransferCalls(service, accounts).addTo(calls);
        management.routing(service, accounts, processes, telemetry).addTo(calls);
        share(calls, service);
        Duration loginTimeout = options.identity().loginTimeout();
        Sockets sockets = new Sockets(calls, service, events, authentication, rateLimiter, clock, loginTimeout);
        SocketServer<Client> socketServer =
                new SocketServer<>(GatewayApi.GROUP, contract, options.sockets(), clock, telemetry, sockets);
        AllowedOrigins origins = new AllowedOrigins(network::origins);
        GatewayApi rest =
                new GatewayApi(calls, authentication, rateLimiter, guard, origins, clock, network.sizes(), telemetry);

        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> {
            guard.closeSlow();
            socketServer.check();
        });
        Router router = route(rest, contract, guard, socketServer, sockets);
        BinaryCalls binary = new BinaryCalls(calls, service, accounts);
        BinaryServer.Services shared = new BinaryServer.Services(
                binary, service, events, authentication, rateLimiter, guard, clock, loginTimeout);
        return management.start(service, firstPassword, socketServer::check).compose(started -> listen(router, shared));
    }

    private Router route(
            GatewayApi rest, Contract contract, ConnectionGuard guard, SocketServer<Client> server, Sockets sockets) {
        Router router = Router.router(vertx);
        rest.mount(
                router,
                vertx,
                contract,
                (request, address) -> server.accept(request, connection -> {
                    guard.upgraded(request);
                    return sockets.open(connection, address);
                }));
        return router;
    }

    /** Adds the calls for the shared configuration and the running system, and copies the market to Redis. */
    private void share(Calls calls, ExchangeService service) {
        Optional<RedisLink> link = processes
                .redis()
                .map(address -> RedisLink.open(vertx, address, REDIS_TIMEOUT, connection -> Future.succeededFuture()));
        new ConfigurationCalls(link.map(opened -> new ConfigurationService(vertx, opened, clock, Optional.empty())))
                .addTo(calls);
        Optional<EventBus> bus = processes.own().map(node -> node.vertx().eventBus());
        new SystemCalls(vertx, new ProcessSurvey(vertx, processes.redis(), bus), link, clock).addTo(calls);
        link.map(opened -> new MarketCopy(service, opened))
                .ifPresent(copy -> vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> copy.update()));
    }

    private JsonObject time() {
        return new JsonObject().put("time", clock.nanos() / 1_000);
    }

    @Override
    public Future<?> stop() {
        access.outputs().close();
        if (exchangeService != null) {
            exchangeService.close();
        }
        if (queue != null) {
            queue.close();
        }
        return identity == null ? Future.succeededFuture() : identity.stop();
    }

    private void follow(ExchangeService service) {
        OutputQueue outputQueue = new OutputQueue(options.model().queue(), context, service);
        queue = outputQueue;
        telemetry.gauge("gateway.outputs.waiting", "outputs that wait to be applied to the model", outputQueue::size);
        exchangeService = service;
        telemetry.health().ready("outputs", () -> readiness(service));
        access.outputs().follow(service, outputQueue);
        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> service.snapshot(access.snapshots(), outputQueue));
        service.begin();
    }

    private static Health.Status readiness(ExchangeService service) {
        String applied = "output " + service.model().applied() + " applied";
        if (!service.failure().isEmpty()) {
            return Health.Status.down(service.failure());
        }
        return service.isCurrent()
                ? Health.Status.up(applied)
                : Health.Status.down(applied + ", waiting for outputs from before the start");
    }

    private Future<?> listen(Router router, BinaryServer.Services shared) {
        HttpServerOptions http = HttpListener.bounded(options.address())
                .setMaxHeaderSize(options.network().maxHeader())
                // ConnectionGuard closes idle connections.
                .setIdleTimeout(0)
                .setSslHandshakeTimeout(
                        options.network().connections().headTimeout().toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setHttp2ClearTextEnabled(false)
                .setUseAlpn(false);
        HttpListener listener =
                new HttpListener(vertx, "gateway", http).clock(clock).connections(shared.guard()::connected);
        Entrance entrance = parts().entrance();
        entrance.certificate().ifPresent(listener::certificate);
        Future<?> started = listener.start(router).onSuccess(server -> port = server.actualPort());
        OptionalInt binary = options.network().binaryPort();
        return binary.isEmpty()
                ? started
                : started.compose(server -> entrance.listen(
                                vertx,
                                "gateway.binary-port",
                                options.address().withPort(binary.getAsInt()),
                                new BinaryServer(context, shared, telemetry).start()))
                        .onSuccess(actual -> binaryPort = actual);
    }
}
