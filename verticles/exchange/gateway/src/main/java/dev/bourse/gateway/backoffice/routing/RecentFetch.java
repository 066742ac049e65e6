package dev.bourse.gateway.backoffice.routing;

import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shares a request among all callers while it is in flight, and for 100 ms from its start. */
final class RecentFetch<T> {
    private static final long VALID_MILLIS = 100;

    private final Clock clock;
    private final Supplier<Future<T>> request;
    private @Nullable Future<T> answer;
    private long askedMillis;

    RecentFetch(Clock clock, Supplier<Future<T>> request) {
        this.clock = clock;
        this.request = request;
    }

    Future<T> get() {
        if (answer == null || (answer.isComplete() && clock.monotonicMillis() - askedMillis >= VALID_MILLIS)) {
            askedMillis = clock.monotonicMillis();
            answer = request.get();
        }
        return answer;
    }
}
