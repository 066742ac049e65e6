package dev.bourse.platform.cache;

import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The cache of a process in Redis, with one connection for all of its groups. Redis may be unavailable at any time,
 * also at the start. Safe for all threads.
 */
public final class RedisCache implements Shareable {
    private static final String MAP = "bourse.cache";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final CacheOptions options;
    private final RedisLink link;
    private final Clock clock;
    private final Counter writes;
    private final Counter failures;
    private final Counter fenced;
    private final Hop flush;
    private final Set<CacheWriter> writers = ConcurrentHashMap.newKeySet();

    private RedisCache(Node node, CacheOptions options, RedisAddress address) {
        this.options = options;
        this.clock = node.clock();
        this.link = RedisLink.open(node.vertx(), address, TIMEOUT, connection -> Future.succeededFuture());
        this.writes = node.telemetry().counter("cache.writes", "Instrument values written to Redis");
        this.failures = node.telemetry().counter("cache.failures", "Failed writes to Redis, which are retried");
        this.fenced = node.telemetry()
                .counter(
                        "cache.fenced",
                        "Partitions that this process stopped writing to Redis because a new owner took over");
        this.flush = node.telemetry().hop("cache.flush");
        node.telemetry().gauge("cache.waiting", "Instruments whose changes are not in Redis yet", this::waiting);
        node.telemetry().health().ready("cache", this::status);
    }

    /** Connects in the background. Does nothing if the process has a cache already, or no address of Redis. */
    public static void open(Node node, CacheOptions options) {
        options.redis()
                .ifPresent(address -> caches(node.vertx()).computeIfAbsent(MAP, absent -> {
                    RedisCache cache = new RedisCache(node, options, address);
                    node.vertx().deployVerticle(new Closing(cache.link));
                    return cache;
                }));
    }

    /**
     * Starts to copy the values of a partition. Returns nothing if this process has no cache.
     *
     * @param kind {@code state} or {@code signal}, the first word of the keys
     * @param epoch the epoch of the partition's owner
     */
    public static Optional<CacheWriter> writer(
            Vertx vertx, String kind, int partition, long epoch, CacheSource source) {
        return Optional.ofNullable(caches(vertx).get(MAP)).map(cache -> {
            CacheWriter writer = new CacheWriter(vertx, cache, kind, partition, epoch, source);
            cache.writers.add(writer);
            return writer;
        });
    }

    Duration flushInterval() {
        return options.flushInterval();
    }

    int states() {
        return options.states();
    }

    boolean isConnected() {
        return link.isConnected();
    }

    long connections() {
        return link.connections();
    }

    /** Sends an update. Returns the position of the partition's copy afterwards. */
    Future<String> write(Request request) {
        long began = clock.monotonicNanos();
        return link.send(request)
                .map(String::valueOf)
                .onSuccess(position -> flush.record(clock.monotonicNanos() - began))
                .onFailure(failure -> failures.increment());
    }

    /** Counts values that are in Redis now. */
    void written(int values) {
        writes.add(values);
    }

    /** Counts a partition that a later owner writes. */
    void fenced() {
        fenced.increment();
    }

    void closed(CacheWriter writer) {
        writers.remove(writer);
    }

    private long waiting() {
        return writers.stream().mapToLong(CacheWriter::waiting).sum();
    }

    /** The process works without Redis, so the check always passes. */
    private Health.Status status() {
        return Health.Status.up(
                link.isConnected()
                        ? "connected to Redis, " + waiting() + " instruments pending"
                        : "Redis is unavailable, " + waiting() + " instruments pending");
    }

    private static LocalMap<String, RedisCache> caches(Vertx vertx) {
        return vertx.sharedData().getLocalMap(MAP);
    }

    /** Closes the connection together with Vert.x, after the partitions. */
    private static final class Closing extends VerticleBase {
        private final RedisLink link;

        Closing(RedisLink link) {
            this.link = link;
        }

        @Override
        public Future<?> stop() {
            return link.close();
        }
    }
}
