package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.MarketBook;

/**
 * The best levels of a book at one moment. Immutable and safe for all threads. The arrays must not be modified.
 *
 * @param number number of the last output that the book includes
 * @param time time of that output in microseconds since 1970 UTC
 * @param bids flat triples of price (ticks), visible quantity (lots) and number of orders, best first
 * @param asks the same for the sell side
 */
@SuppressWarnings("ArrayRecordComponent")
public record BookSnapshot(long number, long time, long[] bids, long[] asks) {
    /** Numbers for each level. */
    public static final int LEVEL = 3;

    /** Levels on each side that an entitled client may read, in any API. */
    public static final int MAX_DEPTH = 50;

    /** Copies the best levels of a book. */
    public static BookSnapshot of(MarketBook book, int levels, long number, long time) {
        return new BookSnapshot(number, time, side(book, true, levels), side(book, false, levels));
    }

    /** The number of levels of a side. */
    public int levels(boolean buy) {
        return side(buy).length / LEVEL;
    }

    /** The flat triples of a side. */
    public long[] side(boolean buy) {
        return buy ? bids : asks;
    }

    /** This book with at most the given number of levels on each side. */
    public BookSnapshot upTo(int levels) {
        int maxLength = levels * LEVEL;
        return bids.length <= maxLength && asks.length <= maxLength
                ? this
                : new BookSnapshot(number, time, first(bids, maxLength), first(asks, maxLength));
    }

    private static long[] first(long[] side, int maxLength) {
        return side.length <= maxLength ? side : java.util.Arrays.copyOf(side, maxLength);
    }

    private static long[] side(MarketBook book, boolean buy, int levels) {
        int count = Math.min(levels, book.levelCount(buy));
        long[] flat = new long[count * LEVEL];
        for (int position = 0; position < count; position++) {
            flat[position * LEVEL] = book.price(buy, position);
            flat[position * LEVEL + 1] = book.displayed(buy, position);
            flat[position * LEVEL + 2] = book.orders(buy, position);
        }
        return flat;
    }
}
