package dev.bourse.platform.http.limit;

import dev.bourse.platform.flow.Quota;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A token bucket for each key. The table is bounded: it evicts the least recently used key. An evicted key starts with
 * a full bucket again. The caller gives the time. Not thread-safe.
 *
 * @param <K> type of the keys, with {@code equals} and {@code hashCode}
 */
public final class TokenBuckets<K> {
    private static final long SECOND = 1_000_000_000;

    private double perSecond;
    private double burst;
    private int maxKeys;
    private final Map<K, TokenBucket> buckets;
    private long refused;

    /**
     * @param perSecond tokens added to a bucket per second, above 0
     * @param burst capacity of a bucket in tokens, 1 or more
     * @param maxKeys maximum number of keys in the table
     */
    public TokenBuckets(double perSecond, double burst, int maxKeys) {
        this.perSecond = perSecond;
        this.burst = burst;
        this.maxKeys = maxKeys;
        buckets = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, TokenBucket> eldest) {
                return size() > TokenBuckets.this.maxKeys;
            }
        };
    }

    /** Changes the limits. All buckets are full again. The parameters are those of the constructor. */
    public void change(double newPerSecond, double newBurst, int newMaxKeys) {
        perSecond = newPerSecond;
        burst = newBurst;
        maxKeys = newMaxKeys;
        buckets.clear();
    }

    /** Takes a token of the key, see {@link TokenBucket#take}. */
    public long take(K key, long nowNanos) {
        long wait = bucket(key, nowNanos).take(nowNanos);
        refused += wait > 0 ? 1 : 0;
        return wait;
    }

    /** Takes a token for a request, and rejects the request if there is none. */
    public void admit(K key, long nowNanos) {
        long wait = take(key, nowNanos);
        if (wait > 0) {
            throw refusal(wait);
        }
    }

    /** As {@link #admit(Object, long)}, and reports the key's remaining quota, even if the request is rejected. */
    public void admit(K key, long nowNanos, Consumer<Quota> left) {
        try {
            admit(key, nowNanos);
        } finally {
            left.accept(quota(key, nowNanos));
        }
    }

    /** The quota that remains after the key's last request. */
    public Quota quota(K key, long nowNanos) {
        return bucket(key, nowNanos).quota();
    }

    /** Takes more tokens of the key, see {@link TokenBucket#charge}. */
    public void charge(K key, long extra, long nowNanos) {
        bucket(key, nowNanos).charge(extra);
    }

    /** The error for a client that has to wait for the given time. */
    public static Problem refusal(long waitNanos) {
        return Problem.of(ErrorCode.TOO_MANY_REQUESTS).retryAfter(Math.ceilDiv(waitNanos, SECOND));
    }

    /** The number of keys in the table. */
    public int size() {
        return buckets.size();
    }

    /** How often there was no token. */
    public long refused() {
        return refused;
    }

    private TokenBucket bucket(K key, long nowNanos) {
        TokenBucket bucket = buckets.get(key);
        if (bucket == null) {
            bucket = new TokenBucket(perSecond, burst, nowNanos);
            buckets.put(key, bucket);
        }
        return bucket;
    }
}
