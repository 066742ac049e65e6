package dev.bourse.platform.cluster.member;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks live and dead processes. A process that this member has never seen is neither, because it may have just
 * joined. Its lease stays valid until it has been unknown for {@link #UNKNOWN_MILLIS}. Safe for all threads.
 */
public final class Members {
    /** Time for which an unknown process may hold a lease. The views of two members differ for milliseconds only. */
    static final long UNKNOWN_MILLIS = 2_000;

    private static final int MAX_DEAD = 1_000;

    private Set<String> live = Set.of();
    private final LinkedHashSet<String> dead = new LinkedHashSet<>();
    private final Map<String, Long> unknownSince = new HashMap<>();

    /** Sets the present members of the cluster. */
    public synchronized void update(Collection<String> now) {
        Set<String> left = new LinkedHashSet<>(live);
        left.removeAll(now);
        live = Set.copyOf(now);
        dead.addAll(left);
        dead.removeAll(now);
        unknownSince.keySet().removeAll(now);
        while (dead.size() > MAX_DEAD) {
            dead.removeFirst();
        }
    }

    /** Notes that a process holds a requested lease. If it has been unknown for too long, it counts as dead. */
    public synchronized void ownerFound(String process, long nowMillis) {
        if (live.contains(process) || dead.contains(process)) {
            return;
        }
        long since = unknownSince.computeIfAbsent(process, first -> nowMillis);
        if (nowMillis - since >= UNKNOWN_MILLIS) {
            unknownSince.remove(process);
            dead.add(process);
        }
    }

    public synchronized Set<String> live() {
        return live;
    }

    public synchronized Set<String> dead() {
        return Set.copyOf(dead);
    }
}
