package dev.bourse.gateway;

import dev.bourse.admin.alerts.AlertsFeature;
import dev.bourse.admin.alerts.AnalysisChecks;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.CallsInProgress;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.call.ReportedReads;
import dev.bourse.admin.console.ConsoleFeature;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.gateway.backoffice.accounts.AccountsFeature;
import dev.bourse.gateway.backoffice.firms.FirmsFeature;
import dev.bourse.gateway.backoffice.market.MarketFeature;
import dev.bourse.gateway.backoffice.proposals.ProposalsFeature;
import dev.bourse.gateway.backoffice.routing.AnalysisBooks;
import dev.bourse.gateway.backoffice.routing.RoutingFeature;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.ReadBarrier;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.gateway.trading.TradingFeature;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** The API of a gateway: the calls of all features, by REST, WebSocket and the binary protocol. Runs on its context. */
final class GatewayServer {
    /** A signal service rejects these requests, so it has no listings, accounts or money to trade with. */
    private static final List<Call> TRADING_CALLS =
            List.of(Call.ADD_ASSET, Call.ADD_INSTRUMENT, Call.OPEN_ACCOUNT, Call.DEPOSIT, Call.PLACE_ORDER);

    private final List<Feature> features;
    private final Calls calls;
    private final Authentication authentication;
    private final Listeners listeners;
    private final GatewayServices services;

    /**
     * How features reach the other processes of Bourse.
     *
     * @param checks evaluates the conditions of alerts
     * @param books has the books of other venues
     * @param survey asks all processes for their state
     * @param redis has the shared configuration and the failure drills
     */
    record RemoteServices(
            AnalysisChecks checks, AnalysisBooks books, ProcessSurvey survey, Optional<RedisLink> redis) {}

    GatewayServer(Gateway gateway, Contract contract, RemoteServices remoteServices) {
        GatewayOptions options = gateway.options();
        GatewayStores stores = gateway.stores();
        FeatureContext context = gateway.context();
        UsersFeature users = gateway.users();
        TradingFeature trading = new TradingFeature(context, gateway.admission().rates());
        RecordedTrades trades = new RecordedTrades(context.context(), context.exchange(), gateway.readers());
        long maxUnverifiedBytes = options.identity().registration().maxUnverifiedBytes();
        // One entry for each folder.
        features = List.of(
                trading,
                new AccountsFeature(context, users.changes(), stores, options.services(), maxUnverifiedBytes),
                users,
                new ProposalsFeature(context, stores.proposals(), trades),
                new FirmsFeature(context, users),
                new MarketFeature(context, trades),
                new RoutingFeature(
                        context, options.routing(), stores.parents(), stores.secret(), remoteServices.books()),
                new AlertsFeature(
                        context, options.webhooks(), stores.alerts(), stores.secret(), remoteServices.checks()),
                new ConsoleFeature(context, remoteServices.redis(), remoteServices.survey(), stores.proposals()));
        calls = newCalls(gateway, contract);
        for (Feature feature : features) {
            feature.addTo(calls);
        }
        if (options.exchange() == GatewayOptions.ExchangeKind.SEQUENCER) {
            new ReadBarrier(context).addTo(calls);
        }
        if (!options.market().trading()) {
            TRADING_CALLS.forEach(call -> calls.guard(
                    call,
                    (request, handler) -> Future.failedFuture(Problem.of(
                            ErrorCode.NOT_ALLOWED, call.operation() + " requires trading.enabled, which is false"))));
        }
        authentication = new Authentication(users.sessions(), users.signatures(), options.services()::principal);
        listeners = new Listeners(gateway, calls, trading.events(), authentication);
        services = gateway.services(Optional.of(new GatewayServices.Api(calls, trading.events(), listeners::listener)));
    }

    /** The calls that belong to no feature. */
    private static Calls newCalls(Gateway gateway, Contract contract) {
        GatewayOptions options = gateway.options();
        FeatureContext context = gateway.context();
        Clock clock = context.clock();
        ReportedReads reads = new ReportedReads(
                gateway.stores().audit(),
                context.users(),
                clock,
                options.storage().auditReads());
        return new Calls(
                        context.exchange(),
                        contract,
                        context.audit(),
                        gateway.users().secondFactors(),
                        context.telemetry().hop("gateway"),
                        new CallsInProgress(
                                context.users(), options.model().limits().maxInFlight()))
                .putIndependent(Call.CONTRACT, request -> Future.succeededFuture(Reply.ok(contract.document())))
                .putIndependent(
                        Call.TIME,
                        request -> Future.succeededFuture(Reply.ok(new Api.ServerTime().time(clock.micros()))))
                .putIndependent(Call.RECORD_READ, reads::record);
    }

    Calls calls() {
        return calls;
    }

    Authentication authentication() {
        return authentication;
    }

    GatewayServices services() {
        return services;
    }

    /** Closes the connections whose session or key has ended. */
    void closeUnauthenticated() {
        listeners.checkSockets();
    }

    /** Starts the features and opens the ports. The users must be loaded. */
    Future<Listeners.Ports> start() {
        features.forEach(Feature::start);
        return listeners.open();
    }
}
