package dev.bourse.reporting;

import java.util.concurrent.TimeUnit;

/**
 * When the collected rows are due for the database. An order that ends within its batch is written once. Any other is
 * written again, which costs twice as much as the first time, and each batch rewrites the balances and candles that it
 * changes. So the busier the market is, the longer a batch collects. Used by one thread.
 */
final class BatchPace {
    private static final long MIN_MILLIS = 50;
    private static final long MAX_MILLIS = 2_000;

    /** A batch collects for one millisecond for each of this many rows a second. */
    private static final long RATE_OF_A_MILLI = 10;

    private long begunAt;
    private long lastOutput;
    private long lastOutputAt;

    BatchPace(long nowNanos) {
        begunAt = nowNanos;
        lastOutputAt = nowNanos;
    }

    /** Whether a batch is due that has this many rows and ends with this output. It is, soon after outputs stop. */
    boolean isDue(int rows, long output, long nowNanos) {
        if (output != lastOutput) {
            lastOutput = output;
            lastOutputAt = nowNanos;
        }
        long age = TimeUnit.NANOSECONDS.toMillis(nowNanos - begunAt);
        long quiet = TimeUnit.NANOSECONDS.toMillis(nowNanos - lastOutputAt);
        long rate = rows * 1_000L / Math.max(1, age);
        return quiet >= MIN_MILLIS || age >= Math.clamp(rate / RATE_OF_A_MILLI, MIN_MILLIS, MAX_MILLIS);
    }

    /** Begins the next batch. */
    void begin(long nowNanos) {
        begunAt = nowNanos;
    }
}
