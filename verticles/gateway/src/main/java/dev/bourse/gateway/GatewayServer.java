package dev.bourse.gateway;

import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.accounts.AccountsFeature;
import dev.bourse.gateway.binary.BinaryCalls;
import dev.bourse.gateway.binary.BinaryServer;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Audit;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.console.ConsoleFeature;
import dev.bourse.gateway.firms.FirmsFeature;
import dev.bourse.gateway.market.MarketFeature;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.GatewayApi;
import dev.bourse.gateway.rest.RateLimiter;
import dev.bourse.gateway.routing.RoutingFeature;
import dev.bourse.gateway.socket.Client;
import dev.bourse.gateway.socket.Sockets;
import dev.bourse.gateway.storage.GatewayDatabase;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.trading.TradingFeature;
import dev.bourse.gateway.users.InternalUsers;
import dev.bourse.gateway.users.RandomIds;
import dev.bourse.gateway.users.UsersFeature;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.AllowedOrigins;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates and connects the components of the gateway on one context. Starts to listen after the users are loaded. */
public final class GatewayServer extends VerticleBase {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;
    private static final Duration REDIS_TIMEOUT = Duration.ofSeconds(5);

    private final GatewayOptions options;
    private final Storage storage;
    private final ExchangeAccess access;
    private final Clock clock;
    private final Telemetry telemetry;
    private final SecureRandom random;
    private final Optional<Node> node;
    private @Nullable OutputQueue queue;
    private @Nullable ExchangeService exchangeService;
    private @Nullable GatewayDatabase database;
    private @Nullable UsersFeature users;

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

    /** @param node the member of the cluster in this process */
    GatewayServer(
            GatewayOptions options,
            Storage storage,
            ExchangeAccess access,
            Clock clock,
            Telemetry telemetry,
            SecureRandom random,
            Optional<Node> node) {
        this.options = options;
        this.storage = storage;
        this.access = access;
        this.clock = clock;
        this.telemetry = telemetry;
        this.random = random;
        this.node = node;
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
        context.runOnContext(called -> parts().admission().rates().change(limits));
    }

    /** The credentials of a program in this process. Thread-safe. */
    Future<InternalUsers.Credentials> credentials(String program, Role role) {
        Promise<InternalUsers.Credentials> promise = Promise.promise();
        context.runOnContext(called ->
                Objects.requireNonNull(users).credentials(program, role).onComplete(promise));
        return promise.future();
    }

    /** The sessions that ended after the one with the given number. Thread-safe. */
    Future<SessionSource.SignedStatement> ended(long after) {
        Promise<SessionSource.SignedStatement> promise = Promise.promise();
        context.runOnContext(
                called -> promise.complete(Objects.requireNonNull(users).ended(after)));
        return promise.future();
    }

    @Override
    public Future<?> start() {
        ExchangeService exchange = new ExchangeService(
                context, vertx, access.commands(), options.model().limits(), telemetry);
        GatewayDatabase stores = new GatewayDatabase(
                storage.database(),
                storage.secret(),
                RandomIds.next(random),
                options.identity().signatures().maxNonces(),
                options.storage().auditRetention(),
                clock);
        stores.measure(telemetry);
        database = stores;
        Users known = new Users();
        AccountAccess accounts = new AccountAccess(known, exchange);
        Audit audit = new Audit(stores.audit(), known, exchange, clock);
        FeatureContext gateway = new FeatureContext(context, exchange, known, accounts, audit, clock, telemetry);
        UsersFeature identity = new UsersFeature(gateway, options.identity(), stores, storage.secret(), random);
        users = identity;
        ClientAdmission admission = ClientAdmission.of(vertx, options, identity.signatures(), audit, clock, telemetry);
        parts = new GatewayParts(
                context,
                exchange,
                access.commands(),
                access.readers(),
                options.model().snapshots(),
                accounts,
                admission,
                storage.database());
        follow(exchange);
        return options.servesApi()
                ? Contract.read(vertx, GatewayApi.GROUP).compose(contract -> serve(contract, gateway, identity, stores))
                : load(identity, stores, () -> {});
    }

    /** Loads the users, and begins to store what changes. */
    private Future<Void> load(UsersFeature identity, GatewayDatabase stores, Runnable closeUnauthenticated) {
        return identity.follow(closeUnauthenticated)
                .compose(loaded -> stores.resume(vertx, storage.folder()))
                .onSuccess(resumed -> stores.start(vertx));
    }

    private Future<?> serve(Contract contract, FeatureContext gateway, UsersFeature identity, GatewayDatabase stores) {
        Optional<RedisLink> redis = options.redis()
                .map(address -> RedisLink.open(vertx, address, REDIS_TIMEOUT, connection -> Future.succeededFuture()));
        ProcessSurvey survey = new ProcessSurvey(
                vertx, options.redis(), node.map(own -> own.vertx().eventBus()));
        TradingFeature trading = new TradingFeature(gateway, parts().admission().rates()::admit);
        RoutingFeature routing =
                new RoutingFeature(gateway, options.routing(), stores.parents(), storage.secret(), node);
        // One entry for each folder.
        List<Feature> features = List.of(
                trading,
                new AccountsFeature(gateway, identity.changes(), stores.documents()),
                identity,
                new FirmsFeature(gateway, identity),
                new MarketFeature(gateway, redis),
                routing,
                new ConsoleFeature(gateway, redis, survey));
        Calls calls = new Calls(gateway.exchange(), contract, gateway.audit(), telemetry.hop("gateway"))
                .putIndependent(Call.CONTRACT, request -> Future.succeededFuture(Reply.ok(contract.document())))
                .putIndependent(Call.TIME, request -> Future.succeededFuture(Reply.ok(time())));
        features.forEach(feature -> feature.addTo(calls));
        Authentication authentication = new Authentication(identity.sessions(), identity.signatures());
        return openDoors(
                calls,
                gateway,
                trading.events(),
                authentication,
                closeUnauthenticated -> load(identity, stores, closeUnauthenticated)
                        .onSuccess(loaded -> routing.start())
                        .compose(loaded -> identity.createFirstOperator(storage.folder())));
    }

    /**
     * Offers the calls over REST, WebSocket and the binary protocol.
     *
     * @param prepare completes when clients can be served. It gets the action that closes unauthenticated connections
     */
    private Future<?> openDoors(
            Calls calls,
            FeatureContext gateway,
            EventStreams events,
            Authentication authentication,
            Function<Runnable, Future<Void>> prepare) {
        ExchangeService service = gateway.exchange();
        Contract contract = calls.contract();
        NetworkOptions network = options.network();
        RateLimiter rateLimiter = parts().admission().rates();
        ConnectionGuard guard = parts().admission().connections();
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
        BinaryCalls binary = new BinaryCalls(calls, service, gateway.accounts());
        BinaryServer.Services shared = new BinaryServer.Services(
                binary, service, events, authentication, rateLimiter, guard, clock, loginTimeout);
        return prepare.apply(socketServer::check).compose(prepared -> listen(router, shared));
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
        // Stores the changes that the database does not have yet.
        return database == null ? Future.succeededFuture() : database.stop(vertx, storage.folder());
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
        ClientAdmission admission = parts().admission();
        admission.certificate().ifPresent(listener::certificate);
        Future<?> started = listener.start(router).onSuccess(server -> port = server.actualPort());
        OptionalInt binary = options.network().binaryPort();
        return binary.isEmpty()
                ? started
                : started.compose(server -> admission.listen(
                                vertx,
                                "gateway.binary-port",
                                options.address().withPort(binary.getAsInt()),
                                new BinaryServer(context, shared, telemetry).start()))
                        .onSuccess(actual -> binaryPort = actual);
    }
}
