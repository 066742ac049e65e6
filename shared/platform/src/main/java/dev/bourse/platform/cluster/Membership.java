package dev.bourse.platform.cluster;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.bus.BatchMessageCodec;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.MigrationDelay;
import dev.bourse.platform.cluster.member.PauseDetector;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.member.QuorumCheck;
import dev.bourse.platform.cluster.member.VertxCluster;
import dev.bourse.platform.cluster.ownership.HazelcastOwnership;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedInstruments;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.cluster.store.ClusterStore;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.VersionFile;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership of this process in the cluster, from {@link #join} to {@link #leave}. Joining blocks its thread for
 * one to two seconds.
 */
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private static final int JOIN_ATTEMPTS = 5;
    private static final long ANNOUNCE_SECONDS = 5;
    /**
     * Short timeouts, so that the event bus reconnects soon after a network partition. By default, it waits 60 s for a
     * connection and 40 s for an answer, and all messages wait with it.
     */
    private static final int CONNECT_MILLIS = 3_000;

    private static final long PING_MILLIS = 2_000;
    private static final long PING_REPLY_MILLIS = 10_000;

    /** Time that a partition may take to drain before it is handed over. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

    private final Node node;
    private final HazelcastOwnership ownership;
    private final Quorum quorum;
    private final ClusterRegistry registry;
    private final Optional<ClusterStore> store;

    /**
     * False for a cluster member without a {@code log.folder}, such as a gateway, which starts without the pipeline.
     */
    private final boolean needsData;

    private Membership(
            Node node,
            HazelcastOwnership ownership,
            Quorum quorum,
            ClusterRegistry registry,
            Optional<ClusterStore> store,
            boolean needsData) {
        this.node = node;
        this.ownership = ownership;
        this.quorum = quorum;
        this.registry = registry;
        this.store = store;
        this.needsData = needsData;
    }

    /**
     * Starts a Hazelcast member and a Vert.x that uses it. Call it from a thread that may block.
     *
     * @param clock that of the groups
     * @param vertx adds options to Vert.x's builder, such as its metrics
     * @throws StartFailure if the configuration is wrong or a port is taken
     */
    public static Future<Membership> join(
            ClusterOptions options,
            ProcessIdentity identity,
            Telemetry telemetry,
            Clock clock,
            UnaryOperator<VertxBuilder> vertx) {
        QuorumCheck quorumCheck =
                new QuorumCheck(options.quorum().minimum(), options.quorum().size());
        PauseDetector pauseDetector = new PauseDetector();
        options.logs().folder().ifPresent(VersionFile::require);
        HazelcastInstance hazelcast = start(options, identity, quorumCheck, pauseDetector);
        awaitAMemberWithData(hazelcast);
        try {
            SharedFolderCheck.require(hazelcast.getCluster());
            boolean storesData = !hazelcast.getCluster().getLocalMember().isLiteMember();
            ClusterVersion.follow(
                    hazelcast.getCluster(), options.logs().folder().filter(folder -> storesData));
        } catch (StartFailure refused) {
            hazelcast.shutdown();
            throw refused;
        }

        MigrationDelay.in(hazelcast);
        Quorum quorum = new Quorum(hazelcast, quorumCheck, pauseDetector, identity.node(), Clock.SYSTEM);
        Promise<Membership> joined = Promise.promise();
        VertxBuilder builder = vertx.apply(Vertx.builder().with(vertxOptions(hazelcast)));
        // Without a cluster, the event bus needs no port.
        (options.join()
                        ? builder.withClusterManager(new VertxCluster(hazelcast))
                                .buildClustered()
                        : Future.succeededFuture(builder.build()))
                .onFailure(failure -> end(Optional.empty(), hazelcast::shutdown, () -> joined.fail(failure)))
                .onSuccess(started -> Future.succeededFuture(started)
                        .compose(running -> assemble(
                                options, options.logs(), identity, telemetry, quorum, hazelcast, running, clock))
                        .onSuccess(joined::complete)
                        .onFailure(
                                failure -> end(Optional.of(started), hazelcast::shutdown, () -> joined.fail(failure))));
        return joined.future();
    }

    /** The node that the groups of this process get. */
    public Node node() {
        return node;
    }

    /** Describes the whole cluster. */
    public ClusterRegistry registry() {
        return registry;
    }

    /**
     * Completes when there is a quorum, the cluster has the data of the last one, and all members have the same number
     * of partitions. The first member sets that number.
     */
    public Future<Void> agree() {
        int own = node.partitions().count();
        return quorum.met()
                .compose(met -> needsData
                        ? node.instruments()
                                .refresh()
                                .compose(synced ->
                                        store.map(ClusterStore::requireImported).orElseGet(Future::succeededFuture))
                                .compose(known -> node.maps()
                                        .initialize(MapType.COUNTERS, SharedInstruments.PARTITIONS, (long) own))
                        : storedPartitions().map(stored -> stored.orElse((long) own)))
                .compose(agreed -> agreed == own
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StartFailure("cluster.partitions is " + own + " here and " + agreed
                                + " in the cluster, start this process with --cluster.partitions=" + agreed)));
    }

    private Future<Optional<Long>> storedPartitions() {
        boolean hasDisks = node.hazelcast().getCluster().getMembers().stream()
                .anyMatch(member -> member.getAttribute(ClusterNames.DISK) != null);
        return hasDisks
                ? node.maps()
                        .read(MapType.COUNTERS, SharedInstruments.PARTITIONS)
                        .otherwise(Optional.empty())
                : Future.succeededFuture(Optional.empty());
    }

    /** The durable state of a cluster. Empty in standalone mode. */
    public Optional<ClusterStore> store() {
        return store;
    }

    /** Announces that this process leaves, hands over all partitions, then stops Vert.x and the Hazelcast member. */
    public Future<Void> leave() {
        Promise<Void> ended = Promise.promise();
        handOver()
                .onComplete(left -> end(Optional.of(node.vertx()), node.hazelcast()::shutdown, () -> {
                    if (left.succeeded()) {
                        ended.complete();
                    } else {
                        ended.fail(left.cause());
                    }
                }));
        return ended.future();
    }

    /** The first part of {@link #leave}. Completes when other members have its partitions and replicas. */
    public Future<Void> handOver() {
        return node.vertx()
                .executeBlocking(
                        () -> {
                            quorum.leave();
                            return null;
                        },
                        false)
                .timeout(ANNOUNCE_SECONDS, TimeUnit.SECONDS)
                .onFailure(failure -> LOG.warn("cannot announce that this process is leaving the cluster", failure))
                .transform(announced -> ownership.leave())
                .eventually(() -> store.map(ClusterStore::leave).orElseGet(Future::succeededFuture));
    }

    /**
     * Stops Vert.x and the Hazelcast member at once without handing partitions over, for the case that all processes
     * stop.
     */
    public Future<Void> end() {
        Promise<Void> ended = Promise.promise();
        ownership.stop();
        // Undeploy first, or Vert.x would close the disk threads before the verticles store their last checkpoints.
        ((VertxInternal) node.vertx())
                .deploymentManager()
                .undeployAll()
                .onComplete(stopped -> end(
                        Optional.of(node.vertx()), node.hazelcast().getLifecycleService()::terminate, ended::complete));
        return ended.future();
    }

    /** A lite member stores nothing, so it cannot even register with the event bus while it is alone. */
    private static void awaitAMemberWithData(HazelcastInstance hazelcast) {
        Cluster cluster = hazelcast.getCluster();
        Semaphore joined = new Semaphore(0);
        UUID listener = cluster.addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberAdded(MembershipEvent event) {
                joined.release();
            }
        });
        while (cluster.getMembers().stream().allMatch(Member::isLiteMember)) {
            LOG.info("waiting for a cluster member that stores data");
            joined.acquireUninterruptibly();
        }
        cluster.removeMembershipListener(listener);
    }

    private static HazelcastInstance start(
            ClusterOptions options, ProcessIdentity identity, QuorumCheck quorumCheck, PauseDetector pauseDetector) {
        try {
            return startWithRetries(HazelcastConfiguration.of(options, identity, quorumCheck, pauseDetector));
        } catch (HazelcastException | IllegalStateException failure) {
            Throwable root = failure;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            throw new StartFailure(
                    "cannot start the cluster member: " + root.getMessage()
                            + ", check --cluster.host, --cluster.port and cluster.xml",
                    failure);
        }
    }

    /** A cluster rejects new members for a moment while it merges after a network partition. */
    private static HazelcastInstance startWithRetries(Config config) {
        for (int attempt = 1; attempt < JOIN_ATTEMPTS; attempt++) {
            try {
                return Hazelcast.newHazelcastInstance(config);
            } catch (IllegalStateException rejected) {
                LOG.warn("cannot join the cluster, retrying: {}", rejected.getMessage());
            }
        }
        return Hazelcast.newHazelcastInstance(config);
    }

    private static VertxOptions vertxOptions(HazelcastInstance hazelcast) {
        String host = hazelcast.getCluster().getLocalMember().getAddress().getHost();
        return new VertxOptions()
                .setEventBusOptions(new EventBusOptions()
                        .setHost(host)
                        .setClusterPublicHost(host)
                        .setConnectTimeout(CONNECT_MILLIS)
                        .setClusterPingInterval(PING_MILLIS)
                        .setClusterPingReplyInterval(PING_REPLY_MILLIS));
    }

    /**
     * Starts the services of a node on a member and a Vert.x that are running. They reach time, network and the cluster
     * only through these arguments, so a simulation passes its own.
     */
    public static Future<Membership> assemble(
            ClusterOptions options,
            LogOptions logs,
            ProcessIdentity identity,
            Telemetry telemetry,
            Quorum quorum,
            HazelcastInstance hazelcast,
            Vertx vertx,
            Clock clock) {
        BatchMessageCodec.register(vertx.eventBus());
        // Messages are texts, buffers, JSON and batches. No other class may be created from network data.
        vertx.eventBus().serializableChecker(name -> false).clusterSerializableChecker(name -> false);
        HazelcastOwnership ownership = new HazelcastOwnership(
                vertx, hazelcast, identity.node(), options.partitions(), RELEASE_TIMEOUT, quorum, telemetry, clock);
        Optional<ClusterStore> store = logs.keeps()
                ? Optional.of(new ClusterStore(
                        vertx,
                        hazelcast.getCluster(),
                        quorum,
                        logs,
                        options.backups().count() + 1,
                        telemetry,
                        clock))
                : Optional.empty();
        Logs opened = store.map(
                        cluster -> Logs.clustered(vertx, hazelcast, logs, clock, cluster::log, cluster::checkpoints))
                .orElseGet(() -> logs.folder().isPresent()
                        ? Logs.onDisk(vertx, logs, telemetry, clock)
                        : Logs.inMemory(vertx, hazelcast, logs, clock));
        telemetry.health().ready("cluster", quorum::status);
        return openMaps(vertx, store, logs.folder()).compose(maps -> {
            Node node = new Node(
                    identity.name(),
                    vertx,
                    Optional.of(hazelcast),
                    ownership,
                    opened,
                    maps,
                    new SharedInstruments(vertx, maps),
                    telemetry,
                    clock);
            measure(node);
            ClusterRegistry registry = new ClusterRegistry(node, ownership, quorum, store, identity.node());
            return quorum.start(vertx)
                    .compose(started -> ownership.start(
                            () -> store.map(ClusterStore::isWritable).orElse(true)))
                    .compose(started -> registry.start())
                    .map(new Membership(
                            node,
                            ownership,
                            quorum,
                            registry,
                            store,
                            store.isEmpty() || logs.folder().isPresent()));
        });
    }

    private static Future<SharedMaps> openMaps(Vertx vertx, Optional<ClusterStore> store, Optional<Path> folder) {
        if (store.isPresent()) {
            return store.get().start().map(store.get().maps());
        }
        return folder.map(path -> vertx.executeBlocking(() -> SharedMaps.inFolder(vertx, path)))
                .orElseGet(() -> Future.succeededFuture(SharedMaps.inMemory()));
    }

    private static void measure(Node node) {
        Telemetry telemetry = node.telemetry();
        telemetry.gauge(
                "cluster.members",
                "Cluster members visible to this process",
                () -> node.hazelcast().getCluster().getMembers().size());
        telemetry.gauge(
                "partitions",
                "Number of instrument partitions",
                () -> node.partitions().count());
        telemetry.gauge(
                "instruments",
                "Instruments known to this process",
                () -> node.instruments().universe().size());
    }

    /** Runs on a separate thread, because Vert.x's threads end here, and Hazelcast blocks while it moves its data. */
    private static void end(Optional<Vertx> vertx, Runnable shutdown, Runnable then) {
        Thread.ofPlatform().name("leave").start(() -> {
            try {
                vertx.ifPresent(started -> started.exceptionHandler(Membership::failedWhileClosing)
                        .close()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join());
            } catch (CompletionException failure) {
                LOG.warn("cannot close Vert.x", failure);
            } finally {
                shutdown.run();
                then.run();
            }
        });
    }

    /** Vert.x closes its workers before its event loops. In between, a timer can still start blocking work. */
    private static void failedWhileClosing(Throwable failure) {
        if (!(failure instanceof RejectedExecutionException)) {
            LOG.error("unhandled exception while Vert.x closes", failure);
        }
    }
}
