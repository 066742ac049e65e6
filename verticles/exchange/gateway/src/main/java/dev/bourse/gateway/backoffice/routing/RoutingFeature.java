package dev.bourse.gateway.backoffice.routing;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import java.util.Map;

/** Orders that are routed to the best venue, or that an algorithm executes in slices. */
public final class RoutingFeature implements Feature {
    private final FeatureContext gateway;
    private final RoutingOptions options;
    private final ParentStore store;
    private final Venues venues;
    private final DecisionRecords records;
    private final ParentRights rights;
    private final ParentRunner runner;
    private final ParentScheduler scheduler;

    /**
     * @param secret seals the records of decisions
     * @param books has the books of other venues
     */
    public RoutingFeature(
            FeatureContext gateway, RoutingOptions options, ParentStore store, Secret secret, AnalysisBooks books) {
        this.gateway = gateway;
        this.options = options;
        this.store = store;
        ExchangeService exchange = gateway.exchange();
        Clock clock = gateway.marketClock();
        OwnVenue own = new OwnVenue(exchange::model, exchange::submitAndApply, clock);
        venues = new Venues(own, Map.of(VenueQuotes.BOURSE, own), books, options, clock);
        records = new DecisionRecords(secret);
        rights = new ParentRights(gateway.users(), gateway.accounts(), exchange::model, gateway.clock());
        runner = new ParentRunner(store, venues, records, rights::refusalOf, clock, gateway.telemetry());
        scheduler =
                new ParentScheduler(gateway.vertx(), store, runner, exchange::isCurrent, clock, gateway.telemetry());
        gateway.telemetry()
                .gauge(
                        "routing.books.unavailable",
                        "External markets whose latest order book could not be fetched",
                        venues::failing);
    }

    @Override
    public void addTo(Calls calls) {
        new RoutingCalls(gateway, store, options.maxOpen(), venues, records, rights, runner).addTo(calls);
    }

    /** Begins to run the stored orders. One whose user no longer exists is cancelled. */
    @Override
    public void start() {
        scheduler.start();
    }
}
