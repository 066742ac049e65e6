package dev.bourse.platform.cluster.ownership;

import io.vertx.core.Future;

/**
 * Starts and stops a group's partitions. Calls for one partition never overlap: each call waits for the previous call's
 * future to complete. Calls run on the context that registered the owner.
 */
public interface PartitionOwner {
    /**
     * Starts a partition. It counts as held when the future succeeds. If the future fails, the lease is released and
     * the partition is retried later.
     *
     * @param epoch a fencing token, higher than the epoch of any previous owner of the partition in this group
     */
    Future<Void> acquire(int partition, long epoch);

    /**
     * Stops a partition and drains its work in progress. The next owner starts when the future completes, even if it
     * fails.
     */
    Future<Void> release(int partition);

    /** Whether other groups call this one while they drain, so that a leaving process must release it after them. */
    default boolean leavesLast() {
        return false;
    }
}
