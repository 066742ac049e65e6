package dev.bourse.gateway.users.identity;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The nonces of signed requests, for as long as their timestamps are accepted, so that no nonce is accepted twice. The
 * number of nonces is limited in total and per key. If there is no room, the request is rejected, because a nonce that
 * is not stored allows a replay. Not thread-safe.
 */
public final class Nonces {
    private final long lifetimeMillis;
    private final int maxNonces;
    private final int maxPerKey;
    private final Map<String, LinkedHashMap<String, Long>> byKey = new HashMap<>();
    private int size;

    /** The result for a nonce. */
    public enum Verdict {
        NEW,
        REPLAYED,
        NO_ROOM
    }

    /**
     * @param lifetimeMillis how long a nonce is stored
     * @param maxNonces maximum number of nonces
     * @param maxPerKey maximum number of nonces per key
     */
    public Nonces(long lifetimeMillis, int maxNonces, int maxPerKey) {
        this.lifetimeMillis = lifetimeMillis;
        this.maxNonces = maxNonces;
        this.maxPerKey = maxPerKey;
    }

    /** Stores a nonce of a key, unless it was used before or there is no room. */
    public Verdict add(String key, String nonce, long nowMillis) {
        LinkedHashMap<String, Long> ofKey = byKey.computeIfAbsent(key, added -> new LinkedHashMap<>());
        removeExpired(ofKey, nowMillis);
        if (ofKey.containsKey(nonce)) {
            return Verdict.REPLAYED;
        }
        if (size >= maxNonces) {
            byKey.values().forEach(others -> removeExpired(others, nowMillis));
            byKey.values().removeIf(Map::isEmpty);
            byKey.put(key, ofKey);
        }
        if (size >= maxNonces || ofKey.size() >= maxPerKey) {
            return Verdict.NO_ROOM;
        }
        ofKey.put(nonce, nowMillis + lifetimeMillis);
        size++;
        return Verdict.NEW;
    }

    /** The number of stored nonces. */
    public int size() {
        return size;
    }

    /** The nonces of a key are stored in the order in which they expire. */
    private void removeExpired(LinkedHashMap<String, Long> nonces, long nowMillis) {
        Iterator<Long> expiries = nonces.values().iterator();
        while (expiries.hasNext() && expiries.next() <= nowMillis) {
            expiries.remove();
            size--;
        }
    }
}
