package dev.bourse.platform.flow;

import java.time.Duration;
import java.util.OptionalLong;

/** Keeps a message that repeats from flooding the log. The caller gives the time. Not thread-safe. */
public final class LogThrottle {
    private final TokenBucket lines;
    private long skipped;

    /** Allows a number of lines at once, and as many per period on average. */
    public LogThrottle(int maxLines, Duration period, long nowNanos) {
        lines = new TokenBucket(maxLines * 1e9 / period.toNanos(), maxLines, nowNanos);
    }

    /** Returns how many lines were skipped before this one, or nothing if it must be skipped too. */
    public OptionalLong admit(long nowNanos) {
        if (lines.take(nowNanos) > 0) {
            skipped++;
            return OptionalLong.empty();
        }
        long before = skipped;
        skipped = 0;
        return OptionalLong.of(before);
    }
}
