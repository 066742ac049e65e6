package dev.bourse.data.resume;

import java.util.concurrent.TimeUnit;

/**
 * Delay between an append and the next batch of a partition. All stages have the same cost per batch, whatever its
 * size. If appends are slow, a long delay collects more ticks in fewer batches. This leaves processor time for urgent
 * work, such as a failover.
 */
public final class AppendDelay {
    /** The delay is this many times as long as the append. */
    private static final int TIMES = 20;

    /** Shorter delays are not worth a timer. */
    private static final long MIN_MILLIS = 2;

    /** Maximum delay, which adds to the latency of a tick. */
    private static final long MAX_MILLIS = 200;

    private AppendDelay() {}

    /** The delay in milliseconds after an append of this duration, 0 for none. */
    public static long delayMillis(long tookNanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(TIMES * tookNanos);
        return millis < MIN_MILLIS ? 0 : Math.min(millis, MAX_MILLIS);
    }
}
