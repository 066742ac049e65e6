package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import io.vertx.core.Future;

/** Stores nothing. */
final class NoCheckpointStore implements CheckpointStore {
    @Override
    public Future<Checkpoints> open(int partition, long epoch) {
        return Future.succeededFuture(Checkpoints.NONE);
    }

    @Override
    public Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe) {
        return Future.succeededFuture(Checkpoints.NONE);
    }

    @Override
    public Future<Checkpoints> find(int partition) {
        return Future.succeededFuture(Checkpoints.NONE);
    }
}
