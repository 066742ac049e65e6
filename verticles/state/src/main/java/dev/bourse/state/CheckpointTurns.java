package dev.bourse.state;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/**
 * Lets one in eight partitions of a process write or load a large checkpoint at a time. A feed makes all checkpoints
 * due together, and their buffers would take several times the heap that the states need.
 */
final class CheckpointTurns {
    private static final int PARTITIONS_PER_TURN = 8;

    /** After this wait, a partition proceeds without its turn, so that a stalled one cannot stop the others. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private CheckpointTurns() {}

    static <T> Future<T> take(Vertx vertx, int partition, Supplier<Future<T>> work) {
        return vertx.sharedData()
                .getLocalLockWithTimeout("state.checkpoint." + partition / PARTITIONS_PER_TURN, TIMEOUT_MILLIS)
                .compose(lock -> work.get().andThen(done -> lock.release()), timeout -> work.get());
    }
}
