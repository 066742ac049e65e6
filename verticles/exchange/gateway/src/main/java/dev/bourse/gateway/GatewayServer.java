package dev.bourse.gateway;

import dev.bourse.admin.alerts.AnalysisChecks;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.CallsInProgress;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.gateway.backoffice.accounts.AccountsFeature;
import dev.bourse.gateway.backoffice.console.TradingConsoleFeature;
import dev.bourse.gateway.backoffice.firms.FirmsFeature;
import dev.bourse.gateway.backoffice.market.MarketFeature;
import dev.bourse.gateway.backoffice.proposals.ProposalsFeature;
import dev.bourse.gateway.backoffice.routing.AnalysisBooks;
import dev.bourse.gateway.backoffice.routing.RoutingFeature;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.users.SimulatedAccounts;
import dev.bourse.gateway.backoffice.users.TradersFeature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.ReadBarrier;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.gateway.trading.TradingFeature;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The API of a gateway: the calls of all features, by REST, WebSocket and the binary protocol. Runs on its context. */
final class GatewayServer {

    private final List<Feature> features = new ArrayList<>();
    private final TradersFeature traders;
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
        long maxUnverifiedBytes = options.admin().identity().registration().maxUnverifiedBytes();
        traders = new TradersFeature(
                context, users, options.admin().identity().registration().unverifiedLifetime());
        features.addAll(
                gateway.admin().features(remoteServices.checks(), remoteServices.survey(), remoteServices.redis()));
        // One entry for each folder.
        features.addAll(List.of(
                trading,
                new AccountsFeature(context, users.changes(), stores, options.services(), maxUnverifiedBytes),
                traders,
                new ProposalsFeature(context, stores.proposals(), trades),
                new FirmsFeature(context, users),
                new MarketFeature(context, trades),
                new RoutingFeature(
                        context, options.routing(), stores.parents(), stores.secret(), remoteServices.books()),
                new TradingConsoleFeature(context, remoteServices.survey(), stores.proposals())));
        CallsInProgress quota = new CallsInProgress(
                context.users(), options.model().limits().maxInFlight(), ExchangeClient.MAX_TOGETHER);
        calls = gateway.admin().calls(contract, quota, remoteServices.checks(), features);
        if (options.exchange() == GatewayOptions.ExchangeKind.SEQUENCER) {
            new ReadBarrier(context).addTo(calls);
        }

        authentication = new Authentication(users.sessions(), users.signatures(), options.services()::principal);
        listeners = new Listeners(gateway, calls, trading.events(), authentication);
        services = gateway.services(
                Optional.of(new GatewayServices.Api(calls, trading.events(), gateway.admin()::listener)));
    }

    SimulatedAccounts simulatedAccounts() {
        return traders.simulatedAccounts();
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
