package dev.bourse.gateway.backoffice.routing.venue;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The child orders for a request, with all inputs from which they follow.
 *
 * @param book the levels that the request could reach at each venue
 * @param children cheapest venue first
 */
public record RoutingDecision(RouteRequest request, GlobalBook book, List<ChildOrder> children) {
    /** The version of the rule in {@link #of}. Records name it, so a changed rule needs the next one. */
    public static final int RULE = 1;

    private static final Comparator<Offer> CHEAPEST_FIRST = Comparator.comparing(Offer::cost)
            .thenComparingLong(offer -> offer.at().latency())
            .thenComparing(offer -> offer.at().venue());

    private record Offer(VenueQuotes at, VenueQuotes.Quote quote, BigDecimal cost) {}

    /** Takes the cheapest levels of all usable venues until the quantity is reached. */
    public static RoutingDecision of(RouteRequest request, GlobalBook book) {
        List<VenueQuotes> reached = book.venues().stream()
                .map(venue -> venue.reachedBy(request.buy(), request.quantity()))
                .toList();
        List<VenueQuotes> usable = reached.stream().filter(request::mayUse).toList();
        List<ChildOrder> children =
                request.mode() == RouteRequest.Mode.RESTING ? rest(request, usable) : sweep(request, usable);
        return new RoutingDecision(request, new GlobalBook(book.time(), reached), children);
    }

    /** Returns true if the inputs give these child orders again. */
    public boolean isReproducible() {
        return of(request, book).children.equals(children);
    }

    private static List<ChildOrder> rest(RouteRequest request, List<VenueQuotes> venues) {
        BigDecimal price = request.limit().orElseThrow();
        return venues.stream()
                .map(venue -> new ChildOrder(venue.venue(), request.quantity(), price))
                .toList();
    }

    private static List<ChildOrder> sweep(RouteRequest request, List<VenueQuotes> venues) {
        List<Offer> offers = venues.stream()
                .flatMap(venue -> venue.tradable(request.buy(), request.limit(), request.lot()).stream()
                        .map(quote -> new Offer(venue, quote, request.cost(venue, quote.price()))))
                .sorted(CHEAPEST_FIRST)
                .toList();
        Map<String, ChildOrder> children = new LinkedHashMap<>();
        BigDecimal left = request.quantity();
        for (Offer offer : offers) {
            if (left.signum() == 0) {
                break;
            }
            String venue = offer.at().venue();
            BigDecimal taken = left.min(offer.quote().quantity());
            children.merge(
                    venue,
                    new ChildOrder(venue, taken, offer.quote().price()),
                    (better, worse) -> new ChildOrder(venue, better.quantity().add(taken), worse.price()));
            left = left.subtract(taken);
        }
        return List.copyOf(children.values());
    }
}
