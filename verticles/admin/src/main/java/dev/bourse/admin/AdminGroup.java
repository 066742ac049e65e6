package dev.bourse.admin;

import dev.bourse.admin.alerts.AnalysisChecks;
import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.CallsInProgress;
import dev.bourse.admin.call.Contexts;
import dev.bourse.admin.call.ExchangeView;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.database.AdminDatabase;
import dev.bourse.admin.users.FirstPassword;
import dev.bourse.admin.users.RandomIds;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessGuard;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.launch.DedicatedVertx;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.telemetry.Logging;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The API gateway of a signal service. It needs PostgreSQL, and no exchange. */
public final class AdminGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGroup.class);
    private static final int WORKERS = 4;
    private static final int MAX_REQUESTS = 4_096;

    private volatile Optional<Vertx> eventLoop = Optional.empty();
    private volatile Optional<Storage> storage = Optional.empty();
    private volatile Optional<Running> running = Optional.empty();

    private record Running(Context context, AdminServices services, GatewayEndpoint endpoint, Path folder) {}

    @Override
    public String name() {
        return "admin";
    }

    @Override
    public void check(Settings settings) {
        if (AdminOptions.from(settings).market().trading()) {
            settings.fault(
                    MarketOptions.TRADING,
                    "must be false for every process of a signal service, but is true."
                            + " An exchange runs the gateway instead of admin");
        }
        DatabaseOptions.from(settings, AdminDatabase.SCHEMA);
        RedisAddress.from(settings);
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        AdminOptions options = AdminOptions.from(settings);
        Optional<RedisAddress> redis = RedisAddress.from(settings);
        DatabaseOptions database = DatabaseOptions.from(settings, AdminDatabase.SCHEMA);
        Vertx vertx = DedicatedVertx.start(name(), WORKERS);
        eventLoop = Optional.of(vertx);
        return Storage.open(vertx, options.storage(), database, options.market(), node.clock())
                .onSuccess(opened -> storage = Optional.of(opened))
                .compose(opened ->
                        GatewayVerticle.deploy(vertx, verticle -> start(verticle, node, options, opened, redis)))
                .andThen(started -> running = Optional.ofNullable(started.result()))
                .onSuccess(started -> {
                    settings.follow(
                            NetworkOptions::rates,
                            started.services().admission().rates()::change);
                    LOG.info(
                            "admin: listening on {}",
                            options.address().withPort(started.endpoint().port()));
                });
    }

    private static Future<Running> start(
            GatewayVerticle verticle, Node node, AdminOptions options, Storage storage, Optional<RedisAddress> redis) {
        AdminContext context = new AdminContext(
                verticle.context(), ExchangeView.NONE, new Users(false), node.clock(), node.clock(), node.telemetry());
        Vertx vertx = context.vertx();
        Folder folder = storage.folder();
        AdminDatabase database = new AdminDatabase(
                storage.database(),
                storage.secret(),
                RandomIds.next(new SecureRandom()),
                options.identity().maxNonces(),
                options.storage().auditRetention(),
                node.clock());
        database.measure(node.telemetry());
        verticle.onStop(() -> database.stop(vertx, folder));
        verticle.onStop(() -> database.identity().stop(folder));
        AdminServices services = new AdminServices(context, options, database);
        return services.users()
                .follow(() -> {})
                .compose(loaded -> services.users().seemLost(folder))
                .compose(lost -> database.identity()
                        .watch(
                                folder,
                                options.storage().accepted(),
                                lost,
                                node.telemetry().health()))
                .compose(checked -> database.resume(vertx, folder))
                .onSuccess(resumed -> database.start(vertx))
                .onSuccess(resumed -> warnOfRegisteredUsers(options, context.users()))
                .compose(resumed -> services.users().ensureOperator(folder))
                .compose(ensured -> Contract.read(vertx, GatewayApi.GROUP))
                .compose(contract -> serve(services, context, contract, node, redis))
                .map(port -> new Running(
                        verticle.context(),
                        services,
                        GatewayEndpoint.of(options, port),
                        options.storage().folder()));
    }

    private static Future<Integer> serve(
            AdminServices services, AdminContext context, Contract contract, Node node, Optional<RedisAddress> redis) {
        AnalysisChecks checks = AnalysisChecks.ofCluster(node, context.context());
        List<Feature> features = services.features(
                checks,
                new ProcessSurvey(
                        context.vertx(), redis, Optional.of(node.vertx().eventBus())),
                redis.map(services::connect));
        Calls calls = services.calls(contract, new CallsInProgress(context.users(), MAX_REQUESTS, 1), checks, features);
        for (Call call : Call.values()) {
            if (!calls.has(call)) {
                calls.put(call, request -> Future.failedFuture(withoutTrading(call.operation())));
            }
        }
        features.forEach(Feature::start);
        UsersFeature users = services.users();
        Authentication authentication =
                new Authentication(users.sessions(), users.signatures(), serviceKey -> Optional.empty());
        return services.listen(
                Router.router(context.vertx()),
                calls,
                authentication,
                socket -> socket.fail(
                        AccessPolicy.modeOf(socket) == AccessPolicy.Mode.PRIVATE
                                        && !AccessGuard.hasCredentials(socket.request())
                                ? AccessPolicy.loginRequired()
                                : withoutTrading(GatewayApi.SOCKETS)));
    }

    private static Problem withoutTrading(String endpoint) {
        ErrorCode code = endpoint.equals(Call.DEMO.operation()) ? ErrorCode.DEMO_CLOSED : ErrorCode.NOT_ALLOWED;
        return Problem.of(code, endpoint + " requires trading.enabled, which is false");
    }

    /** Release 0.4.0 let strangers register, and only the operator can tell them from customers. */
    private static void warnOfRegisteredUsers(AdminOptions options, Users users) {
        long count = users.all().stream()
                .filter(user -> user.registered() && user.enabled())
                .count();
        if (options.access().isPrivate() && count > 0) {
            LOG.warn(
                    Logging.FOR_THE_TERMINAL,
                    "{} self-registered users can log in to this private service. Review them in the console",
                    count);
        }
    }

    /** How other groups in this process reach this one. */
    public LocalGateway local() {
        return new LocalGateway(
                after -> running.map(up -> Contexts.call(
                                up.context(),
                                () -> Future.succeededFuture(
                                        up.services().users().ended(after))))
                        .orElseGet(() -> Future.failedFuture("the admin group has not started")),
                () -> running.flatMap(up -> up.endpoint().origin()));
    }

    @Override
    public Optional<String> announcement() {
        return running.flatMap(up -> FirstPassword.hint(up.folder()));
    }

    @Override
    public Future<?> stop() {
        return eventLoop
                .map(GatewayVerticle::close)
                .orElseGet(Future::succeededFuture)
                .andThen(closed -> storage.ifPresent(Storage::close));
    }
}
