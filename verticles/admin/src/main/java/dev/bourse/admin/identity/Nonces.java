package dev.bourse.admin.identity;

import dev.bourse.market.arithmetic.FairShare;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * The nonces of signed requests, for as long as their timestamps are accepted, so that no nonce is accepted twice. The
 * number of nonces is limited, and each user has a {@linkplain Shares share} for all keys together. If there is no
 * room, the request is rejected, because a nonce that is not stored allows a replay. Not thread-safe.
 */
public final class Nonces {
    private static final int SHARE_DIVISOR = 8;

    private final long lifetimeMillis;
    private final int maxNonces;
    private final Set<Nonce> nonces = new HashSet<>();
    /**
     * Ordered by expiry, not by arrival. Otherwise a nonce from before the clock was set back would keep all later ones
     * in memory.
     */
    private final Queue<Use> uses = new PriorityQueue<>(Comparator.comparingLong(Use::expiresMillis));

    private final Map<String, Integer> countByUser = new HashMap<>();

    private record Nonce(String key, String text) {}

    private record Use(Nonce nonce, String user, long expiresMillis) {}

    /** The result for a nonce. */
    public enum Verdict {
        NEW,
        REPLAYED,
        NO_ROOM
    }

    /**
     * @param lifetimeMillis how long a nonce is stored
     * @param maxNonces maximum number of nonces
     */
    public Nonces(long lifetimeMillis, int maxNonces) {
        this.lifetimeMillis = lifetimeMillis;
        this.maxNonces = maxNonces;
    }

    /** Stores a nonce of a user's key, unless it was used before or there is no room. */
    public Verdict add(String user, String key, String text, long nowMillis) {
        return add(user, key, text, nowMillis, nowMillis + lifetimeMillis);
    }

    /** The same for a request that names its own lifetime. */
    Verdict add(String user, String key, String text, long nowMillis, long expiresMillis) {
        while (!uses.isEmpty() && uses.element().expiresMillis() <= nowMillis) {
            Use expired = uses.remove();
            nonces.remove(expired.nonce());
            countByUser.computeIfPresent(expired.user(), (name, count) -> count == 1 ? null : count - 1);
        }
        Nonce nonce = new Nonce(key, text);
        if (nonces.contains(nonce)) {
            return Verdict.REPLAYED;
        }
        if (!FairShare.admits(countByUser.getOrDefault(user, 0), nonces.size(), maxNonces, SHARE_DIVISOR)) {
            return Verdict.NO_ROOM;
        }
        nonces.add(nonce);
        uses.add(new Use(nonce, user, expiresMillis));
        countByUser.merge(user, 1, Integer::sum);
        return Verdict.NEW;
    }

    /** The number of stored nonces. */
    public int size() {
        return nonces.size();
    }
}
