package dev.bourse.platform.http;

import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Supplier;

/** Holds a place of a {@link FairPool} while asynchronous work lasts. */
public final class PoolPermits {
    private PoolPermits() {}

    /**
     * Starts the work in its turn, on the caller's context. Releases its permit when it has completed, failed or
     * thrown.
     *
     * @throws Problem if the party gets no place. The work is not started then
     */
    public static <T> Future<T> during(FairPool pool, Party party, Supplier<Future<T>> work) {
        if (pool.hasQueue()) {
            Context context = Objects.requireNonNull(Vertx.currentContext());
            Promise<FairPool.Place> turn = Promise.promise();
            pool.enter(party, place -> context.runOnContext(now -> turn.complete(place)));
            return turn.future().compose(place -> holding(place, work));
        }
        return holding(pool.take(party), work);
    }

    private static <T> Future<T> holding(FairPool.Place place, Supplier<Future<T>> work) {
        try {
            return work.get().andThen(ended -> place.close());
        } catch (RuntimeException failure) {
            place.close();
            throw failure;
        }
    }
}
