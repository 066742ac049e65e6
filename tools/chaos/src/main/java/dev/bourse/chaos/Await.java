package dev.bourse.chaos;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Waits on the thread of a run, for a condition or for some time. */
final class Await {
    private static final long CHECK_MILLIS = 50;

    private final Object monitor = new Object();

    /**
     * Waits until a condition is true.
     *
     * @return false if it was not true in time
     */
    boolean until(BooleanSupplier condition, long seconds) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            sleep(CHECK_MILLIS);
        }
        return true;
    }

    /**
     * Waits until a position reaches a target. It keeps waiting as long as the position grows.
     *
     * @return false if it did not grow for some time
     */
    boolean reaches(LongSupplier position, long target, long seconds) {
        long last = position.getAsLong();
        while (last < target) {
            long before = last;
            if (!until(() -> position.getAsLong() > before, seconds)) {
                return false;
            }
            last = position.getAsLong();
        }
        return true;
    }

    /** Waits for some time. */
    void sleep(long millis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        synchronized (monitor) {
            try {
                for (long left = millis; left > 0; left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())) {
                    monitor.wait(left);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the run was interrupted", interrupted);
            }
        }
    }
}
