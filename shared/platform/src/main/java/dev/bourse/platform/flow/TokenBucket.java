package dev.bourse.platform.flow;

/** A token bucket that is full at first. The caller gives the time. Not thread-safe. */
public final class TokenBucket {
    private static final double NANOS = 1e9;

    private final double perSecond;
    private final double burst;
    private double tokens;
    private long atNanos;

    /**
     * @param perSecond tokens added per second, above 0
     * @param burst capacity in tokens, 1 or more
     */
    public TokenBucket(double perSecond, double burst, long nowNanos) {
        this.perSecond = perSecond;
        this.burst = burst;
        tokens = burst;
        atNanos = nowNanos;
    }

    /**
     * Takes extra tokens for an expensive request that was admitted. If too few are left, later requests wait for the
     * refill.
     */
    public void charge(long extra) {
        tokens -= extra;
    }

    /** Takes a token and returns 0. If there is none, returns the nanoseconds until the next one. */
    public long take(long nowNanos) {
        long wait = waitNanos(nowNanos);
        if (wait == 0) {
            tokens -= 1;
        }
        return wait;
    }

    /** Takes the next token even if it is not available yet, and returns the nanoseconds until it may be used. */
    public long reserve(long nowNanos) {
        long wait = waitNanos(nowNanos);
        tokens -= 1;
        return wait;
    }

    /** The state after the last {@link #take} or {@link #charge}. */
    public Quota quota() {
        return new Quota((long) burst, (long) Math.max(0, tokens), (long) Math.ceil((burst - tokens) / perSecond));
    }

    private long waitNanos(long nowNanos) {
        long passed = Math.max(0, nowNanos - atNanos);
        tokens = Math.min(burst, tokens + passed * perSecond / NANOS);
        atNanos = Math.max(atNanos, nowNanos);
        return tokens >= 1 ? 0 : (long) Math.ceil((1 - tokens) / perSecond * NANOS);
    }
}
