package dev.bourse.gateway.backoffice.routing.venue;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * A quantity to place now.
 *
 * @param lot the step of quantities
 * @param limit the worst price, without fee
 * @param latencyBps the cost of a second of latency, in basis points of the price
 */
public record RouteRequest(
        boolean buy, BigDecimal quantity, BigDecimal lot, Optional<BigDecimal> limit, Mode mode, int latencyBps) {
    /** How the child orders are executed. */
    public enum Mode {
        /** They take liquidity at the venues that accept real orders. */
        LIVE,
        /** They are simulated, at all venues. */
        PAPER,
        /** One real order rests at Bourse with the limit as its price. */
        RESTING
    }

    boolean mayUse(VenueQuotes venue) {
        boolean live = venue.access() == VenueQuotes.Access.LIVE;
        return switch (mode) {
            case LIVE -> live;
            case PAPER -> live || venue.access() == VenueQuotes.Access.PAPER_ONLY;
            case RESTING -> live && venue.venue().equals(VenueQuotes.BOURSE);
        };
    }

    /** What a unit costs with fee and latency. Proceeds are negative costs, so less is better on both sides. */
    BigDecimal cost(VenueQuotes venue, BigDecimal price) {
        BigDecimal bps = BigDecimal.valueOf(venue.latency() * latencyBps, 6).add(BigDecimal.valueOf(venue.feeBps()));
        return price.multiply(bps).movePointLeft(4).add(buy ? price : price.negate());
    }
}
