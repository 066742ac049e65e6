package dev.bourse.platform.bus;

import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
        // Each attempt completes the one promise. A chain of futures would overflow the stack after a long wait.
        return call.get()
                .recover(failure -> Future.future(
                        result -> new Attempts<>(this, timer, temporary, call, result).complete(null, failure)));
    }

    /** Polls a condition with pauses until it is true, without a timeout. Fails if the check fails. */
    public static Future<Void> until(Vertx vertx, Duration pause, Supplier<Future<Boolean>> condition) {
        Throwable notYet = new IllegalStateException("not yet");
        return new Retry(pause, pause, Integer.MAX_VALUE)
                .call(
                        vertx,
                        notYet::equals,
                        () -> condition
                                .get()
                                .compose(yes -> yes ? Future.succeededFuture() : Future.failedFuture(notYet)));
    }

    /** Receives the outcome of each attempt. */
    private static final class Attempts<T> implements Completable<T> {
        private final Backoff pauses;
        private final LongFunction<Future<Void>> timer;
        private final Predicate<Throwable> temporary;
        private final Supplier<Future<T>> call;
        private final Promise<T> result;
        private int left;

        Attempts(
                Retry retry,
                LongFunction<Future<Void>> timer,
                Predicate<Throwable> temporary,
                Supplier<Future<T>> call,
                Promise<T> result) {
            this.pauses = new Backoff(retry.first, retry.max, Jitter.random());
            this.left = retry.attempts;
            this.timer = timer;
            this.temporary = temporary;
            this.call = call;
            this.result = result;
        }

        @Override
        public void complete(@Nullable T value, @Nullable Throwable failure) {
            if (failure == null || --left <= 0 || !temporary.test(failure)) {
                result.complete(value, failure);
                return;
            }
            // The timer fails if Vert.x is closed, and then no later attempt can work.
            Future.succeededFuture()
                    .compose(now -> timer.apply(pauses.nextMillis()))
                    .onFailure(result::fail)
                    .onSuccess(due ->
                            Future.succeededFuture().compose(now -> call.get()).onComplete(this));
        }
    }
}
