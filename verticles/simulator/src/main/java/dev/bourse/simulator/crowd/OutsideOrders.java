package dev.bourse.simulator.crowd;

/** The displayed orders of outsiders in one book. If there are very many, those nearest to the price are kept. */
final class OutsideOrders {
    private static final int CAPACITY = 64;

    private final long[] ids = new long[CAPACITY];
    private final long[] prices = new long[CAPACITY];
    /** Positive for a bid, negative for an offer. */
    private final long[] lots = new long[CAPACITY];

    private int size;

    void rest(long id, int side, long price, long displayed, double centre) {
        int row = find(id);
        if (row < 0 && size < CAPACITY) {
            row = size++;
        } else if (row < 0) {
            row = farthest(centre);
            if (Math.abs(prices[row] - centre) <= Math.abs(price - centre)) {
                return;
            }
        }
        ids[row] = id;
        prices[row] = price;
        lots[row] = side * displayed;
    }

    /** Notes that some lots of an order have traded, and that at most {@code remaining} are left. */
    void reduce(long id, long traded, long remaining) {
        int row = find(id);
        if (row < 0) {
            return;
        }
        long left = Math.min(Math.abs(lots[row]) - traded, remaining);
        if (left > 0) {
            lots[row] = Long.signum(lots[row]) * left;
        } else {
            size--;
            ids[row] = ids[size];
            prices[row] = prices[size];
            lots[row] = lots[size];
        }
    }

    void clear() {
        size = 0;
    }

    /** The lots of a side, 1 or -1, at this price or a better one. */
    double displayed(int side, double price) {
        double sum = 0;
        for (int row = 0; row < size; row++) {
            if (Long.signum(lots[row]) == side && side * (prices[row] - price) >= 0) {
                sum += Math.abs(lots[row]);
            }
        }
        return sum;
    }

    private int find(long id) {
        for (int row = 0; row < size; row++) {
            if (ids[row] == id) {
                return row;
            }
        }
        return -1;
    }

    private int farthest(double centre) {
        int found = 0;
        for (int row = 1; row < size; row++) {
            if (Math.abs(prices[row] - centre) > Math.abs(prices[found] - centre)) {
                found = row;
            }
        }
        return found;
    }
}
