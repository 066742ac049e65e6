package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentOrder;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import dev.bourse.gateway.backoffice.routing.venue.RouteRequest;
import dev.bourse.gateway.backoffice.routing.venue.RoutingDecision;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The books and the connectors of all venues. Books are fetched only when they are needed. */
final class Venues {
    private static final Logger LOG = LoggerFactory.getLogger(Venues.class);

    /** A venue gets no orders if its book has not changed for this time. */
    private static final long MAX_AGE_MICROS = 5_000_000;

    /** The cost of a second of latency, in basis points of the price. */
    private static final int LATENCY_BPS = 10;

    private final Map<RoutingOptions.Market, RecentFetch<VenueQuotes>> fetched = new HashMap<>();
    private final Set<RoutingOptions.Market> failing = new HashSet<>();
    private final VenueConnector paper = new PaperVenue(this::book);
    private final OwnVenue own;
    private final Map<String, VenueConnector> connectors;
    private final AnalysisBooks analysis;
    private final RoutingOptions options;
    private final Clock clock;

    /** @param connectors the venues that take real orders, by name */
    Venues(
            OwnVenue own,
            Map<String, VenueConnector> connectors,
            AnalysisBooks analysis,
            RoutingOptions options,
            Clock clock) {
        this.own = own;
        this.connectors = connectors;
        this.analysis = analysis;
        this.options = options;
        this.clock = clock;
    }

    ReadModel model() {
        return own.model();
    }

    /** The number of markets whose last book could not be fetched. */
    int failing() {
        return failing.size();
    }

    VenueConnector connector(VenueConnector.Ticket ticket) {
        return ticket.parent().paper()
                ? paper
                : Objects.requireNonNull(connectors.get(ticket.child().venue()), "the venue has no connector");
    }

    /** Routes a slice of an order by the current books. */
    Future<RoutingDecision> decide(ParentOrder order, BigDecimal quantity) {
        ParentInstruction parent = order.instruction();
        RouteRequest request = new RouteRequest(
                parent.buy(), quantity, parent.lot(), order.terms().limit(), parent.mode(), LATENCY_BPS);
        return book(parent.symbol()).map(book -> RoutingDecision.of(request, book));
    }

    /** The own book is read last, so that it does not age while another venue is slow. */
    Future<GlobalBook> book(String symbol) {
        List<Future<VenueQuotes>> others = options.markets().stream()
                .filter(market -> market.instrument().equals(symbol))
                .map(market -> fetched.computeIfAbsent(market, first -> new RecentFetch<>(clock, () -> fetch(market)))
                        .get())
                .toList();
        return Future.all(others)
                .compose(all -> own.quotes(symbol)
                        .map(bourse -> new GlobalBook(
                                clock.micros(),
                                Stream.concat(Stream.of(bourse), all.<VenueQuotes>list().stream())
                                        .toList())));
    }

    private Future<VenueQuotes> fetch(RoutingOptions.Market market) {
        return analysis.of(market.symbol())
                .map(books -> quotes(market, books))
                .onSuccess(quotes -> failing.remove(market))
                .otherwise(failure -> {
                    if (failing.add(market)) {
                        LOG.warn("routing without {} {}: {}", market.venue(), market.symbol(), failure.getMessage());
                    }
                    return VenueQuotes.unavailable(market.venue(), market.feeBps());
                });
    }

    private VenueQuotes quotes(RoutingOptions.Market market, JsonArray books) {
        Api.VenueBook book = books.stream()
                .map(each -> new Api.VenueBook((JsonObject) each))
                .filter(each ->
                        market.venue().equals(each.venue()) && each.time().isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the feed has no book"));
        long time = book.time().orElseThrow();
        VenueQuotes.Access access =
                connectors.containsKey(market.venue()) ? VenueQuotes.Access.LIVE : VenueQuotes.Access.PAPER_ONLY;
        // A venue that has answered no ping yet must not look fast.
        long latency = Math.min(MAX_AGE_MICROS, book.latencyMicros().orElse(MAX_AGE_MICROS));
        return new VenueQuotes(
                market.venue(),
                clock.micros() - time > MAX_AGE_MICROS ? VenueQuotes.Access.STALE : access,
                time,
                latency,
                market.feeBps(),
                VenueJson.readQuotes(book.bids()),
                VenueJson.readQuotes(book.asks()));
    }
}
