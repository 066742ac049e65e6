package dev.bourse.exchange.sequencer;

import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NanoClock;

/**
 * Invokes a media driver less often when it is idle. The archive invokes its driver three times in each round. Each
 * time the driver polls all its sockets with system calls, although clients on the same machine use shared memory. This
 * class invokes it again at once after work, and otherwise after 50 µs. Not thread-safe.
 */
final class PacedDriver extends AgentInvoker {
    /** About the shortest time for which an idle thread parks, so datagrams are not delayed any longer. */
    static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    private final AgentInvoker driver;
    private final NanoClock clock;
    private volatile Runnable step = () -> {};
    private long nextAt;
    private boolean worked;

    PacedDriver(AgentInvoker driver, ErrorHandler errors, NanoClock clock) {
        super(errors, null, driver.agent());
        this.driver = driver;
        this.clock = clock;
        nextAt = clock.nanoTime();
    }

    /**
     * Adds a step to each call. The archive calls the driver after it has replayed, and before it waits for the disk.
     */
    void onEachCall(Runnable action) {
        step = action;
    }

    /**
     * Ends the pause after the first round without work. The thread may sleep after its next round, and only the driver
     * tells publishers about freed buffer space.
     *
     * @param work the amount of work that driver and archive have done
     */
    void endRound(int work) {
        if (worked && work == 0) {
            nextAt = clock.nanoTime();
        }
        worked = work > 0;
    }

    @Override
    public int invoke() {
        step.run();
        long now = clock.nanoTime();
        if (now - nextAt < 0) {
            return 0;
        }
        int work = driver.invoke();
        nextAt = work > 0 ? now : now + PAUSE_NANOS;
        return work;
    }

    @Override
    public boolean isClosed() {
        return driver.isClosed();
    }

    @Override
    public boolean isRunning() {
        return driver.isRunning();
    }
}
