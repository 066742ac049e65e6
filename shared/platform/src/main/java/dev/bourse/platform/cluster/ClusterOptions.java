package dev.bourse.platform.cluster;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.partition.Partitions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of the cluster and of this process as its member.
 *
 * @param join false for a process without a cluster: a single member that neither searches for others nor accepts them
 * @param node the name of the process. If it is empty, the name consists of the group and the process id
 * @param partitions the partitions of the instruments. All members need the same number
 * @param logs the options of the replay logs
 * @param quorum the members that are needed to work
 * @param backups the copies of all data in the cluster
 * @param hazelcast the configuration of Hazelcast
 * @param maxVersion the highest version of the signal pipeline's rules and formats that this process agrees to
 */
public record ClusterOptions(
        boolean join,
        Optional<String> node,
        Partitions partitions,
        LogOptions logs,
        QuorumOptions quorum,
        Backups backups,
        HazelcastOptions hazelcast,
        int maxVersion) {
    private static final int MAX_MEMBERS = 10_000;
    private static final int MAX_VERSION = 127;

    /**
     * The members that are needed to work.
     *
     * @param minimum minimum number of visible members. With fewer, this process stops its work, because it may be
     *     separated from the majority
     * @param size number of members with data if all are running, or 0 if it is not known. With a size, only a majority
     *     may work, or exactly half of the members with the oldest one
     * @param configured whether the minimum or the size was set
     */
    public record QuorumOptions(int minimum, int size, boolean configured) {}

    /**
     * The copies of all data in the cluster.
     *
     * @param count number of copies, each in another process
     * @param failureDomain this member's failure domain. By default, its zone, Kubernetes node or host
     */
    public record Backups(int count, Optional<String> failureDomain) {}

    /**
     * Hazelcast's configuration, and the settings that override parts of it.
     *
     * @param config the configuration. If it is empty, the {@code cluster.xml} in the jar applies
     * @param name the cluster's name
     * @param host the address to listen on and to publish
     * @param port the first port to try
     * @param members addresses of other members, as host or host:port. They override the TCP members
     * @param managementCenter the address of the client port for Management Center, or empty for no port
     */
    public record HazelcastOptions(
            Optional<Path> config,
            Optional<String> name,
            Optional<String> host,
            Optional<Integer> port,
            List<String> members,
            Optional<String> managementCenter) {}

    /** @param join the default of {@code cluster.join} */
    public static ClusterOptions from(Settings settings, boolean join) {
        boolean joins = settings.flag("cluster.join", join);
        return new ClusterOptions(
                joins,
                settings.text("node.name"),
                new Partitions(settings.integer("cluster.partitions", Partitions.DEFAULT.count(), 1, 4096)),
                LogOptions.from(settings, joins),
                quorum(settings, joins),
                new Backups(settings.integer("cluster.backups", 1, 0, 6), settings.text("cluster.failure-domain")),
                hazelcast(settings),
                Math.max(maxVersion(settings), DataVersion.OLDEST_OF_PIPELINE));
    }

    /** These options for a member that has no {@code log.folder}. */
    public ClusterOptions withoutFolder() {
        LogOptions diskless =
                new LogOptions(logs.keeps(), Optional.empty(), logs.folders(), logs.ticksBytes(), logs.signalsBytes());
        return new ClusterOptions(join, node, partitions, diskless, quorum, backups, hazelcast, maxVersion);
    }

    /** Reads the highest version of rules and formats that this process agrees to. */
    public static int maxVersion(Settings settings) {
        int max = settings.integer("cluster.max-version", 0, 0, MAX_VERSION);
        if (max != 0 && max < DataVersion.OLDEST) {
            settings.fault(
                    "cluster.max-version",
                    "must be 0 for any version, or at least " + DataVersion.OLDEST + ", but is " + max
                            + ". If an older version is in force: " + DataVersion.HOW_TO_UPGRADE);
        }
        return max < DataVersion.OLDEST ? DataVersion.NEWEST : Math.min(max, DataVersion.NEWEST);
    }

    /** Without a cluster, the process works alone. */
    private static QuorumOptions quorum(Settings settings, boolean joins) {
        int size = settings.integer("cluster.size", 0, 0, MAX_MEMBERS);
        int half = Math.max(1, (size + 1) / 2);
        int minimum = settings.integer("cluster.minimum", 0, 0, MAX_MEMBERS);
        if (minimum > 0 && minimum < half) {
            settings.fault(
                    "cluster.minimum",
                    "must be at least " + half + " with cluster.size=" + size + ", but is " + minimum);
        }
        return joins
                ? new QuorumOptions(Math.max(minimum, half), size, minimum > 0 || size > 0)
                : new QuorumOptions(1, 0, false);
    }

    private static HazelcastOptions hazelcast(Settings settings) {
        int port = settings.integer("cluster.port", -1, -1, 65535);
        return new HazelcastOptions(
                settings.readableFile("cluster.config"),
                settings.text("cluster.name"),
                settings.text("cluster.host"),
                port < 0 ? Optional.empty() : Optional.of(port),
                settings.list("cluster.members", List.of()),
                managementCenter(settings));
    }

    private static Optional<String> managementCenter(Settings settings) {
        boolean enabled = settings.flag("cluster.management-center", false);
        Optional<String> host = settings.text("cluster.management-center-host");
        if (host.isPresent() && !enabled) {
            settings.fault(
                    "cluster.management-center-host",
                    "is '" + host.get() + "', which requires cluster.management-center=true");
        }
        return enabled ? Optional.of(host.orElse("127.0.0.1")) : Optional.empty();
    }
}
