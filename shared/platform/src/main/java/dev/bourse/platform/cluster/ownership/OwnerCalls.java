package dev.bourse.platform.cluster.ownership;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a group's {@link PartitionOwner}, which may throw, fail or never answer. Calls and answers run on one context.
 */
final class OwnerCalls {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerCalls.class);

    private final Vertx vertx;
    private final Context context;
    private final String group;
    private final PartitionOwner owner;
    private final Duration releaseTimeout;
    private final Runnable overdue;
    /** Releases that the owner has not finished yet, including overdue ones. */
    private final Map<Integer, Future<Void>> releasing = new HashMap<>();

    /** @param overdue runs for each release that exceeds the timeout */
    OwnerCalls(
            Vertx vertx,
            Context context,
            String group,
            PartitionOwner owner,
            Duration releaseTimeout,
            Runnable overdue) {
        this.vertx = vertx;
        this.context = context;
        this.group = group;
        this.owner = owner;
        this.releaseTimeout = releaseTimeout;
        this.overdue = overdue;
    }

    /** Acquires a partition after its last release has finished. Fails if the owner fails. */
    Future<Void> acquire(int partition, long epoch) {
        return releasing
                .getOrDefault(partition, Future.succeededFuture())
                .transform(released -> guarded(() -> owner.acquire(partition, epoch)));
    }

    /** Succeeds when the owner has released the partition, has failed to do so, or has exceeded the timeout. */
    Future<Void> release(int partition) {
        Promise<Void> drained = Promise.promise();
        long timer = vertx.setTimer(releaseTimeout.toMillis(), late -> {
            if (drained.tryComplete()) {
                overdue.run();
                LOG.warn("{}: partition {} did not drain within {}", group, partition, releaseTimeout);
            }
        });
        Future<Void> released = guarded(() -> owner.release(partition));
        releasing.put(partition, released);
        released.onComplete(done -> {
            releasing.remove(partition, released);
            vertx.cancelTimer(timer);
            if (done.failed()) {
                LOG.warn("{}: partition {} failed to drain", group, partition, done.cause());
            }
            drained.tryComplete();
        });
        return drained.future();
    }

    private Future<Void> guarded(Supplier<Future<Void>> call) {
        Promise<Void> result = Promise.promise();
        try {
            call.get()
                    .onComplete(done -> context.runOnContext(now -> {
                        if (done.succeeded()) {
                            result.complete();
                        } else {
                            result.fail(done.cause());
                        }
                    }));
        } catch (RuntimeException thrown) {
            result.fail(thrown);
        }
        return result.future();
    }
}
