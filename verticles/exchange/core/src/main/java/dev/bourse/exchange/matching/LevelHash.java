package dev.bourse.exchange.matching;

/**
 * Hashes the best levels of a book, so that clients can check their copies. The hash is FNV-1a with 32 bits. For bids
 * and then asks, it covers the number of levels and each level's price, displayed quantity and number of orders. Each
 * number has eight bytes, little endian. Not thread-safe.
 */
public final class LevelHash {
    /** Levels of each side in the short hash. */
    public static final int TOP = 5;
    /** Levels of each side in the long hash. */
    public static final int DEEP = 50;

    private static final int FNV_OFFSET = 0x811C9DC5;
    private static final int FNV_PRIME = 0x01000193;

    private final long[] prices;
    private final long[] quantities;
    private final int[] orders;

    /** Creates a hash of up to this number of levels on each side. */
    public LevelHash(int levels) {
        prices = new long[levels];
        quantities = new long[levels];
        orders = new int[levels];
    }

    /** Returns the hash of a book as it is now. */
    public int of(OrderBook book) {
        return add(add(FNV_OFFSET, book, Side.BUY), book, Side.SELL);
    }

    private int add(int before, OrderBook book, Side side) {
        int levels = book.depth(side, prices, quantities, orders);
        int hash = add(before, levels);
        for (int level = 0; level < levels; level++) {
            hash = add(add(add(hash, prices[level]), quantities[level]), orders[level]);
        }
        return hash;
    }

    private static int add(int before, long number) {
        int hash = before;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            hash = (hash ^ (int) ((number >>> shift) & 0xFF)) * FNV_PRIME;
        }
        return hash;
    }
}
