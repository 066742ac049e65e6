package dev.bourse.exchange.wake;

import java.util.concurrent.locks.LockSupport;

/**
 * A thread that new outputs wake. Waking it costs far more than applying a few outputs, so a reader that is in no hurry
 * can rest, and then take all outputs of that time at once. Only that thread may call the public methods.
 */
public final class WokenReader {
    private final Thread thread = Thread.currentThread();
    private final boolean mayRest;
    private volatile long restsUntil = System.nanoTime();
    private boolean rested;

    /** @param mayRest whether the outputs of a rest fit into the reader's buffer. If not, it would fall behind */
    public WokenReader(boolean mayRest) {
        this.mayRest = mayRest;
    }

    /** Lets no output wake the thread before this {@link System#nanoTime}. Returns false if it may not rest. */
    public boolean restUntil(long nanos) {
        if (mayRest) {
            restsUntil = nanos;
            rested = true;
        }
        return mayRest;
    }

    /** Returns whether a rest has begun since the last call. */
    public boolean takeRested() {
        boolean was = rested;
        rested = false;
        return was;
    }

    boolean isCurrentThread() {
        return thread.equals(Thread.currentThread());
    }

    /** Wakes the thread unless it rests, and returns whether it did. */
    boolean wake(long nowNanos) {
        boolean due = nowNanos - restsUntil >= 0;
        if (due) {
            LockSupport.unpark(thread);
        }
        return due;
    }
}
