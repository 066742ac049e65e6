package dev.bourse.gateway.users.identity;

import dev.bourse.exchange.risk.Shares;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The nonces of signed requests, for as long as their timestamps are accepted, so that no nonce is accepted twice. The
 * number of nonces is limited, and each user has a {@linkplain Shares share} for all keys together. If there is no
 * room, the request is rejected, because a nonce that is not stored allows a replay. Not thread-safe.
 */
public final class Nonces {
    private final long lifetimeMillis;
    private final int maxNonces;
    /** In the order in which they expire. */
    private final LinkedHashMap<Nonce, Use> nonces = new LinkedHashMap<>();

    private final Map<String, Integer> countByUser = new HashMap<>();

    private record Nonce(String key, String text) {}

    private record Use(String user, long expiresMillis) {}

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
        while (!nonces.isEmpty() && nonces.firstEntry().getValue().expiresMillis() <= nowMillis) {
            countByUser.computeIfPresent(
                    nonces.pollFirstEntry().getValue().user(), (name, count) -> count == 1 ? null : count - 1);
        }
        Nonce nonce = new Nonce(key, text);
        if (nonces.containsKey(nonce)) {
            return Verdict.REPLAYED;
        }
        if (!Shares.admits(countByUser.getOrDefault(user, 0), nonces.size(), maxNonces, Shares.OF_ACCOUNT)) {
            return Verdict.NO_ROOM;
        }
        nonces.put(nonce, new Use(user, nowMillis + lifetimeMillis));
        countByUser.merge(user, 1, Integer::sum);
        return Verdict.NEW;
    }

    /** The number of stored nonces. */
    public int size() {
        return nonces.size();
    }
}
