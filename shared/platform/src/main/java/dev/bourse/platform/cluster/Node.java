package dev.bourse.platform.cluster;

import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.cluster.ownership.Ownership;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.cluster.registry.SharedTexts;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The services that a process provides to its groups.
 *
 * @param name the name of the process in logs and in the cluster
 * @param vertx the Vert.x of the cluster, whose event bus can send batches
 * @param member the Hazelcast member, which a {@link LocalNode} lacks
 * @param ownership the owners of partitions
 * @param logs the replay logs and checkpoints
 * @param news the news items
 * @param chat the users and rooms of the chat
 * @param instruments the instruments of the cluster
 * @param telemetry metrics and health
 * @param clock the time of day
 */
public record Node(
        String name,
        Vertx vertx,
        Optional<HazelcastInstance> member,
        Ownership ownership,
        Logs logs,
        SharedTexts news,
        SharedTexts chat,
        InstrumentRegistry instruments,
        Telemetry telemetry,
        Clock clock) {

    /** The Hazelcast member, for what works only in a cluster. */
    public HazelcastInstance hazelcast() {
        return member.orElseThrow(() -> new IllegalStateException(name + " is not a member of a cluster"));
    }

    /** A map of the cluster. Without a cluster, it is a new map in memory. */
    public <K, V> Map<K, V> sharedMap(String map) {
        // A lambda would load Hazelcast's classes, which the sandbox's archive lacks.
        if (member.isEmpty()) {
            return new ConcurrentHashMap<>();
        }
        return hazelcast().getMap(map);
    }

    /** The partitions of the instruments, the same on all members. */
    public Partitions partitions() {
        return ownership.partitions();
    }
}
