package dev.bourse.platform.cluster;

import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.cluster.ownership.Ownership;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.registry.SharedTexts;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * The services that a process provides to its groups.
 *
 * @param name the name of the process in logs and in the cluster
 * @param vertx the Vert.x of the cluster, whose event bus can send batches
 * @param member the Hazelcast member, which a {@link LocalNode} lacks
 * @param ownership the owners of partitions
 * @param logs the replay logs and checkpoints
 * @param maps the small maps that all processes share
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
        SharedMaps maps,
        InstrumentRegistry instruments,
        Telemetry telemetry,
        Clock clock) {

    /** The Hazelcast member, for what works only in a cluster. */
    public HazelcastInstance hazelcast() {
        return member.orElseThrow(() -> new IllegalStateException(name + " is not a member of a cluster"));
    }

    /** The news items. */
    public SharedTexts news() {
        return maps.texts(MapType.NEWS);
    }

    /** The users and rooms of the chat. */
    public SharedTexts chat() {
        return maps.texts(MapType.CHAT);
    }

    /** The partitions of the instruments, the same on all members. */
    public Partitions partitions() {
        return ownership.partitions();
    }
}
