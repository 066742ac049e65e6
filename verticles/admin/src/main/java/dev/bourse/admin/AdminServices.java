package dev.bourse.admin;

import dev.bourse.admin.alerts.AlertsFeature;
import dev.bourse.admin.alerts.AnalysisChecks;
import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Audit;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.CallsInProgress;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.call.FormulaAccess;
import dev.bourse.admin.call.ReportedReads;
import dev.bourse.admin.console.ConsoleFeature;
import dev.bourse.admin.console.ReportedCommands;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.admin.store.AdminStores;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.PublishedEngines;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.http.AllowedOrigins;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Users, sessions, API keys, the audit log, alerts and the console, wired together. {@link AdminGroup} serves them
 * alone, and an exchange's gateway adds trading. Runs on one context.
 */
public final class AdminServices {
    private static final Duration REDIS_TIMEOUT = Duration.ofSeconds(5);

    private final AdminContext context;
    private final AdminOptions options;
    private final AdminStores stores;
    private final Audit audit;
    private final UsersFeature users;
    private final ClientAdmission admission;

    public AdminServices(AdminContext context, AdminOptions options, AdminStores stores) {
        this.context = context;
        this.options = options;
        this.stores = stores;
        audit = new Audit(stores.audit(), context.users(), context.exchange(), context.clock());
        users = new UsersFeature(context, options.identity(), stores, new SecureRandom());
        admission = ClientAdmission.of(
                context.vertx(),
                options,
                context.users(),
                users.signatures(),
                audit,
                context.clock(),
                context.telemetry());
    }

    public UsersFeature users() {
        return users;
    }

    public ClientAdmission admission() {
        return admission;
    }

    /** Connects to Redis, and starts moving its log of CLI commands to the audit log. */
    public RedisLink connect(RedisAddress address) {
        RedisLink link =
                RedisLink.open(context.vertx(), address, REDIS_TIMEOUT, connection -> Future.succeededFuture());
        new ReportedCommands(link, stores.audit()).start(context.vertx());
        return link;
    }

    /**
     * Creates the features that need no exchange.
     *
     * @param checks evaluates the conditions of alerts
     * @param survey queries all processes
     * @param redis has the shared configuration and the failure drills
     */
    public List<Feature> features(AnalysisChecks checks, ProcessSurvey survey, Optional<RedisLink> redis) {
        return List.of(
                users,
                new AlertsFeature(context, options.webhooks(), stores, checks, formulas(checks)),
                new ConsoleFeature(context, redis, survey));
    }

    /** Creates the request dispatcher, with the handlers of these features. */
    public Calls calls(Contract contract, CallsInProgress quota, AnalysisChecks checks, List<Feature> features) {
        Clock clock = context.clock();
        ReportedReads reads = new ReportedReads(
                stores.audit(), context.users(), clock, options.storage().auditReads());
        Calls calls = new Calls(
                        context.exchange(),
                        contract,
                        audit,
                        users.secondFactors(),
                        context.telemetry().hop("gateway"),
                        quota,
                        formulas(checks))
                .putIndependent(Call.CONTRACT, request -> Future.succeededFuture(Reply.ok(contract.document())))
                .putIndependent(
                        Call.TIME,
                        request -> Future.succeededFuture(Reply.ok(new Api.ServerTime().time(clock.micros()))))
                .putIndependent(Call.RECORD_READ, reads::record);
        features.forEach(feature -> feature.addTo(calls));
        return calls;
    }

    private FormulaAccess formulas(AnalysisChecks checks) {
        return new FormulaAccess(options.access().mode(), new PublishedEngines(context.vertx(), checks::published));
    }

    /** Adds the REST API to a router, and starts listening. Returns the port. */
    public Future<Integer> listen(
            Router router, Calls calls, Authentication authentication, Handler<RoutingContext> sockets) {
        router.route().handler(options.access());
        new GatewayApi(
                        calls,
                        authentication,
                        admission.rates(),
                        context.clock(),
                        options.network().sizes(),
                        context.telemetry())
                .mount(router, context.vertx(), calls.contract(), sockets);
        context.vertx().setPeriodic(1_000, timer -> admission.connections().closeSlow());
        return listener("gateway", options.address()).start(router).map(HttpServer::actualPort);
    }

    /** @param settings prefix of the settings that have the address */
    public HttpListener listener(String settings, HostPort address) {
        HttpServerOptions http = HttpListener.bounded(address)
                // ConnectionGuard closes idle connections.
                .setIdleTimeout(0)
                .setSslHandshakeTimeout(
                        options.network().connections().headTimeout().toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setUseAlpn(false);
        NetworkOptions network = options.network();
        HttpListener listener = new HttpListener(
                        context.vertx(),
                        settings,
                        http,
                        new HttpOptions(network.hosts(), network.connections().proxies()))
                .clock(context.clock())
                .guard(admission.connections())
                .origins(new AllowedOrigins(network::origins));
        admission.certificate().ifPresent(listener::certificate);
        return listener;
    }
}
