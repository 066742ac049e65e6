package dev.bourse.platform.cluster.ownership;

import dev.bourse.platform.partition.Partitions;
import io.vertx.core.Future;
import java.util.Map;

/**
 * Assigns the partitions of each group to the live processes that registered for the group. Every process computes the
 * same owners by rendezvous hashing. An owner holds a lease with an epoch in a Hazelcast map. Safe for all threads.
 */
public interface Ownership {
    /** The partitions of the instruments, the same on all members. */
    Partitions partitions();

    /**
     * Registers this process for a group, so that it gets a share of the group's partitions. The future completes when
     * the other processes know this one. The partitions follow later. Call it once for each group.
     */
    Future<Void> register(String group, PartitionOwner owner);

    /** The partitions of a group that this process holds now, with their epochs. */
    Map<Integer, Long> held(String group);

    /**
     * Reports that a log or a checkpoint has refused the owner with this epoch. The partition is released and, if it is
     * still this process's, acquired with a higher epoch. The lease alone may not show it, since the change by the
     * later owner can be lost.
     */
    default void fenced(String group, int partition, long epoch) {}

    /** Leaves all groups and releases all partitions. Completes when the last lease is returned. */
    Future<Void> leave();
}
