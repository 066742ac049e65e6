package dev.bourse.platform.bus;

import dev.bourse.platform.flow.Backoff;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats calls after temporary failures, with the pauses of a {@link Backoff}.
 *
 * @param first the longest first pause
 * @param max the longest pause
 * @param attempts the number of attempts before a call fails
 */
public record Retry(Duration first, Duration max, int attempts) {
    /** Makes a call. The future completes on the context of the call's own future. */
    public <T> Future<T> call(Vertx vertx, Predicate<Throwable> temporary, Supplier<Future<T>> call) {
        return call(millis -> vertx.timer(millis, TimeUnit.MILLISECONDS), temporary, call);
    }

    /** @param timer returns a future that completes after that many milliseconds */
    <T> Future<T> call(LongFunction<Future<Void>> timer, Predicate<Throwable> temporary, Supplier<Future<T>> call) {
        return attempt(attempts, new Backoff(first, max, ThreadLocalRandom.current()), timer, temporary, call);
    }

    private static <T> Future<T> attempt(
            int left,
            Backoff pauses,
            LongFunction<Future<Void>> timer,
            Predicate<Throwable> temporary,
            Supplier<Future<T>> call) {
        return call.get()
                .recover(failure -> left > 1 && temporary.test(failure)
                        ? timer.apply(pauses.nextMillis())
                                .compose(due -> attempt(left - 1, pauses, timer, temporary, call))
                        : Future.failedFuture(failure));
    }
}
