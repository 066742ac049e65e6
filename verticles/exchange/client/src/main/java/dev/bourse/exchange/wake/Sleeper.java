package dev.bourse.exchange.wake;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The idle strategy of one thread. It sleeps while it can rely on being woken, and polls otherwise. Each sleep has a
 * timeout, so work without a wake-up is delayed but never lost.
 */
public final class Sleeper implements IdleStrategy {

    private static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final IdleStrategy polling;
    private final LongSupplier sleepNanos;
    private volatile @Nullable Thread thread;
    private volatile boolean ending;
    private boolean wasEmpty;

    /** @param sleepNanos returns for how long the thread may sleep now, or 0 if it has to poll */
    public Sleeper(IdleStrategy polling, LongSupplier sleepNanos) {
        this.polling = polling;
        this.sleepNanos = sleepNanos;
    }

    /** Returns pauses that double while there is no work, up to a maximum. */
    public static IdleStrategy backOff(long maxPauseNanos) {
        return new BackoffIdleStrategy(0, 0, 1_000, maxPauseNanos);
    }

    /** Returns a timeout that grows with the time since the last work, so that an idle thread rarely wakes in vain. */
    public static long timeout(long shortestNanos, long quietNanos) {
        return Math.clamp(quietNanos, shortestNanos, LONGEST_NANOS);
    }

    /** Ends the thread's pause, or prevents its next one. Thread-safe. */
    public void wake() {
        LockSupport.unpark(thread);
    }

    /** Lets the thread poll from now on, so that it soon notices its end. Thread-safe. */
    public void stayAwake() {
        ending = true;
        wake();
    }

    @Override
    public void idle(int work) {
        if (work > 0) {
            reset();
            return;
        }
        long nanos = sleepNanos.getAsLong();
        if (nanos <= 0 || ending) {
            idle();
        } else if (wasEmpty) {
            LockSupport.parkNanos(nanos);
            reset();
        } else {
            // One idle cycle is not enough: at the end of a term, Aeron needs another call to move to the next term.
            thread = Thread.currentThread();
            wasEmpty = true;
        }
    }

    @Override
    public void idle() {
        thread = Thread.currentThread();
        polling.idle();
    }

    @Override
    public void reset() {
        wasEmpty = false;
        polling.reset();
    }
}
