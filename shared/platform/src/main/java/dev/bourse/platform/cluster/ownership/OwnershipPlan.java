package dev.bourse.platform.cluster.ownership;

import dev.bourse.platform.partition.Rendezvous;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The partitions that a process must acquire and release.
 *
 * @param acquire partitions that it should hold but does not
 * @param release partitions that it holds but another process should
 */
public record OwnershipPlan(Set<Integer> acquire, Set<Integer> release) {

    /**
     * @param partitions number of partitions
     * @param node id of the process
     * @param participants live processes of the group. If the process is not among them, it releases all partitions
     * @param held partitions that the process holds
     */
    public static OwnershipPlan of(int partitions, String node, Collection<String> participants, Set<Integer> held) {
        Set<Integer> acquire = new TreeSet<>();
        Set<Integer> release = new TreeSet<>();
        for (int partition = 0; partition < partitions; partition++) {
            boolean isOwner = Rendezvous.owner(partition, participants).equals(Optional.of(node));
            if (isOwner && !held.contains(partition)) {
                acquire.add(partition);
            } else if (!isOwner && held.contains(partition)) {
                release.add(partition);
            }
        }
        return new OwnershipPlan(Collections.unmodifiableSet(acquire), Collections.unmodifiableSet(release));
    }
}
