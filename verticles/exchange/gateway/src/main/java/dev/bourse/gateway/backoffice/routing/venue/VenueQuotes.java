package dev.bourse.gateway.backoffice.routing.venue;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The book of one venue, and the terms of trading there. Times are microseconds.
 *
 * @param time when the book was known to be current
 * @param latency the measured round trip to the venue
 * @param feeBps the taker fee
 * @param bids best first
 * @param asks best first
 */
public record VenueQuotes(
        String venue, Access access, long time, long latency, int feeBps, List<Quote> bids, List<Quote> asks) {
    /** The name of this exchange among the venues. */
    public static final String BOURSE = "bourse";

    /** The most levels on each side. */
    public static final int DEPTH = 50;

    /** The orders that a venue takes now. */
    public enum Access {
        /** Real orders and paper orders. */
        LIVE,
        /** Only paper orders, because the venue has no connector. */
        PAPER_ONLY,
        /** None, because the venue does not trade continuously. */
        CLOSED,
        /** None, because the book is too old. */
        STALE,
        /** None, because the book is not known. */
        UNAVAILABLE
    }

    /** The displayed quantity at a price. */
    public record Quote(BigDecimal price, BigDecimal quantity) {}

    /** A venue without a book. */
    public static VenueQuotes unavailable(String venue, int feeBps) {
        return new VenueQuotes(venue, Access.UNAVAILABLE, 0, 0, feeBps, List.of(), List.of());
    }

    /** The side with which an order trades. */
    public List<Quote> against(boolean buy) {
        return buy ? asks : bids;
    }

    /** The age of the book. It is 0 if the venue's clock is ahead. */
    public long age(long now) {
        return Math.max(0, now - time);
    }

    /** What an immediate order would get from this book, in whole lots. */
    public FillTotals fill(boolean buy, ChildOrder order, BigDecimal lot) {
        BigDecimal left = order.quantity();
        BigDecimal value = BigDecimal.ZERO;
        for (Quote quote : tradable(buy, Optional.of(order.price()), lot)) {
            BigDecimal taken = left.min(quote.quantity());
            value = value.add(taken.multiply(quote.price()));
            left = left.subtract(taken);
        }
        return new FillTotals(order.quantity().subtract(left), value, value.multiply(BigDecimal.valueOf(feeBps, 4)));
    }

    /** The levels within a limit, in whole lots. A part of a lot counts for the level that completes it. */
    List<Quote> tradable(boolean buy, Optional<BigDecimal> limit, BigDecimal lot) {
        List<Quote> levels = new ArrayList<>();
        BigDecimal carried = BigDecimal.ZERO;
        for (Quote quote : against(buy)) {
            if (quote.price().compareTo(limit.orElse(quote.price())) * (buy ? 1 : -1) > 0) {
                break;
            }
            carried = carried.add(quote.quantity());
            BigDecimal whole = carried.divide(lot, 0, RoundingMode.DOWN).multiply(lot);
            if (whole.signum() > 0) {
                levels.add(new Quote(quote.price(), whole));
                carried = carried.subtract(whole);
            }
        }
        return levels;
    }

    /** Only the levels that an order could reach if all of it were routed to this venue. */
    VenueQuotes reachedBy(boolean buy, BigDecimal quantity) {
        List<Quote> side = against(buy);
        int count = 0;
        for (BigDecimal left = quantity; count < side.size() && left.signum() > 0; count++) {
            left = left.subtract(side.get(count).quantity());
        }
        List<Quote> reached = side.subList(0, count);
        return new VenueQuotes(
                venue, access, time, latency, feeBps, buy ? List.of() : reached, buy ? reached : List.of());
    }
}
