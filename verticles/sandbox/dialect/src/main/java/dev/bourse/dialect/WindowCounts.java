package dev.bourse.dialect;

import dev.bourse.platform.http.limit.Party;
import java.util.HashMap;
import java.util.Map;

/** What each party has used of a rate limit, in fixed windows of the wall clock. Clients rely on those windows. */
public final class WindowCounts {
    /** Parties beyond this number in one window are not counted. The gateway's own limits still apply to them. */
    private static final int MAX_PARTIES = 100_000;

    private final long lengthMillis;
    private final Map<Party, Integer> counts = new HashMap<>();
    private long window;

    public WindowCounts(long lengthMillis) {
        this.lengthMillis = lengthMillis;
    }

    /** Adds an amount, which can be negative. No count falls below 0. */
    public void add(Party party, int amount, long nowMillis) {
        if (used(party, nowMillis) > 0 || counts.size() < MAX_PARTIES) {
            counts.put(party, Math.max(0, used(party, nowMillis) + amount));
        }
    }

    /** The count of the present window. */
    public int used(Party party, long nowMillis) {
        if (nowMillis / lengthMillis != window) {
            window = nowMillis / lengthMillis;
            counts.clear();
        }
        return counts.getOrDefault(party, 0);
    }

    /** Forgets all counts before the window ends. */
    public void renew() {
        counts.clear();
    }

    /** When the present window ends. */
    public long endMillis(long nowMillis) {
        return (nowMillis / lengthMillis + 1) * lengthMillis;
    }
}
