package dev.bourse.admin.call;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** Moves work between the event loops of queries and of order entry. */
public final class Contexts {
    private Contexts() {}

    /** Runs work on a context. The result completes there too. Thread-safe. */
    public static <T> Future<T> call(Context target, Supplier<Future<T>> work) {
        return Future.future(done -> target.runOnContext(
                called -> Future.succeededFuture().compose(begun -> work.get()).onComplete(done)));
    }

    /** Returns the same result on a context. Call it on that context. */
    public static <T> Future<T> on(Context target, Future<T> result) {
        return Future.future(done -> result.onComplete(ended -> target.runOnContext(called -> done.handle(ended))));
    }
}
