package dev.bourse.platform.cluster;

import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.cluster.ownership.OwnershipPlan;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A real node for tests, with its own Hazelcast member and Vert.x. It runs without a cluster, or in one that only tests
 * with the same name can join. The start takes a second, so share a node within a test class if possible.
 */
public final class TestNode implements AutoCloseable {

    private static final Path CONFIG = config();

    private final Membership membership;
    private final PrometheusTelemetry telemetry;

    private TestNode(Membership membership, PrometheusTelemetry telemetry) {
        this.membership = membership;
        this.telemetry = telemetry;
    }

    /** A node without a cluster, with 64 partitions. */
    public static TestNode alone() {
        return start(Map.of("cluster.join", "false"), "test");
    }

    /** A node without a cluster, whose logs and instruments are in a folder. */
    public static TestNode stored(Path folder) {
        return start(Map.of("cluster.join", "false", "log.folder", folder.toString()), "test");
    }

    /** A cluster with a unique name. */
    public static TestCluster cluster() {
        return new TestCluster("test-" + UUID.randomUUID(), FreePorts.firstOf(1) + 1, Map.of());
    }

    /**
     * The cluster of tests has a long heartbeat timeout, because heartbeats can be late on a busy machine. Killed
     * members are detected by their closed connections. It does not look for other clusters to merge with, because a
     * member that does so takes 3 s longer to end.
     */
    private static Path config() {
        try {
            String config = Files.readString(Path.of(System.getProperty("bourse.root", ".."), "cluster.xml"));
            Path file = Files.createTempFile("cluster", ".xml");
            file.toFile().deleteOnExit();
            return Files.writeString(
                    file,
                    replaced(
                            replaced(config, "max.no.heartbeat.seconds\">", "5", "30"),
                            "merge.first.run.delay.seconds\">",
                            "5",
                            "3600"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String replaced(String config, String property, String before, String after) {
        if (!config.contains(property + before + '<')) {
            throw new IllegalStateException("cluster.xml does not contain " + property + before);
        }
        return config.replace(property + before + '<', property + after + '<');
    }

    static TestNode start(Map<String, String> values, String... groups) {
        PrometheusTelemetry telemetry = new PrometheusTelemetry();
        Settings settings = Settings.of(values);
        ClusterOptions options = ClusterOptions.from(settings, true);
        if (!settings.faults().isEmpty()) {
            throw new IllegalArgumentException(settings.faults().toString());
        }
        return new TestNode(
                Membership.join(
                                options,
                                ProcessIdentity.ofThisProcess(options.node(), List.of(groups)),
                                telemetry,
                                Clock.SYSTEM,
                                UnaryOperator.identity())
                        .compose(joined -> dataMembers(joined)
                                                < Math.max(
                                                        options.quorum().minimum(),
                                                        options.logs().folders())
                                        || 2 * dataMembers(joined)
                                                <= options.quorum().size()
                                ? Future.succeededFuture(joined)
                                : joined.agree()
                                        .map(joined)
                                        .recover(refused -> joined.leave()
                                                .transform(left -> Future.<Membership>failedFuture(refused))))
                        .await(),
                telemetry);
    }

    private static long dataMembers(Membership joined) {
        return joined.node().hazelcast().getCluster().getMembers().stream()
                .filter(member -> !member.isLiteMember())
                .count();
    }

    /** The node that a group gets. */
    public Node node() {
        return membership.node();
    }

    /** The metrics of the node. */
    public PrometheusTelemetry telemetry() {
        return telemetry;
    }

    /** Waits until no partition of a group moves any more. The ids of nodes are random, so one may hold none. */
    public static void awaitShares(String group, TestNode... nodes) {
        List<String> ids = Stream.of(nodes).map(TestNode::id).toList();
        int partitions = nodes[0].node().partitions().count();
        for (TestNode each : nodes) {
            await().until(
                            () -> each.node().ownership().held(group).keySet(),
                            equalTo(OwnershipPlan.of(partitions, each.id(), ids, Set.of())
                                    .acquire()));
        }
    }

    private String id() {
        return node().hazelcast().getCluster().getLocalMember().getAttribute(ClusterNames.NODE);
    }

    /** Waits for a status of a check. It follows the members and the partitions with a delay. */
    void awaitReadiness(String check, Health.Status expected) {
        await().until(
                        () -> telemetry.health().readiness().getOrDefault(check, Health.Status.down("absent")),
                        equalTo(expected));
    }

    Membership membership() {
        return membership;
    }

    /** Stops without handing partitions over, as a killed process does. */
    public void kill() {
        node().hazelcast().getLifecycleService().terminate();
        node().vertx().close().await();
    }

    @Override
    public void close() {
        if (node().hazelcast().getLifecycleService().isRunning()) {
            membership.leave().await();
        }
    }

    /**
     * A cluster of tests.
     *
     * @param name its name
     * @param port the first port that its members try
     * @param settings further settings of each member
     */
    public record TestCluster(String name, int port, Map<String, String> settings) {
        /** This cluster with another setting for each member. */
        public TestCluster with(String key, String value) {
            Map<String, String> all = new HashMap<>(settings);
            all.put(key, value);
            return new TestCluster(name, port, all);
        }

        /** Starts another member of this cluster. */
        public TestNode start(String... groups) {
            Map<String, String> all = new HashMap<>(settings);
            all.putIfAbsent("cluster.config", CONFIG.toString());
            all.putIfAbsent("log.folder", Path.of("target", "clusters", name).toString());
            all.put("cluster.name", name);
            all.put("cluster.port", String.valueOf(port));
            all.put("cluster.members", "127.0.0.1:" + port + ",127.0.0.1:" + (port + 1) + ",127.0.0.1:" + (port + 2));
            return TestNode.start(all, groups);
        }
    }
}
