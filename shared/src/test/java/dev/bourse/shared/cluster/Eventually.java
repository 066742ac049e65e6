package dev.bourse.shared.cluster;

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

    private Eventually() {}

    /** Returns when the observation equals the expected value. Fails with both values after three minutes. */
    public static <T> void equal(T expected, Supplier<T> observation) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            timer.scheduleWithFixedDelay(
                    () -> check(expected, observation, reached), 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
            try {
                reached.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException failure) {
                Assertions.assertThat(observation.get()).isEqualTo(expected);
            } finally {
                timer.shutdownNow();
            }
        }
    }

    private static <T> void check(T expected, Supplier<T> observation, CompletableFuture<Boolean> reached) {
        try {
            if (expected.equals(observation.get())) {
                reached.complete(true);
            }
        } catch (RuntimeException broken) {
            reached.completeExceptionally(broken);
        }
    }
}
