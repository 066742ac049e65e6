package dev.bourse.reporting.model;

import java.util.Arrays;

/** The best prices of one book, counted from its resting orders. Not thread-safe. */
final class BestPrices {
    private final PriceCounts bids = new PriceCounts(1);
    private final PriceCounts asks = new PriceCounts(-1);

    /** Adds an order to the book, unless it is there or is a market order. */
    void add(ReportedOrder order) {
        if (!order.resting && order.price != 0) {
            order.resting = true;
            (order.buy ? bids : asks).add(order.price);
        }
    }

    /** Removes an order from the book, if it is there. */
    void remove(ReportedOrder order) {
        if (order.resting) {
            order.resting = false;
            (order.buy ? bids : asks).remove(order.price);
        }
    }

    /** The highest price of a buy order, 0 for none. */
    long bid() {
        return bids.best();
    }

    /** The lowest price of a sell order, 0 for none. */
    long ask() {
        return asks.best();
    }

    /** The number of orders at each price of a side. The best price is last, because most changes are near it. */
    private static final class PriceCounts {
        private final int sign;
        private long[] signedPrices = new long[4];
        private int[] orders = new int[4];
        private int size;

        PriceCounts(int sign) {
            this.sign = sign;
        }

        long best() {
            return size == 0 ? 0 : sign * signedPrices[size - 1];
        }

        void add(long price) {
            int at = Arrays.binarySearch(signedPrices, 0, size, sign * price);
            if (at < 0) {
                at = -at - 1;
                shift(at, 1);
                signedPrices[at] = sign * price;
                orders[at] = 0;
            }
            orders[at]++;
        }

        void remove(long price) {
            int at = Arrays.binarySearch(signedPrices, 0, size, sign * price);
            if (at >= 0 && --orders[at] == 0) {
                shift(at + 1, -1);
            }
        }

        private void shift(int from, int by) {
            if (size + by > orders.length) {
                signedPrices = Arrays.copyOf(signedPrices, 2 * size);
                orders = Arrays.copyOf(orders, 2 * size);
            }
            System.arraycopy(signedPrices, from, signedPrices, from + by, size - from);
            System.arraycopy(orders, from, orders, from + by, size - from);
            size += by;
        }
    }
}
