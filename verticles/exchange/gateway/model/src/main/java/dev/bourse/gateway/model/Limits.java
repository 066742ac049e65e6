package dev.bourse.gateway.model;

import dev.bourse.exchange.risk.AccountLimits;

/**
 * The limits of an account over all instruments. 0 means no limit, and -1 allows nothing.
 *
 * @param maxOpenOrders open orders
 * @param maxOrdersPerSecond orders placed or changed per second
 * @param maxOrderLots lots of an order
 * @param maxOrderUnits value of an order in smallest units of the quote asset
 * @param maxPositionLots lots of an asset that the account may own
 * @param maxDayLots lots of an instrument that the account may trade in a day
 */
public record Limits(
        long maxOpenOrders,
        long maxOrdersPerSecond,
        long maxOrderLots,
        long maxOrderUnits,
        long maxPositionLots,
        long maxDayLots) {
    static final Limits NONE = new Limits(0, 0, 0, 0, 0, 0);

    /** For each limit, the stricter of the two. */
    public Limits and(Limits other) {
        return new Limits(
                AccountLimits.stricter(maxOpenOrders, other.maxOpenOrders),
                AccountLimits.stricter(maxOrdersPerSecond, other.maxOrdersPerSecond),
                AccountLimits.stricter(maxOrderLots, other.maxOrderLots),
                AccountLimits.stricter(maxOrderUnits, other.maxOrderUnits),
                AccountLimits.stricter(maxPositionLots, other.maxPositionLots),
                AccountLimits.stricter(maxDayLots, other.maxDayLots));
    }
}
