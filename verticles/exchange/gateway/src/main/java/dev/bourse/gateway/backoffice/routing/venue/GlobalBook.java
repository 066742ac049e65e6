package dev.bourse.gateway.backoffice.routing.venue;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;

/** The books of all venues for one instrument, at a time in microseconds. It can be crossed. */
public record GlobalBook(long time, List<VenueQuotes> venues) {
    /** A price level of one venue, with the age of its book in microseconds. */
    public record Level(String venue, BigDecimal price, BigDecimal quantity, long age) {}

    /** The best levels of a side. At the same price, the younger book comes first. */
    public List<Level> levels(boolean bids, int depth) {
        Comparator<Level> lowestFirst = Comparator.comparing(Level::price);
        return venues.stream()
                .flatMap(venue -> venue.against(!bids).stream()
                        .map(quote -> new Level(venue.venue(), quote.price(), quote.quantity(), venue.age(time))))
                .sorted((bids ? lowestFirst.reversed() : lowestFirst).thenComparingLong(Level::age))
                .limit(depth)
                .toList();
    }
}
