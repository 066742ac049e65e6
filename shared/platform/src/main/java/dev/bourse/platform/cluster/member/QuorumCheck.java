package dev.bourse.platform.cluster.member;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the visible members may work, so that at most one half of a split cluster does. They must be at least
 * the minimum. With a size, they must also be a majority of the expected members. Exactly half is enough if it contains
 * the oldest member from before the split. The expected number is the size without members that announced to leave. It
 * is higher if more members than that have been visible for {@link #SETTLED_MILLIS}. Safe for all threads.
 */
public final class QuorumCheck {
    /**
     * Time after which a changed number of members or a new oldest member counts as permanent. In a network partition,
     * members disappear one by one within one to two seconds. The oldest member during that time can differ from the
     * one that the other half sees.
     */
    static final long SETTLED_MILLIS = 15_000;

    private final int minimum;
    private final int size;
    private @Nullable String oldest;
    private @Nullable String candidate;
    private long candidateSinceMillis;
    /** Members that announced to leave and are still visible. */
    private final Set<String> leaving = new HashSet<>();
    /**
     * Number of members that have left, to subtract from the size. Negative if there are more members than the size.
     */
    private int away;

    private long waivedUntilMillis = Long.MIN_VALUE;
    private boolean surplus;
    private long surplusSinceMillis;

    /**
     * @param minimum minimum number of members
     * @param size number of members if all are running, or 0 if it is not known
     */
    public QuorumCheck(int minimum, int size) {
        this.minimum = minimum;
        this.size = size;
    }

    public int minimum() {
        return minimum;
    }

    /** Whether a quorum is required at all. */
    public boolean isRequired() {
        return minimum > 1 || size > 1;
    }

    /** The oldest member of the last majority, or null before the first one. */
    synchronized @Nullable String oldest() {
        return oldest;
    }

    /** Sets the oldest member that the cluster has stored, for a member that has not seen a majority yet. */
    synchronized void learn(String knownOldest) {
        if (oldest == null) {
            oldest = knownOldest;
        }
    }

    /**
     * Notes that a visible member announced to leave, so that it is no longer expected. Without a quorum this is
     * ignored.
     *
     * @param visible the visible members that count, the oldest first
     */
    synchronized void leaves(String member, List<String> visible, long nowMillis) {
        if (size == 0 || !visible.contains(member) || !isMet(visible, nowMillis)) {
            return;
        }
        leaving.add(member);
        List<String> staying = staying(visible);
        if (member.equals(oldest) && !staying.isEmpty()) {
            oldest = staying.getFirst();
            candidate = null;
        }
    }

    /**
     * Whether the visible members may work.
     *
     * @param visible the visible members that count, the oldest first
     * @param nowMillis a monotonic clock
     */
    public synchronized boolean isMet(List<String> visible, long nowMillis) {
        return isMetByMembers(visible, nowMillis) || (nowMillis < waivedUntilMillis && !visible.isEmpty());
    }

    /** Lets any number of members work for the next {@link #SETTLED_MILLIS}. */
    synchronized void waive(long nowMillis) {
        waivedUntilMillis = nowMillis + SETTLED_MILLIS;
    }

    /** Whether this many members are a quorum without a waiver or a tie-break. */
    boolean isMajority(int members) {
        return members >= minimum && 2 * members > size;
    }

    private boolean isMetByMembers(List<String> visible, long nowMillis) {
        if (size == 0) {
            return visible.size() >= minimum;
        }
        List<String> staying = staying(visible);
        int twice = 2 * staying.size();
        int expected = expected(staying.size(), nowMillis);
        if (twice > expected) {
            settle(staying.getFirst(), nowMillis);
        } else {
            candidate = null;
        }
        boolean allowed = twice > expected
                || (twice == expected
                        && !staying.isEmpty()
                        && staying.getFirst().equals(oldest));
        return allowed && staying.size() >= minimum;
    }

    /** The reason why the visible members may not work. */
    synchronized String refusal(List<String> visible) {
        int seen = staying(visible).size();
        int expected = size - away - leaving.size();
        if (seen < minimum || 2 * seen > expected) {
            return "suspended: only " + seen + " members visible, " + minimum + " required";
        }
        return 2 * seen == expected
                ? "suspended: the " + seen + " visible members are exactly half of " + expected
                        + ", without the oldest member"
                : "suspended: the " + seen + " visible members are less than half of " + expected;
    }

    /** The visible members without those that leave. Leaving members that have disappeared are no longer expected. */
    private List<String> staying(List<String> visible) {
        if (leaving.isEmpty() || visible.isEmpty()) {
            return visible;
        }
        int before = leaving.size();
        leaving.retainAll(visible);
        away += before - leaving.size();
        return visible.stream().filter(member -> !leaving.contains(member)).toList();
    }

    private int expected(int seen, long nowMillis) {
        int max = size - leaving.size();
        if (seen <= max - away) {
            surplus = false;
        } else if (seen <= max) {
            away = max - seen;
        } else if (!surplus) {
            surplus = true;
            surplusSinceMillis = nowMillis;
        } else if (nowMillis - surplusSinceMillis >= SETTLED_MILLIS) {
            // A replacement may join before its predecessor leaves. After this time, the additional members are
            // permanent.
            away = max - seen;
        }
        return Math.max(max - away, seen);
    }

    private void settle(String first, long nowMillis) {
        if (oldest == null || first.equals(oldest)) {
            oldest = first;
            candidate = null;
        } else if (!first.equals(candidate)) {
            candidate = first;
            candidateSinceMillis = nowMillis;
        } else if (nowMillis - candidateSinceMillis >= SETTLED_MILLIS) {
            oldest = first;
            candidate = null;
        }
    }
}
