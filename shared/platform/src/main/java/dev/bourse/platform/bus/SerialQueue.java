package dev.bourse.platform.bus;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/** Runs asynchronous tasks on a context, each after the previous one has completed. Thread-safe. */
public final class SerialQueue {
    private final Context context;
    private Future<?> last = Future.succeededFuture();

    public SerialQueue(Context context) {
        this.context = context;
    }

    /** Returns the task's result. A failed task does not affect later ones. */
    public synchronized <T> Future<T> add(Supplier<Future<T>> task) {
        Promise<Void> turn = Promise.promise();
        Future<T> result = turn.future().compose(due -> task.get());
        last.onComplete(done -> context.runOnContext(now -> turn.complete()));
        last = result;
        return result;
    }

    public synchronized boolean isIdle() {
        return last.isComplete();
    }
}
