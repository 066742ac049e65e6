package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/** The average prices of one instrument over the last 1, 5, 15 and 60 minutes. Used by one thread. */
final class WindowAverages {
    private static final int[] MINUTES = {1, 5, 15, 60};

    private final WindowAverage[] windows = new WindowAverage[MINUTES.length];

    /**
     * Most ticks belong to the newest bucket of the shortest window, and so to that of each window. They are counted
     * once, until {@link #all} moves them into the windows.
     */
    private long pendingCount;

    private long pendingSum;

    /** @param buckets of each window, a divisor of 60,000 */
    WindowAverages(int buckets) {
        Arrays.setAll(windows, i -> new WindowAverage(MINUTES[i] * 60_000L / buckets, buckets));
    }

    /** Adds one tick, late or not. */
    void add(long time, long price) {
        if (windows[0].isInNewestBucket(time) && WideSum.overflow(pendingSum, price) == 0) {
            pendingCount++;
            pendingSum += price;
        } else {
            addToEach(time, price);
        }
    }

    private void addToEach(long time, long price) {
        for (WindowAverage window : all()) {
            window.add(time, price);
        }
    }

    /** Removes a tick that was added. */
    void remove(long time, long price) {
        for (WindowAverage window : all()) {
            window.remove(time, price);
        }
    }

    /** Multiplies all prices. */
    void adjust(Ratio prices) {
        for (WindowAverage window : all()) {
            window.adjust(prices);
        }
    }

    /** Writes the averages times {@code fine} into a record. */
    void write(long fine, long[] record, int at) {
        int column = at + StateField.AVERAGE_1M.ordinal();
        for (WindowAverage window : all()) {
            record[column++] = window.average(fine);
        }
    }

    void transfer(Snapshot snapshot) {
        for (WindowAverage window : all()) {
            window.transfer(snapshot);
        }
    }

    /** The windows, with all ticks in them. */
    private WindowAverage[] all() {
        if (pendingCount > 0) {
            for (WindowAverage window : windows) {
                window.addToNewestBucket(pendingCount, pendingSum);
            }
            pendingCount = 0;
            pendingSum = 0;
        }
        return windows;
    }
}
