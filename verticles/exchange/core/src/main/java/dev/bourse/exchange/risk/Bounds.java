package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.BoundsSetDecoder;

/**
 * The bounds of an instrument, which keep any account from making a command expensive. Unlike risk limits, those with a
 * default cannot be removed.
 *
 * @param minOrderValue smallest value of an order and of the peak of an iceberg order in quote units, 0 for none
 * @param maxIcebergParts an iceberg order displays at least its quantity divided by this number
 * @param maxTrailingStops maximum number of trailing stops of an account
 * @param maxTrades the {@link dev.bourse.exchange.matching.Budget} of a command
 * @param maxRoundOrders how many of the oldest orders at a price share an incoming order with pro rata and
 *     price-size-time
 * @param maxOpenOrders maximum number of open orders of an account, 0 for none. Each leg of an order counts
 * @param maxStopOrders the same for stop and one-cancels-other orders, also after they have triggered
 * @param maxOcoOrders the same for one-cancels-other orders
 * @param maxIcebergOrders the same for iceberg orders
 * @param exemptMarketOrders 1 if market orders have no smallest value, otherwise 0
 * @param queueOrders 1 if the instrument takes orders for its next auction while it is closed or halted, otherwise 0
 */
public record Bounds(
        long minOrderValue,
        int maxIcebergParts,
        int maxTrailingStops,
        int maxTrades,
        int maxRoundOrders,
        int maxOpenOrders,
        int maxStopOrders,
        int maxOcoOrders,
        int maxIcebergOrders,
        int exemptMarketOrders,
        int queueOrders) {
    /** In a change, switches one of the last six bounds off. For them, 0 keeps the value. */
    public static final int OFF = -1;

    /**
     * The bounds of a new instrument. The core does not know what its quote asset is worth, so orders have no minimum
     * value.
     */
    public static final Bounds DEFAULT = new Bounds(0, 100, 20, 1_000, 100);

    /** The lowest valid value of each bound. */
    public static final Bounds LOWEST = new Bounds(0, 1, 0, 10, 1);

    /** The highest valid value of each bound. */
    public static final Bounds HIGHEST =
            new Bounds(Money.MAX, 1_000, 1_000, 100_000, 10_000, 1_000_000, 1_000_000, 1_000_000, 1_000_000, 1, 1);

    /** Creates bounds that do not count the orders of an account. */
    public Bounds(long minOrderValue, int maxIcebergParts, int maxTrailingStops, int maxTrades, int maxRoundOrders) {
        this(minOrderValue, maxIcebergParts, maxTrailingStops, maxTrades, maxRoundOrders, 0, 0, 0, 0, 0, 0);
    }

    /** Returns the bounds after a change. */
    public static Bounds after(BoundsSetDecoder set) {
        return new Bounds(
                set.minOrderValue(),
                set.maxIcebergParts(),
                set.maxTrailingStops(),
                set.maxTrades(),
                set.maxRoundOrders(),
                set.maxOpenOrders(),
                set.maxStopOrders(),
                set.maxOcoOrders(),
                set.maxIcebergOrders(),
                set.exemptMarketOrders(),
                set.queueOrders());
    }

    /** Returns the bounds before a change. */
    public static Bounds before(BoundsSetDecoder set) {
        return new Bounds(
                set.oldMinOrderValue(),
                set.oldMaxIcebergParts(),
                set.oldMaxTrailingStops(),
                set.oldMaxTrades(),
                set.oldMaxRoundOrders(),
                set.oldMaxOpenOrders(),
                set.oldMaxStopOrders(),
                set.oldMaxOcoOrders(),
                set.oldMaxIcebergOrders(),
                set.oldExemptMarketOrders(),
                set.oldQueueOrders());
    }

    /** Returns whether each bound is within its range. */
    public boolean isValid() {
        return LOWEST.isAtMost(this) && isAtMost(HIGHEST);
    }

    /** Returns whether any bound counts the open orders of an account. */
    public boolean countsOrders() {
        return (maxOpenOrders | maxStopOrders | maxOcoOrders | maxIcebergOrders) != 0;
    }

    /**
     * Returns the smallest peak of an iceberg order in lots, which is at most its quantity.
     *
     * @param lotValue value of a lot at the order's price in quote units, at least 1
     */
    public long minPeak(long lots, long lotValue) {
        return Math.min(lots, Math.max(Math.ceilDiv(lots, maxIcebergParts), Math.ceilDiv(minOrderValue, lotValue)));
    }

    private boolean isAtMost(Bounds other) {
        return minOrderValue <= other.minOrderValue
                && maxIcebergParts <= other.maxIcebergParts
                && maxTrailingStops <= other.maxTrailingStops
                && maxTrades <= other.maxTrades
                && maxRoundOrders <= other.maxRoundOrders
                && maxOpenOrders <= other.maxOpenOrders
                && maxStopOrders <= other.maxStopOrders
                && maxOcoOrders <= other.maxOcoOrders
                && maxIcebergOrders <= other.maxIcebergOrders
                && exemptMarketOrders <= other.exemptMarketOrders
                && queueOrders <= other.queueOrders;
    }
}
