package dev.bourse.platform.cluster.ownership;

import java.io.Serializable;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a group's partition and its epoch. Hazelcast applies these rules to one entry at a time, so they work as
 * a compare-and-set.
 *
 * @param epoch grows with each change of the owner. It starts from the wall clock in milliseconds. So it still grows
 *     after a restart of the whole cluster, and the two halves of a split cluster get different epochs
 * @param owner the id of the process that holds the partition, or empty
 */
public record Lease(long epoch, String owner) implements Serializable {
    private static final long serialVersionUID = 1L;

    static final String NO_OWNER = "";

    /**
     * The new lease of {@code node}. Empty if another process holds the partition and is not known to be dead.
     *
     * @param current the present lease, or null
     * @param dead processes that are known to have left the cluster
     * @param nowMillis the wall clock
     */
    static Optional<Lease> acquire(@Nullable Lease current, String node, Set<String> dead, long nowMillis) {
        if (current == null) {
            return Optional.of(new Lease(Math.max(1, nowMillis), node));
        }
        boolean available =
                current.owner.equals(NO_OWNER) || current.owner.equals(node) || dead.contains(current.owner);
        return available ? Optional.of(new Lease(Math.max(current.epoch + 1, nowMillis), node)) : Optional.empty();
    }

    /**
     * The lease without an owner, after {@code node} returns it. Empty if {@code node} does not hold it with this
     * epoch.
     */
    static Optional<Lease> release(@Nullable Lease current, String node, long epoch) {
        return current != null && current.isHeldBy(node, epoch)
                ? Optional.of(new Lease(epoch, NO_OWNER))
                : Optional.empty();
    }

    boolean isHeldBy(String node, long ofEpoch) {
        return owner.equals(node) && epoch == ofEpoch;
    }
}
