package dev.bourse.gateway;

import dev.bourse.admin.GatewayVerticle;
import dev.bourse.admin.Storage;
import dev.bourse.admin.alerts.AnalysisChecks;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.users.RandomIds;
import dev.bourse.gateway.backoffice.market.MarketCopy;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.market.MarketUpdate;
import dev.bourse.gateway.backoffice.restore.RedisStore;
import dev.bourse.gateway.backoffice.restore.UsersStore;
import dev.bourse.gateway.backoffice.routing.AnalysisBooks;
import dev.bourse.gateway.backoffice.routing.RoutingOptions;
import dev.bourse.gateway.backoffice.store.database.GatewayDatabase;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A gateway whose stores outlive its process: PostgreSQL, a folder, and Redis if there is one. They can get out of step
 * with the exchange, so the gateway checks them before it accepts calls. Runs on the context of its verticle.
 */
final class DurableGateway {

    private final GatewayOptions options;
    private final Vertx vertx;
    private final Folder folder;
    private final GatewayDatabase database;
    private final Gateway gateway;
    private final UsersStore usersStore;

    /**
     * The API of a gateway that listens.
     *
     * @param updated what the market file of the options has changed at the start
     */
    record Api(GatewayServer server, Listeners.Ports ports, Optional<MarketUpdate.Result> updated) {}

    DurableGateway(
            GatewayVerticle verticle,
            GatewayOptions options,
            Storage storage,
            ExchangeAccess access,
            Clock clock,
            Telemetry telemetry) {
        this.options = options;
        vertx = verticle.context().owner();
        folder = storage.folder();
        database = new GatewayDatabase(
                storage.database(),
                storage.secret(),
                RandomIds.next(new SecureRandom()),
                options.admin().identity().maxNonces(),
                options.admin().storage().auditRetention(),
                clock);
        database.measure(telemetry);
        gateway = new Gateway(verticle.context(), options, database, access, clock, telemetry);
        usersStore = new UsersStore(gateway.context(), gateway.users().changes(), database.market(), database.audit());
        verticle.onStop(gateway::stop);
        // Stores the changes that the database does not have yet.
        verticle.onStop(() -> database.stop(vertx, folder));
    }

    Gateway gateway() {
        return gateway;
    }

    /** Starts without the API, for a process that offers another protocol. */
    Future<GatewayServices> startWithoutApi() {
        gateway.follow();
        return load(List.of(usersStore), () -> {}).map(loaded -> gateway.services(Optional.empty()));
    }

    /**
     * Starts with the API. Nobody can call it before the exchange has the rules of the market file.
     *
     * @param node the member of the cluster in this process
     */
    Future<Api> start(Optional<RedisAddress> redisAddress, Optional<Node> node) {
        gateway.follow();
        return Contract.read(vertx, GatewayApi.GROUP).compose(contract -> {
            List<CheckedStore> checked = new ArrayList<>(List.of(usersStore));
            Optional<RedisLink> redis = redisAddress.map(this::connect);
            redis.ifPresent(link -> checked.add(new RedisStore(link, redisAddress.orElseThrow(), new SecureRandom())));
            ProcessSurvey survey = new ProcessSurvey(
                    vertx, redisAddress, node.map(own -> own.vertx().eventBus()));
            GatewayServer server = new GatewayServer(
                    gateway, contract, new GatewayServer.RemoteServices(checks(node), books(node), survey, redis));
            return load(checked, server::closeUnauthenticated)
                    .compose(loaded -> applyMarketFile(server))
                    .compose(updated -> gateway.users()
                            .ensureOperator(folder)
                            .compose(ensured -> server.start())
                            .map(ports -> new Api(server, ports, updated)));
        });
    }

    /** Applies the assets and instruments of a market file. */
    Future<MarketUpdate.Result> apply(GatewayServer server, MarketDefinition definition) {
        return MarketUpdate.apply(gateway.context(), server.calls(), database.market(), definition);
    }

    /** A summary for the operator to review after a restore, or an empty text. Thread-safe. */
    String restored() {
        return usersStore.summary();
    }

    /** Loads the users, starts storing changes, and checks with the exchange that these are its stores. */
    private Future<Void> load(List<CheckedStore> checked, Runnable closeUnauthenticated) {
        ExchangeService exchange = gateway.exchange();
        return gateway.users()
                .follow(closeUnauthenticated)
                .compose(loaded -> database.identity().load())
                .compose(loaded -> database.resume(vertx, folder))
                .compose(resumed -> {
                    database.start(vertx);
                    exchange.begin(
                            options.admin().market(),
                            () -> gateway.storeChecks().watch(checked));
                    // An exchange in this process answers at once, so the first call need not be refused.
                    return options.exchange() == GatewayOptions.ExchangeKind.IN_PROCESS
                            ? exchange.declared()
                            : Future.succeededFuture();
                });
    }

    private Future<Optional<MarketUpdate.Result>> applyMarketFile(GatewayServer server) {
        return options.definition()
                .map(definition -> apply(server, definition).map(result -> Optional.of(result)))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    /** Connects to Redis, starts copying the instruments to it, and moves its command log to the audit log. */
    private RedisLink connect(RedisAddress address) {
        RedisLink link = gateway.admin().connect(address);
        new MarketCopy(gateway.exchange(), link).start(vertx);

        return link;
    }

    private AnalysisChecks checks(Optional<Node> node) {
        Context context = gateway.context().context();
        return options.routing()
                .web()
                .map(web -> AnalysisChecks.ofWeb(vertx, context, () -> Future.succeededFuture(web)))
                .or(() -> node.map(own -> AnalysisChecks.ofCluster(own, context)))
                .orElse(AnalysisChecks.NONE);
    }

    private AnalysisBooks books(Optional<Node> node) {
        RoutingOptions routing = options.routing();
        return routing.web()
                .map(web -> AnalysisBooks.ofWeb(vertx, web, routing.timeout()))
                .or(() -> node.map(
                        own -> AnalysisBooks.ofCluster(own, gateway.context().context(), routing.timeout())))
                .orElse(AnalysisBooks.NONE);
    }
}
