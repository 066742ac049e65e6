package dev.bourse.platform.cluster.ownership;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Records the last failover of each group to this process. Safe for all threads. */
final class Failovers {
    private static final int MAX_LEFT_MEMBERS = 100;

    private final Map<String, Lease> leases;
    private final Supplier<Set<String>> dead;
    private final Map<String, Failover> last = new HashMap<>();
    private final Map<String, Failover> reported = new HashMap<>();
    private final LinkedHashMap<String, LeftMember> leftMembers = new LinkedHashMap<>();

    private record LeftMember(String name, long millis) {}

    /**
     * @param leases the known leases, by group and partition
     * @param dead the processes that are known to have died
     */
    Failovers(Map<String, Lease> leases, Supplier<Set<String>> dead) {
        this.leases = leases;
        this.dead = dead;
    }

    /** Notes that a process has left the cluster. */
    synchronized void memberLeft(String node, String name, long millis) {
        leftMembers.put(node, new LeftMember(name, millis));
        if (leftMembers.size() > MAX_LEFT_MEMBERS) {
            leftMembers.pollFirstEntry();
        }
    }

    /** The dead process that still holds a lease, if there is one. */
    Optional<String> deadOwner(String key) {
        return Optional.ofNullable(leases.get(key)).map(Lease::owner).filter(dead.get()::contains);
    }

    /** Notes that a partition of a dead process is active in this process. */
    synchronized void add(String group, String owner, long millis) {
        LeftMember from = leftMembers.get(owner);
        if (from == null) {
            return;
        }
        Failover before = last.get(group);
        int partitions = before != null && before.from().equals(from.name()) && before.beganMillis() == from.millis()
                ? before.partitions() + 1
                : 1;
        last.put(group, new Failover(from.name(), partitions, from.millis(), millis));
    }

    /** The last failover of a group as text for the log. Empty if there was none or if it was returned before. */
    synchronized String newSummary(String group) {
        Failover failover = last.get(group);
        if (failover == null || failover.equals(reported.put(group, failover))) {
            return "";
        }
        return ", " + failover.partitions() + " of them by failover from " + failover.from() + " in "
                + failover.millis() + " ms";
    }

    synchronized Map<String, Failover> last() {
        return Map.copyOf(last);
    }
}
