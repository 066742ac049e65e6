package dev.bourse.gateway;

import dev.bourse.admin.AdminServices;
import dev.bourse.admin.ClientAdmission;
import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Audit;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.users.GatewayExchangeView;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.gateway.restore.StoreChecks;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What every protocol needs: the model of the exchange, the users, and the admission of clients. It opens no port, so a
 * FIX process uses it alone, and {@link GatewayServer} adds the API. Runs on the context of its verticle.
 */
final class Gateway {
    /** The name of the group, and of the snapshots of its model. */
    static final String NAME = "gateway";

    private static final long SNAPSHOT_CHECK_MILLIS = 1_000;
    static final int MAX_WAITING_OUTPUTS = 65_536;

    private final GatewayOptions options;
    private final GatewayStores stores;
    private final ExchangeAccess access;
    private final ExchangeService exchange;
    private final OutputQueue queue;
    private final FeatureContext context;
    private final AdminServices admin;
    private final StoreChecks storeChecks;

    private @Nullable Future<EntryGateway> orderEntry;

    /** @param clock the time of clients */
    Gateway(
            Context vertxContext,
            GatewayOptions options,
            GatewayStores stores,
            ExchangeAccess access,
            Clock clock,
            Telemetry telemetry) {
        this.options = options;
        this.stores = stores;
        this.access = access;
        Vertx vertx = vertxContext.owner();
        exchange = new ExchangeService(
                vertxContext, vertx, access.commands(), options.model().limits(), telemetry);
        queue = new OutputQueue(MAX_WAITING_OUTPUTS, vertxContext, exchange);
        Users known = new Users(options.admin().market().real(), ConcurrentHashMap::new);
        AccountAccess accounts = new AccountAccess(known, exchange);
        admin = new AdminServices(
                new AdminContext(
                        vertxContext, new GatewayExchangeView(exchange), known, clock, access.clock(), telemetry),
                options.admin(),
                stores);
        Audit audit = admin.admission().audit();
        context = new FeatureContext(
                vertxContext,
                exchange,
                known,
                accounts,
                audit,
                clock,
                access.clock(),
                telemetry,
                options.admin().market());

        storeChecks = new StoreChecks(
                context, stores.audit(), options.admin().storage().accepted());
    }

    /** Starts order entry with the first call. Completes on any thread. */
    Future<EntryGateway> orderEntry() {
        if (orderEntry == null) {
            orderEntry = access.orderEntry().apply(this);
        }
        return orderEntry;
    }

    QueryModel queryModel() {
        return new LocalQueryModel(context.context(), exchange);
    }

    GatewayOptions options() {
        return options;
    }

    GatewayStores stores() {
        return stores;
    }

    FeatureContext context() {
        return context;
    }

    ExchangeService exchange() {
        return exchange;
    }

    FollowedOutputs.Source readers() {
        return access.readers();
    }

    UsersFeature users() {
        return admin.users();
    }

    AdminServices admin() {
        return admin;
    }

    ClientAdmission admission() {
        return admin.admission();
    }

    StoreChecks storeChecks() {
        return storeChecks;
    }

    GatewayServices services(Optional<GatewayServices.Api> api) {
        return new GatewayServices(
                context.context(),
                exchange,
                access.commands(),
                this::orderEntry,
                access.readers(),
                options.exchange() == GatewayOptions.ExchangeKind.SEQUENCER
                        ? options.model().snapshots()
                        : SnapshotOptions.none(),
                context.accounts(),
                admission(),
                api,
                access.clock());
    }

    /** Begins to apply the outputs of the exchange to the model. */
    void follow() {
        Telemetry telemetry = context.telemetry();
        telemetry.gauge("gateway.outputs.waiting", "Outputs waiting to be applied to the model", queue::size);
        exchange.measure(telemetry);
        telemetry.health().ready("outputs", () -> readiness(exchange));
        telemetry.health().live("outputs", this::outputsLiveness);
        telemetry.health().live("exchange", () -> exchangeLiveness(exchange));
        access.outputs().follow(exchange, queue);
        context.vertx().setPeriodic(SNAPSHOT_CHECK_MILLIS, timer -> {
            exchange.snapshot(access.snapshots(), queue);
            exchange.demand().check();
        });
    }

    /** Stops following the exchange. */
    Future<Void> stop() {
        return stop(access.outputs(), exchange, queue);
    }

    static Future<Void> stop(Outputs outputs, ExchangeService exchange, OutputQueue queue) {
        outputs.close();
        exchange.close();
        queue.close();
        return Future.succeededFuture();
    }

    static Health.Status readiness(ExchangeService exchange) {
        String applied = "output " + exchange.model().applied() + " applied";
        if (!exchange.failure().isEmpty()) {
            return Health.Status.down(exchange.failure());
        }
        return exchange.isCurrent()
                ? Health.Status.up(applied)
                : Health.Status.down(applied + ", waiting for outputs from before startup");
    }

    private Health.Status outputsLiveness() {
        return exchange.failure().isEmpty() ? Health.Status.up("followed") : Health.Status.down(exchange.failure());
    }

    /** A refusal at the start does not count as down, because it already ends the process. */
    static Health.Status exchangeLiveness(ExchangeService exchange) {
        return exchange.failure().isEmpty() || exchange.declared().failed()
                ? Health.Status.up("following the exchange")
                : Health.Status.down("the gateway cannot continue: " + exchange.failure());
    }
}
