package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.OPEN;

import dev.bourse.exchange.account.Money;

/**
 * Divides a quantity among the orders of a price level by a {@link MatchingPolicy}, and hands out one share after the
 * other. A round only counts the quantity that is displayed at its start, so the next part of an iceberg order takes
 * part in the next round.
 *
 * <p>The level stays a queue by time with every policy. Snapshots and market data therefore need not know the policy.
 */
final class MatchingRound {
    /** A rank has the displayed quantity in its high bits, and the inverted position in the queue in these low bits. */
    private static final int POSITION_BITS = Integer.numberOfTrailingZeros(OrderBook.MAX_ORDERS_PER_SIDE);

    private static final int POSITION_MASK = (1 << POSITION_BITS) - 1;

    private final OrderStore store;
    /** The orders of the round, oldest first. */
    private int[] orders = new int[1];
    /** For price-size-time, a max-heap of the ranks of the orders. Otherwise the share of each order. */
    private long[] values = new long[1];

    private boolean bySize;
    private int count;
    private int position;
    /** Lots of the round that were not taken yet. */
    private long left;
    /** Lots of the current order that were not taken yet. */
    private long share;

    MatchingRound(OrderStore store) {
        this.store = store;
    }

    /**
     * Starts a round that divides at most this quantity among the oldest orders (one or more) of a side's best level.
     */
    void start(MatchingPolicy policy, PriceLevels side, int oldest, long quantity) {
        long displayed = read(side, side.best(), oldest);
        left = Math.min(quantity, displayed);
        bySize = policy == MatchingPolicy.PRICE_SIZE_TIME;
        if (bySize) {
            rank();
        } else if (left < displayed) {
            divide(displayed);
        }
        position = -1;
        advance();
    }

    /** Returns whether all shares were taken. */
    boolean isOver() {
        return left == 0;
    }

    /** Returns the order that trades next. */
    int order() {
        return orders[position];
    }

    /** Returns the lots that this order still gets, at least 1. */
    long share() {
        return share;
    }

    /** Takes lots from the current share. If nothing is left of it, the next order follows. */
    void take(long lots) {
        share -= lots;
        left -= lots;
        if (share == 0 && left > 0) {
            advance();
        }
    }

    private void advance() {
        if (bySize) {
            long largest = values[0];
            position = ~(int) largest & POSITION_MASK;
            share = Math.min(left, largest >>> POSITION_BITS);
            sink(0, values[--count]);
        } else {
            do {
                share = values[++position];
            } while (share == 0);
        }
    }

    /** Reads the oldest orders of a level with their displayed quantities, and returns the sum. */
    private long read(PriceLevels side, int level, int oldest) {
        count = oldest;
        if (orders.length < count) {
            orders = new int[Integer.highestOneBit(count - 1) << 1];
            values = new long[orders.length];
        }
        long displayed = 0;
        int order = side.head(level);
        for (int i = 0; i < count; i++) {
            orders[i] = order;
            values[i] = store.records[order + OPEN];
            displayed += values[i];
            order = side.behind(order);
        }
        return displayed;
    }

    /**
     * Divides pro rata. Rounding down costs each order less than a lot and fills none, so the remainder can be handed
     * out one lot at a time.
     */
    private void divide(long displayed) {
        long remainder = left;
        for (int i = 0; i < count; i++) {
            values[i] = Money.share(values[i], left, displayed);
            remainder -= values[i];
        }
        for (int i = 0; i < remainder; i++) {
            values[i]++;
        }
    }

    private void rank() {
        for (int i = count - 1; i >= 0; i--) {
            sink(i, (values[i] << POSITION_BITS) | (~i & POSITION_MASK));
        }
    }

    /** Puts a rank into the heap, at an index or below it. */
    private void sink(int index, long rank) {
        int at = index;
        while (2 * at + 1 < count) {
            int child = 2 * at + 1;
            if (child + 1 < count && values[child + 1] > values[child]) {
                child++;
            }
            if (values[child] < rank) {
                break;
            }
            values[at] = values[child];
            at = child;
        }
        values[at] = rank;
    }
}
