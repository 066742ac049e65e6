package dev.bourse.platform.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.assertj.core.api.Assertions;

/** Waits until other threads or processes have reached an expected state. */
public final class Eventually {
    private static final long TIMEOUT_SECONDS = 180;
    private static final long CHECK_MILLIS = 25;
    private static final long SLOW_CHECK_MILLIS = 300;

    private Eventually() {}

    /** Returns when the observation equals the expected value. Fails with both values after three minutes. */
    public static <T> void equal(T expected, Supplier<T> observation) {
        equal(expected, observation, CHECK_MILLIS);
    }

    /** As {@link #equal}, for an observation that would take processor time from the processes that it waits for. */
    public static <T> void equalSlowly(T expected, Supplier<T> observation) {
        equal(expected, observation, SLOW_CHECK_MILLIS);
    }

    private static <T> void equal(T expected, Supplier<T> observation, long pauseMillis) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            timer.scheduleWithFixedDelay(
                    () -> check(expected, observation, reached), 0, pauseMillis, TimeUnit.MILLISECONDS);
            try {
                reached.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException failure) {
                Assertions.assertThat(observation.get()).as("after %s", failure).isEqualTo(expected);
            } finally {
                timer.shutdownNow();
            }
        }
    }

    private static <T> void check(T expected, Supplier<T> observation, CompletableFuture<Boolean> reached) {
        try {
            // An observation can have effects, such as the end of a leader, so none follows the one that succeeds.
            if (!reached.isDone() && expected.equals(observation.get())) {
                reached.complete(true);
            }
        } catch (AssertionError notYet) {
            // It would end the checks in silence. If it lasts, the last observation reports it.
        } catch (Exception broken) {
            reached.completeExceptionally(broken);
        }
    }
}
