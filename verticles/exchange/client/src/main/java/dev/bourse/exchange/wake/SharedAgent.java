package dev.bourse.exchange.wake;

import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * An agent with its own thread, whose duty cycle other threads may also run, one at a time. That saves the time that
 * its thread would need to wake up. No thread waits for another one's cycle. Thread-safe.
 */
public abstract class SharedAgent implements Agent {

    private final ReentrantLock turn = new ReentrantLock();
    private volatile boolean wanted;
    private volatile @Nullable RuntimeException failure;
    private boolean closed;

    /** Does the work that is due, and returns its amount. */
    protected abstract int round();

    /** Makes a thread run another round soon. */
    public abstract void wake();

    /** Called once, after the last round. */
    protected void end() {}

    /** Runs a round on the calling thread and returns the amount of work. A failure goes to the agent's own thread. */
    public int help() {
        try {
            return failure == null ? tryRound() : 0;
        } catch (RuntimeException failed) {
            failure = failed;
            return 0;
        }
    }

    @Override
    public final int doWork() {
        RuntimeException failed = failure;
        if (failed != null) {
            failure = null;
            throw failed;
        }
        return tryRound();
    }

    @Override
    public final void onClose() {
        turn.lock();
        try {
            closed = true;
            end();
        } finally {
            turn.unlock();
        }
    }

    private int tryRound() {
        wanted = true;
        if (!turn.tryLock()) {
            return 0;
        }
        try {
            wanted = false;
            return closed ? 0 : round();
        } finally {
            turn.unlock();
            if (wanted) {
                // This round may already have passed the work for which another thread has signalled.
                wake();
            }
        }
    }
}
