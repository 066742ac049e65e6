package dev.bourse.platform.cluster.member;

import com.hazelcast.core.IndeterminateOperationStateException;
import dev.bourse.platform.bus.Retry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries calls of the cluster that may run twice. If a member dies or data moves during a call, Hazelcast may not know
 * whether the backup has the change. Then the call is repeated a few times with pauses, before it fails.
 */
public final class ClusterRetry {
    private static final Retry RETRY = new Retry(Duration.ofMillis(100), Duration.ofMillis(100), 4);
    /** Each attempt takes 1 s while a member is paused, and the cluster removes that member after 5 s. */
    private static final int MAX_BLOCKING_ATTEMPTS = 10;

    /** A blocking change of several steps. */
    @FunctionalInterface
    public interface Change<T> {
        /** Runs the change. {@code again} is true if an earlier attempt may have written a part of it. */
        T make(boolean again);
    }

    private ClusterRetry() {}

    /** Runs a call and retries it. The future completes on {@code context}. */
    public static <T> Future<T> call(Vertx vertx, Context context, Supplier<CompletionStage<T>> call) {
        return RETRY.call(vertx, IndeterminateOperationStateException.class::isInstance, () -> once(context, call));
    }

    /** Runs a change and retries it, on a thread that may block. */
    public static <T> T blocking(Change<T> change) {
        for (int attempts = MAX_BLOCKING_ATTEMPTS; ; attempts--) {
            try {
                return change.make(attempts < MAX_BLOCKING_ATTEMPTS);
            } catch (IndeterminateOperationStateException indeterminate) {
                if (attempts == 1) {
                    throw indeterminate;
                }
            }
        }
    }

    /** Runs a call once. The future also fails if the call throws, for example because the member has stopped. */
    public static <T> Future<T> once(Context context, Supplier<CompletionStage<T>> call) {
        try {
            // Otherwise Hazelcast wakes a thread of the common pool, only to hand the result to the context.
            CompletableFuture<T> result = new CompletableFuture<>();
            var _ = call.get().whenCompleteAsync((value, failure) -> complete(result, value, failure), Runnable::run);
            return Future.fromCompletionStage(result, context);
        } catch (RuntimeException thrown) {
            return Future.failedFuture(thrown);
        }
    }

    private static <T> void complete(CompletableFuture<T> result, T value, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(value);
        } else {
            result.completeExceptionally(failure);
        }
    }
}
