package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import io.vertx.core.Future;

/**
 * Stores the checkpoints of a group's partitions in the cluster, each with a backup in another process. Futures
 * complete on the caller's context. Failed calls may be repeated. Safe for all threads.
 */
public interface CheckpointStore {
    /**
     * Starts writing as the owner with this epoch. Fails with {@link ReplayLog.Fenced} if a later owner has started
     * already.
     *
     * @return the checkpoints of earlier owners
     */
    Future<Checkpoints> open(int partition, long epoch);

    /**
     * Stores a checkpoint and keeps the newest earlier one up to {@code safe}. Fails with {@link ReplayLog.Fenced} if a
     * later owner has started already.
     *
     * @param safe the last batch that all following groups have saved
     */
    Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe);

    /** The stored checkpoints of a partition. */
    Future<Checkpoints> find(int partition);

    /** Whether stored checkpoints occupy the heap. If not, each read allocates them. */
    default boolean staysInMemory() {
        return true;
    }
}
