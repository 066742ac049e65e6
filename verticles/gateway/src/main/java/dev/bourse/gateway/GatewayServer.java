package dev.bourse.gateway;

import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.backoffice.accounts.AccountsFeature;
import dev.bourse.gateway.backoffice.alerts.AlertsFeature;
import dev.bourse.gateway.backoffice.console.ConsoleFeature;
import dev.bourse.gateway.backoffice.console.ReportedCommands;
import dev.bourse.gateway.backoffice.firms.FirmsFeature;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.market.MarketFeature;
import dev.bourse.gateway.backoffice.market.MarketUpdate;
import dev.bourse.gateway.backoffice.proposals.ProposalsFeature;
import dev.bourse.gateway.backoffice.restore.RedisStore;
import dev.bourse.gateway.backoffice.restore.UsersStore;
import dev.bourse.gateway.backoffice.routing.RoutingFeature;
import dev.bourse.gateway.backoffice.store.Folder;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.store.database.GatewayDatabase;
import dev.bourse.gateway.backoffice.store.memory.MemoryStores;
import dev.bourse.gateway.backoffice.users.RandomIds;
import dev.bourse.gateway.backoffice.users.SimulatedAccounts;
import dev.bourse.gateway.backoffice.users.UsersFeature;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Audit;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.CallsInProgress;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RateLimiter;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.gateway.call.ReportedReads;
import dev.bourse.gateway.identity.Users;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.GatewayApi;
import dev.bourse.gateway.restore.StoreChecks;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.trading.TradingFeature;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates and connects the components of the gateway on one context. Starts to listen after the users are loaded. */
public final class GatewayServer extends VerticleBase {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;
    private static final Duration REDIS_TIMEOUT = Duration.ofSeconds(5);

    private final GatewayOptions options;
    private final GatewayStores stores;
    private final Secret secret;
    private final Optional<DurableStores> durable;
    private final Function<Vertx, Future<Contract>> contracts;
    private final ExchangeAccess access;
    private final Clock clock;
    private final Telemetry telemetry;
    private final SecureRandom random;
    private final Optional<Node> node;
    private final Optional<Supplier<Future<Origin>>> web;
    private @Nullable OutputQueue queue;
    private @Nullable ExchangeService exchangeService;
    private @Nullable Authentication authentication;
    private @Nullable UsersFeature users;
    private volatile @Nullable UsersStore ofUsers;

    private @Nullable Function<MarketDefinition, Future<MarketUpdate.Result>> update;

    private volatile Optional<MarketUpdate.Result> updated = Optional.empty();
    private volatile @Nullable GatewayParts parts;
    private volatile int port;
    private volatile int binaryPort;

    /**
     * The connection to the exchange.
     *
     * @param commands accepts commands
     * @param outputs sends the outputs to the model
     * @param snapshots snapshots of the model
     * @param clock the time of the exchange
     */
    record ExchangeAccess(
            Exchange commands,
            Outputs outputs,
            ModelSnapshots snapshots,
            FollowedOutputs.Source readers,
            Clock clock) {}

    /** The stores that outlive the process, and so can get out of step with the exchange. */
    private record DurableStores(GatewayDatabase database, Folder folder) {}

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
        secret = storage.secret();
        GatewayDatabase database = new GatewayDatabase(
                storage.database(),
                secret,
                RandomIds.next(random),
                options.identity().signatures().maxNonces(),
                options.storage().auditRetention(),
                clock);
        database.measure(telemetry);
        stores = database;
        durable = Optional.of(new DurableStores(database, storage.folder()));
        contracts = own -> Contract.read(own, GatewayApi.GROUP);
        this.access = access;
        this.clock = clock;
        this.telemetry = telemetry;
        this.random = random;
        this.node = node;
        web = options.routing().web().map(origin -> () -> Future.succeededFuture(origin));
    }

    /** A gateway that keeps nothing outside its process. */
    GatewayServer(
            GatewayOptions options,
            MemoryStores stores,
            Contract contract,
            ExchangeAccess access,
            Clock clock,
            Telemetry telemetry,
            Optional<Supplier<Future<Origin>>> web) {
        this.options = options;
        this.web = web;
        this.stores = stores;
        this.access = access;
        this.clock = clock;
        this.telemetry = telemetry;
        secret = stores.secret();
        durable = Optional.empty();
        contracts = own -> Future.succeededFuture(contract);
        random = new SecureRandom();
        node = Optional.empty();
    }

    /** Begins a session without a password. Call it on the gateway's context. */
    JsonObject beginSession(String user) {
        return Objects.requireNonNull(users).beginSession(user);
    }

    Authentication authentication() {
        return Objects.requireNonNull(authentication);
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

    SimulatedAccounts simulatedAccounts() {
        return Objects.requireNonNull(users).simulatedAccounts();
    }

    /** Applies the assets and instruments of a market file. Thread-safe. */
    Future<MarketUpdate.Result> apply(MarketDefinition definition) {
        return Future.future(promise -> context.runOnContext(
                called -> Objects.requireNonNull(update).apply(definition).onComplete(promise)));
    }

    /** Tells the exchange how far the stores have got, while their connections are still open. Thread-safe. */
    Future<Void> prepareStop() {
        return Future.future(
                done -> context.runOnContext(called -> parts().stores().stop().onComplete(done)));
    }

    /** What the market file of the options has changed at the start. */
    Optional<MarketUpdate.Result> updated() {
        return updated;
    }

    /** What an operator has to look at after a restore, or an empty text. Thread-safe. */
    String restored() {
        UsersStore store = ofUsers;
        return store == null ? "" : store.summary();
    }

    /** Nobody can call the gateway before it has the rules of the market file. */
    private Future<Void> applyFile() {
        return options.definition()
                .map(definition -> apply(definition)
                        .onSuccess(result -> updated = Optional.of(result))
                        .<Void>mapEmpty())
                .orElseGet(Future::succeededFuture);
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

        Users known = new Users(!options.market().simulated());
        AccountAccess accounts = new AccountAccess(known, exchange);
        Audit audit = new Audit(stores.audit(), known, exchange, clock);
        FeatureContext gateway = new FeatureContext(
                context,
                exchange,
                known,
                accounts,
                audit,
                clock,
                access.clock(),
                telemetry,
                options.market().simulated());
        UsersFeature identity = new UsersFeature(gateway, options.identity(), stores, secret, random);
        users = identity;
        ClientAdmission admission =
                ClientAdmission.of(vertx, options, known, identity.signatures(), audit, clock, telemetry);
        parts = new GatewayParts(
                context,
                exchange,
                access.commands(),
                access.readers(),
                durable.isPresent() ? options.model().snapshots() : SnapshotOptions.none(),
                accounts,
                admission,
                new StoreChecks(gateway, stores.audit(), options.storage().accepted()),
                Optional.empty(),
                access.clock());
        durable.ifPresent(kept -> ofUsers =
                new UsersStore(gateway, identity.changes(), kept.database().market(), stores.audit()));
        follow(exchange);
        return options.servesApi()
                ? contracts.apply(vertx).compose(contract -> serve(contract, gateway, identity))
                : load(identity, Optional.empty(), () -> {});
    }

    /** Loads the users, begins to store what changes, and asks the exchange whether these are its stores. */
    private Future<Void> load(UsersFeature identity, Optional<RedisLink> redis, Runnable closeUnauthenticated) {
        return identity.follow(closeUnauthenticated)
                .compose(loaded -> whenDurable(kept -> kept.database()
                        .resume(vertx, kept.folder())
                        .onSuccess(resumed -> kept.database().start(vertx))))
                .onSuccess(resumed ->
                        parts().exchange().begin(options.market(), () -> whenDurable(kept -> checkStores(redis))))
                // An exchange in this process answers at once, so the first call need not be refused.
                .compose(begun -> options.exchange() == GatewayOptions.ExchangeKind.IN_PROCESS
                        ? parts().exchange().declared()
                        : Future.succeededFuture());
    }

    private Future<Void> checkStores(Optional<RedisLink> redis) {
        List<CheckedStore> checked = new ArrayList<>(List.of(Objects.requireNonNull(ofUsers)));
        redis.ifPresent(link -> checked.add(new RedisStore(link, options.redis().orElseThrow(), random)));
        return parts().stores().watch(checked).mapEmpty();
    }

    private Future<Void> whenDurable(Function<DurableStores, Future<Void>> step) {
        return durable.map(step).orElseGet(Future::succeededFuture);
    }

    private Future<?> serve(Contract contract, FeatureContext gateway, UsersFeature identity) {
        Optional<RedisLink> redis = options.redis()
                .map(address -> RedisLink.open(vertx, address, REDIS_TIMEOUT, connection -> Future.succeededFuture()));
        TradingFeature trading = new TradingFeature(gateway, parts().admission().rates());
        RoutingFeature routing = new RoutingFeature(gateway, options.routing(), stores.parents(), secret, node);
        long maxUnverifiedBytes = options.identity().registration().maxUnverifiedBytes();
        AccountsFeature accounts =
                new AccountsFeature(gateway, identity.changes(), stores, options.services(), maxUnverifiedBytes);
        RecordedTrades trades = new RecordedTrades(context, gateway.exchange(), access.readers());
        AlertsFeature alerts = new AlertsFeature(gateway, options.webhooks(), stores.alerts(), secret, web, node);
        // One entry for each folder.
        List<Feature> features = List.of(
                trading,
                accounts,
                identity,
                new ProposalsFeature(gateway, stores.proposals(), trades),
                new FirmsFeature(gateway, identity),
                new MarketFeature(gateway, redis, trades),
                routing,
                alerts,
                new ConsoleFeature(gateway, redis, newSurvey(), stores.proposals()));
        Calls calls = newCalls(contract, gateway, identity);
        redis.ifPresent(link -> new ReportedCommands(link, stores.audit()).start(vertx));
        features.forEach(feature -> feature.addTo(calls));
        durable.ifPresent(kept -> update =
                definition -> MarketUpdate.apply(gateway, calls, kept.database().market(), definition));
        authentication = new Authentication(identity.sessions(), identity.signatures(), options.services()::principal);
        return openDoors(
                calls,
                gateway,
                trading.events(),
                authentication,
                closeUnauthenticated -> load(identity, redis, closeUnauthenticated)
                        .compose(loaded -> applyFile())
                        .onSuccess(loaded -> routing.start())
                        .onSuccess(loaded -> accounts.start())
                        .onSuccess(loaded -> alerts.start())
                        .compose(loaded -> whenDurable(kept -> identity.ensureOperator(kept.folder()))));
    }

    private ProcessSurvey newSurvey() {
        return new ProcessSurvey(
                vertx, options.redis(), node.map(own -> own.vertx().eventBus()));
    }

    /** The calls that belong to no feature. */
    private Calls newCalls(Contract contract, FeatureContext gateway, UsersFeature identity) {
        Calls calls = new Calls(
                        gateway.exchange(),
                        contract,
                        gateway.audit(),
                        identity.secondFactors(),
                        telemetry.hop("gateway"),
                        new CallsInProgress(
                                gateway.users(), options.model().limits().maxInFlight()))
                .putIndependent(Call.CONTRACT, request -> Future.succeededFuture(Reply.ok(contract.document())))
                .putIndependent(Call.TIME, request -> Future.succeededFuture(Reply.ok(time())));
        ReportedReads reads = new ReportedReads(
                stores.audit(), gateway.users(), clock, options.storage().auditReads());
        return calls.putIndependent(Call.RECORD_READ, reads::record);
    }

    /** @param prepare see {@link Doors#open} */
    private Future<?> openDoors(
            Calls calls,
            FeatureContext gateway,
            EventStreams events,
            Authentication authentication,
            Function<Runnable, Future<Void>> prepare) {

        Doors doors = new Doors(gateway, options, parts().admission());
        parts = parts().with(new GatewayParts.Api(calls, events, doors::listener));
        return doors.open(calls, events, authentication, prepare).onSuccess(opened -> {
            port = doors.port();
            binaryPort = doors.binaryPort();
        });
    }

    private JsonObject time() {
        return new JsonObject().put("time", clock.micros());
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
        return whenDurable(kept -> kept.database().stop(vertx, kept.folder()));
    }

    private void follow(ExchangeService service) {
        OutputQueue outputQueue = new OutputQueue(options.model().queue(), context, service);
        queue = outputQueue;
        telemetry.gauge("gateway.outputs.waiting", "outputs that wait to be applied to the model", outputQueue::size);
        exchangeService = service;
        telemetry.health().ready("outputs", () -> readiness(service));
        telemetry
                .health()
                .live(
                        "outputs",
                        () -> service.failure().isEmpty()
                                ? Health.Status.up("followed")
                                : Health.Status.down(service.failure()));
        access.outputs().follow(service, outputQueue);
        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> service.snapshot(access.snapshots(), outputQueue));
        telemetry.health().live("exchange", () -> liveness(service));
    }

    /** A refusal at the start ends the process in its own way. */
    private static Health.Status liveness(ExchangeService service) {
        return service.failure().isEmpty() || service.declared().failed()
                ? Health.Status.up("follows the exchange")
                : Health.Status.down("the gateway cannot go on: " + service.failure());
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
}
