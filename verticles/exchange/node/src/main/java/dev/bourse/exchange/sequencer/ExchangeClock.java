package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.client.RunningTime;
import dev.bourse.platform.time.Clock;
import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;

/**
 * The exchange's time, which the leader writes into the log. The core can never go back in time, so a wrong clock must
 * not get there. This time therefore runs by the monotonic clock, and only approaches the time of day.
 *
 * <ul>
 *   <li>It is never before the last time in the log, and goes on from there. So timers fire even if that was wrong.
 *   <li>A follower takes it from the log, so that it goes on after a failover, whatever the follower's clock shows.
 *   <li>A leader makes up a small difference by running slightly faster or slower. A jump would fire all timers.
 *   <li>A leader ignores a large difference, unless the machine has slept or an operator confirms the clock.
 * </ul>
 *
 * <p>Heartbeats and elections use the {@link RunningTime}. Thread-safe.
 */
final class ExchangeClock implements ClusterClock {
    /** The largest difference from the time of day that needs no confirmation. */
    static final long TOLERANCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A machine that wakes up may need the network before it sets its clock. */
    private static final long WAKING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A follower that is further ahead of the log than this has a wrong clock, and corrects its time at once. */
    private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int SAMPLES = 5;

    private final Clock clock;
    private final long timeoutOrigin;
    private ClockOptions options;
    private long nanos;
    private long readAt;
    private long wakingUntil;
    private long skewNanos;
    private long minLead;
    private int samples;
    private boolean leading;
    private boolean refusing;

    /** Begins at the time of day. */
    ExchangeClock(Clock clock, ClockOptions options) {
        this.clock = clock;
        this.options = options;
        nanos = clock.nanos();
        readAt = clock.monotonicNanos();
        wakingUntil = readAt;
        timeoutOrigin = nanos - RunningTime.PROCESS.nanoTime();
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.MICROSECONDS;
    }

    /** Returns the exchange's time in microseconds since 1970. */
    @Override
    public synchronized long time() {
        long wall = clock.nanos();
        long now = clock.monotonicNanos();
        long elapsed = Math.max(0, now - readAt);
        readAt = now;
        nanos += elapsed;
        long skew = wall - nanos;
        boolean waking = now < wakingUntil && skew <= options.maxDowntime().toNanos();
        boolean jumps = skew > 0 && (waking || options.confirms(wall));
        refusing = !jumps && Math.abs(skew) > TOLERANCE_NANOS && !(skew < 0 && options.confirmsWaiting(wall));
        if (leading && !refusing) {
            long slew = elapsed * options.slewPercent() / 100;
            nanos += jumps ? skew : Math.clamp(skew, -slew, slew);
        }
        skewNanos = wall - nanos;
        return nanos / 1_000;
    }

    /** The time for timeouts. It begins at the time of day, because Aeron stamps the first event of a term with it. */
    @Override
    public long timeNanos() {
        return timeoutOrigin + RunningTime.PROCESS.nanoTime();
    }

    @Override
    public long timeMillis() {
        return RunningTime.PROCESS.time();
    }

    @Override
    public long convertToNanos(long time) {
        return timeNanos();
    }

    /**
     * Takes a time of the log into account.
     *
     * @param live whether the present leader has just written it, as opposed to a journal that is applied again
     */
    synchronized void onLogged(long micros, boolean live) {
        long lead = (time() - micros) * 1_000;
        if (lead < 0 || (live && !leading && lead > LAG_NANOS)) {
            nanos = micros * 1_000;
            samples = 0;
        } else if (live && !leading) {
            // Each sample includes this node's lag, so the smallest lead of several samples is the most accurate.
            minLead = samples == 0 ? lead : Math.min(minLead, lead);
            samples = (samples + 1) % SAMPLES;
            nanos -= samples == 0 ? minLead : 0;
        }
    }

    synchronized void lead(boolean leader) {
        leading = leader;
    }

    /** Lets the time follow a jump of the clock, because the machine has slept. */
    synchronized void onWake() {
        wakingUntil = clock.monotonicNanos() + WAKING_NANOS;
    }

    synchronized void change(ClockOptions changed) {
        options = changed;
    }

    /** Returns by how much the machine's clock is ahead of the exchange's time. */
    synchronized long skewNanos() {
        time();
        return skewNanos;
    }

    /** Returns whether the machine's clock is so far off that the exchange's time does not approach it. */
    synchronized boolean isRefusing() {
        time();
        return refusing;
    }
}
