package dev.bourse.exchange.client;

import dev.bourse.platform.time.Clock;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * A monotonic time that leaves out the pauses of the whole process. A media driver and its clients watch each other
 * with timeouts. They are threads of one process here, so after SIGSTOP or a laptop's sleep each would take the others
 * for dead, although none of them was late. Thread-safe.
 */
public final class RunningTime implements NanoClock, EpochClock {
    /** The part of each pause that is counted: enough for an election, but far below the timeouts inside a process. */
    static final long COUNTED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The time of this process. */
    public static final RunningTime PROCESS = start();

    private final Clock clock;
    private volatile long pausedNanos;
    private volatile long seenNanos;

    RunningTime(Clock clock) {
        this.clock = clock;
        seenNanos = clock.monotonicNanos();
    }

    /** A thread reads the time regularly, because a period without any read would look like a pause. */
    private static RunningTime start() {
        RunningTime time = new RunningTime(Clock.SYSTEM);
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("running-time").daemon().factory())
                .scheduleWithFixedDelay(time::advance, STEP_NANOS, STEP_NANOS, TimeUnit.NANOSECONDS);
        return time;
    }

    @Override
    public long nanoTime() {
        // Read in the opposite order of the writes, so that a new seenNanos is never paired with an old pausedNanos.
        long seen = seenNanos;
        long paused = pausedNanos;
        long now = clock.monotonicNanos();
        return now - seen < COUNTED_NANOS / 2 ? now - paused : advance();
    }

    @Override
    public long time() {
        return nanoTime() / 1_000_000;
    }

    private synchronized long advance() {
        long now = clock.monotonicNanos();
        long paused = pausedNanos + Math.max(0, now - seenNanos - COUNTED_NANOS);
        pausedNanos = paused;
        seenNanos = now;
        return now - paused;
    }
}
