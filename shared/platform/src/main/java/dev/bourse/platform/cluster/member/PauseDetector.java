package dev.bourse.platform.cluster.member;

/**
 * Detects that this process was paused for longer than the cluster's heartbeat timeout. Other members may have removed
 * it in the meantime. After a pause, it learns that only after one to two seconds. Until then, its view of the cluster
 * and its copies of data may be stale. Safe for all threads.
 */
public final class PauseDetector {
    /**
     * The last heartbeat was sent up to 1 s before the pause, and the last {@link #update} was up to 0.25 s before it.
     */
    private static final long MARGIN_MILLIS = 1_250;

    /** Time after a pause until this process knows whether it was removed. */
    static final long RECOVERY_MILLIS = 5_000;

    private volatile long maxPauseMillis = Long.MAX_VALUE;
    private volatile boolean started;
    private volatile long lastUpdateMillis;
    private volatile boolean recovering;
    private volatile long recoveringUntilMillis;

    /** Sets the time without a heartbeat after which other members remove this process. */
    public void heartbeatTimeout(long millis) {
        maxPauseMillis = Math.max(millis / 2, millis - MARGIN_MILLIS);
    }

    /** The heartbeat timeout, less a margin of more than one heartbeat interval. */
    long maxPauseMillis() {
        return maxPauseMillis;
    }

    /**
     * Call it several times per second after the start.
     *
     * @return the length of a pause that has just ended, or 0
     */
    public synchronized long update(long nowMillis) {
        long elapsedMillis = nowMillis - lastUpdateMillis;
        boolean wasPaused = started && elapsedMillis >= maxPauseMillis;
        if (wasPaused) {
            recoveringUntilMillis = nowMillis + RECOVERY_MILLIS;
            recovering = true;
        } else if (recovering && nowMillis >= recoveringUntilMillis) {
            recovering = false;
        }
        // Written last, so that a thread that reads this time also sees the fields above.
        lastUpdateMillis = nowMillis;
        started = true;
        return wasPaused ? elapsedMillis : 0;
    }

    /**
     * False after a pause, until this process knows whether it was removed. This already applies before the next
     * {@link #update}.
     */
    public boolean isActive(long nowMillis) {
        return !started || (nowMillis - lastUpdateMillis < maxPauseMillis && !recovering);
    }
}
