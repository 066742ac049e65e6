package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Checkpoints in the cluster whose writers also copy them to their disks. A checkpoint is stored when both have it, so
 * no log drops a tick that the disks still need. Only {@link dev.bourse.platform.cluster.ColdStart} reads the copies.
 */
final class CopiedCheckpointStore implements CheckpointStore {
    private final CheckpointStore cluster;
    private final WorkerExecutor disk;
    private final DiskCopies copies;

    CopiedCheckpointStore(CheckpointStore cluster, WorkerExecutor disk, DiskCopies copies) {
        this.cluster = cluster;
        this.disk = disk;
        this.copies = copies;
    }

    @Override
    public Future<Checkpoints> open(int partition, long epoch) {
        return cluster.open(partition, epoch)
                .compose(found -> found.newestFirst().isEmpty()
                        ? Future.succeededFuture(found)
                        : copy(partition, epoch, before -> found).map(found));
    }

    @Override
    public Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe) {
        return cluster.store(partition, epoch, checkpoint, safe)
                .compose(stored -> copy(
                                partition,
                                epoch,
                                before -> before.add(epoch, checkpoint, safe).orElseThrow())
                        .map(stored));
    }

    @Override
    public Future<Checkpoints> find(int partition) {
        return cluster.find(partition);
    }

    private Future<Void> copy(int partition, long epoch, UnaryOperator<Checkpoints> change) {
        return disk.executeBlocking(
                () -> {
                    synchronized (this) {
                        Path file = copies.path(partition, epoch);
                        CheckpointFile.write(file, change.apply(CheckpointFile.read(file)), /* durable= */ false);
                        copies.deleteBefore(partition, epoch);
                    }
                    return null;
                },
                false);
    }
}
