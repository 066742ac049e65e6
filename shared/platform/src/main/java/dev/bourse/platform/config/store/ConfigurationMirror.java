package dev.bourse.platform.config.store;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.LocalCopy;
import dev.bourse.platform.redis.merge.StampedValues;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members' configuration copies in a Hazelcast map, for a member that joins without Redis. Each member keeps
 * rewriting its own entry, which expires after it has left, so the map can be lost at any time.
 */
record ConfigurationMirror(Vertx vertx, HazelcastInstance hazelcast, LocalCopy copy, BooleanSupplier leaving) {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationMirror.class);
    private static final long PUBLISH_MILLIS = 1_000;
    private static final long KEPT_SECONDS = 60;
    private static final long RETRY_MILLIS = 200;
    private static final int RETRIES = 15;

    /**
     * Starts publishing, and returns the merged entries.
     *
     * @param needed whether to wait up to three seconds for members that have no entry
     */
    Future<StampedValues> start(boolean needed) {
        return publish().transform(published -> read(needed ? RETRIES : 0));
    }

    private Future<?> publish() {
        if (leaving.getAsBoolean()) {
            return Future.succeededFuture();
        }
        return vertx.executeBlocking(
                        () -> {
                            String entry = DurableHash.encode(copy.content()).encode();
                            map().set(
                                            key(hazelcast.getCluster().getLocalMember()),
                                            entry,
                                            KEPT_SECONDS,
                                            TimeUnit.SECONDS);
                            return true;
                        },
                        false)
                // The cluster's health check reports why maps cannot be written.
                .onFailure(failure -> LOG.debug("cannot mirror the configuration, retrying", failure))
                .onComplete(ended -> vertx.setTimer(PUBLISH_MILLIS, due -> publish()));
    }

    private Future<StampedValues> read(int retries) {
        return vertx.executeBlocking(() -> Map.copyOf(map()), false)
                .onFailure(failure -> LOG.warn("cannot read the configuration mirror: {}", failure.toString()))
                .otherwise(Map.of())
                .compose(entries -> retries == 0
                                || hazelcast.getCluster().getMembers().stream()
                                        .allMatch(member -> entries.containsKey(key(member)))
                        ? Future.succeededFuture(entries.values().stream()
                                .map(ConfigurationMirror::decode)
                                .reduce(StampedValues.EMPTY, StampedValues::merge))
                        : vertx.timer(RETRY_MILLIS).compose(later -> read(retries - 1)));
    }

    private static StampedValues decode(Object entry) {
        try {
            return DurableHash.CONFIGURATION.decode(new JsonObject(entry.toString()));
        } catch (RuntimeException invalid) {
            LOG.warn("ignoring an invalid entry of the configuration mirror: {}", invalid.toString());
            return StampedValues.EMPTY;
        }
    }

    private IMap<String, Object> map() {
        return hazelcast.getMap("bourse.configuration");
    }

    private static String key(Member member) {
        return member.getUuid().toString();
    }
}
