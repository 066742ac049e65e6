package dev.bourse.platform.cluster.store;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.bus.SerialQueue;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.DiskHealth;
import dev.bourse.platform.cluster.replay.HazelcastReplayLog;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.replica.Disk;
import dev.bourse.platform.replica.LossReport;
import dev.bourse.platform.replica.Placement;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.replica.StoreView;
import dev.bourse.platform.replica.Vote;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pipeline's durable state in a cluster. Small maps are stored on every disk, and logs and checkpoints on
 * {@code cluster.backups + 1} disks in different failure domains. Hazelcast's member list only decides whom to ask, so
 * nothing that Hazelcast loses can make the store return stale data. Thread-safe.
 */
public final class ClusterStore {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStore.class);
    private static final long TICK_MILLIS = 1_000;
    private static final int CLEANUP_TICKS = 5;

    /** Shorter interruptions are ordinary failovers, and do not make a member unready. */
    private static final long PATIENCE_MILLIS = 3_000;

    private static final long LEAVE_MILLIS = 5_000;

    private final Vertx vertx;
    private final Context context;
    private final Cluster cluster;
    private final Quorum quorum;
    private final Clock clock;
    private final Telemetry telemetry;
    private final LogOptions options;
    private final int replicas;
    private final Optional<LocalDisk> disk;
    private final Peers peers;
    private final MetadataClient metadata;

    private final Map<String, ReplicatedCheckpoints> checkpoints = new ConcurrentSkipListMap<>();
    private final List<ReplicatedLog> logs = new CopyOnWriteArrayList<>();
    private volatile Optional<Failure> coordinatorFailure = Optional.empty();
    private volatile Optional<Failure> fileFailure = Optional.empty();
    private volatile boolean restored;
    private Future<?> cleanup = Future.succeededFuture();
    private List<String> logged = List.of();
    private @Nullable Counter losses;
    private long ticks;

    private record Failure(String reason, long millis) {}

    /** @param replicas the number of disks that store each log and checkpoint */
    public ClusterStore(
            Vertx vertx,
            Cluster cluster,
            Quorum quorum,
            LogOptions options,
            int replicas,
            Telemetry telemetry,
            Clock clock) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.cluster = cluster;
        this.quorum = quorum;
        this.options = options;
        this.replicas = replicas;
        this.telemetry = telemetry;
        this.clock = clock;
        Member self = cluster.getLocalMember();
        disk = Optional.ofNullable(self.getAttribute(ClusterNames.DISK))
                .map(id -> new LocalDisk(options.folder().orElseThrow(), id));
        peers = new Peers(vertx, cluster, self.getAttribute(ClusterNames.NODE), disk);
        metadata = new MetadataClient(
                context,
                peers,
                quorum,
                () -> disk.filter(own -> own.state() == Vote.State.WRITABLE).isPresent(),
                this::stop);
    }

    /** Starts to serve this member's disk. Does not wait for other members. */
    public Future<Void> start() {
        cluster.addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberAdded(MembershipEvent event) {
                context.runOnContext(now -> peers.refresh());
            }

            @Override
            public void memberRemoved(MembershipEvent event) {
                context.runOnContext(now -> sync());
            }
        });
        if (options.folder().isPresent()) {
            telemetry.gauge(
                    "store.waiting",
                    "1 while the pipeline waits for members' directories, otherwise 0",
                    () -> waiting().isEmpty() ? 0 : 1);
            telemetry.health().ready("storage", () -> {
                List<String> reasons = waiting();
                return reasons.isEmpty()
                        ? Health.Status.up("all data is available")
                        : Health.Status.down(String.join("; ", reasons));
            });
        }
        disk.ifPresent(own -> DiskHealth.register(telemetry, options.folder().orElseThrow(), own::failure));
        Coordinator coordinator = new Coordinator(context, peers, quorum, clock, Math.max(1, options.folders()));
        // Another process may replace the metadata of a shared directory while it is being read.
        return call(() -> ReplicatedFile.RETRY
                .call(
                        vertx,
                        NoSuchFileException.class::isInstance,
                        () -> vertx.executeBlocking(this::metadataOnDisk, false))
                .compose(stored -> Future.all(peers.start(), coordinator.start(), metadata.start(vertx, stored)))
                .onSuccess(started -> vertx.setPeriodic(1, TICK_MILLIS, timer -> tick()))
                .mapEmpty());
    }

    /** Fails if the cluster started without the backup in this member's directory. Call it after the first sync. */
    public Future<Void> requireImported() {
        Set<String> imported =
                metadata.metadata().entries(LegacyFolder.IMPORTED).keySet();
        if (!restored || (disk.isEmpty() ? !imported.isEmpty() : imported.contains(peers.ownDisk()))) {
            return Future.succeededFuture();
        }
        return Future.failedFuture(
                new StartFailure("log.folder: '" + options.folder().orElseThrow()
                        + "' has restored pipeline state, but the cluster has started without it. Stop all members,"
                        + " empty their directories, restore with --only=analysis on a member that holds data, and"
                        + " set log.folders to the number of such members. To keep the cluster's state instead,"
                        + " empty this directory"));
    }

    /** The small maps. */
    public SharedMaps maps() {
        return new SharedMaps(
                metadata.metadata(),
                changes -> onContext(() -> metadata.commit(changes)),
                Optional.of(vertx),
                () -> metadata.view().timeline().losses());
    }

    /** The durable log of a stage, which readers get from {@code map}. Call it once for each stage. */
    public ReplayLog log(String stage, HazelcastReplayLog map) {
        logs.add(new ReplicatedLog(vertx, this, stage, map));
        return logs.getLast();
    }

    /** The checkpoints of a group. */
    public CheckpointStore checkpoints(String group) {
        return checkpoints.computeIfAbsent(group, first -> new ReplicatedCheckpoints(this, group));
    }

    /** False while this member's disk rejects writes. */
    public boolean isWritable() {
        return disk.flatMap(LocalDisk::failure).isEmpty();
    }

    /** Whether every file has all its replicas on visible disks. */
    public boolean isSafe() {
        StoreView view = metadata.view();
        return coordinatorFailure.isEmpty()
                && Disk.ids(view.diskSet().disks()).equals(Disk.ids(peers.disks()))
                && metadata.placements().stream()
                        .allMatch(file -> view.diskSet().isWellPlaced(file.disks(), replicas));
    }

    /** The disks that store data now. */
    public List<Disk> disks() {
        return metadata.view().diskSet().disks();
    }

    /** What the pipeline is waiting for, as far as this member knows. Empty if all data is available. */
    public List<String> waiting() {
        long now = clock.monotonicMillis();
        List<String> reasons = new ArrayList<>();
        coordinatorFailure
                .filter(first -> now - first.millis() > PATIENCE_MILLIS)
                .ifPresent(failure -> reasons.add(failure.reason()));
        Set<String> visible = Disk.ids(peers.disks());
        List<Placement> missing = metadata.placements().stream()
                .filter(file -> file.isMissingFrom(visible))
                .toList();
        if (!missing.isEmpty()) {
            reasons.add(describeMissing(missing));
        }
        fileFailure
                .filter(last -> reasons.isEmpty() && now - last.millis() < 2 * PATIENCE_MILLIS)
                .ifPresent(failure -> reasons.add(failure.reason()));
        return reasons;
    }

    /**
     * Reports what is lost without the unreachable disks.
     *
     * @param confirm empty, or the {@link LossReport#id} of an earlier report. If that is still accurate, the cluster
     *     continues without those disks
     */
    public Future<LossReport> acceptLoss(String confirm) {
        return onContext(() -> peers.askCoordinator(
                Coordinator.ACCEPT_LOSS, new Coordinator.AcceptLoss(confirm), LossReport.class, Peers.SCAN_MILLIS));
    }

    /** Gives the other members a few seconds to replace this member's replicas. */
    public Future<Void> leave() {
        long deadline = clock.monotonicMillis() + LEAVE_MILLIS;
        return onContext(() -> {
            if (disk.isEmpty() || peers.sharesOwnDisk()) {
                return Future.succeededFuture();
            }
            return Retry.until(vertx, Duration.ofMillis(200), () -> {
                if (peers.disks().size() <= quorum.minimum() || !isNeeded() || clock.monotonicMillis() > deadline) {
                    return Future.succeededFuture(true);
                }
                disk.get().leave();
                sync();
                return Future.succeededFuture(false);
            });
        });
    }

    static String describeMissing(List<Placement> files) {
        List<Disk> disks = files.stream().flatMap(file -> file.disks().stream()).toList();
        return "waiting for the directories of " + Disk.describe(disks)
                + ", which have the only replicas of partitions "
                + files.stream()
                        .map(file -> file.replica().partition())
                        .distinct()
                        .sorted()
                        .toList();
    }

    <C extends ReplicaContent> ReplicatedFile<C> open(String file, long epoch, SerialQueue transfers, C content) {
        return new ReplicatedFile<>(context, peers, metadata, file, epoch, replicas, transfers, content);
    }

    SerialQueue newQueue() {
        return new SerialQueue(context);
    }

    <C extends ReplicaContent> Future<C> read(String file, C content) {
        return onContext(() -> metadata.sync()
                .compose(synced -> ReplicatedFile.read(peers, metadata.placement(file), false, content)));
    }

    long epoch(String file) {
        return metadata.placement(file).epoch();
    }

    /** Runs a file operation on the store's context, and shows its failure in {@link #waiting}. */
    <T> Future<T> call(Supplier<Future<T>> operation) {
        return onContext(operation).onFailure(failure -> {
            if (failure instanceof StoreUnavailableException) {
                fileFailure = Optional.of(new Failure(String.valueOf(failure.getMessage()), clock.monotonicMillis()));
            }
        });
    }

    private <T> Future<T> onContext(Supplier<Future<T>> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        context.runOnContext(now -> Future.succeededFuture()
                .compose(started -> operation.get())
                .onComplete(result::complete, result::completeExceptionally));
        return Future.fromCompletionStage(result, vertx.getOrCreateContext());
    }

    private Optional<Vote> metadataOnDisk() throws IOException {
        if (options.folder().isPresent()) {
            Path folder = options.folder().get();
            restored = new LegacyFolder(folder, folder.resolve(LocalDisk.DIRECTORY)).isRestored();
        }
        return disk.isEmpty() ? Optional.empty() : Optional.of(disk.get().prepare(0));
    }

    private boolean isNeeded() {
        return metadata.view().diskSet().contains(peers.ownDisk())
                || metadata.placements().stream()
                        .anyMatch(file -> Disk.ids(file.disks()).contains(peers.ownDisk()));
    }

    private void tick() {
        sync();
        if (metadata.view().cluster() != 0) {
            countLosses();
        }
        if (coordinatorFailure.isEmpty()) {
            logs.forEach(ReplicatedLog::repair);
            checkpoints.values().forEach(ReplicatedCheckpoints::repair);
        }
        if (++ticks % CLEANUP_TICKS == 0 && disk.isPresent() && cleanup.isComplete() && !peers.isDiskHung()) {
            cleanup = vertx.executeBlocking(() -> cleanUp(disk.get()), false)
                    .onFailure(failure -> LOG.debug("cannot clean up or probe log.folder", failure));
        }
        List<String> reasons = options.folder().isPresent() ? waiting() : List.of();
        if (reasons.isEmpty() && !logged.isEmpty()) {
            LOG.info("all pipeline data is available again");
        } else if (!reasons.equals(logged)) {
            LOG.warn("{}. If the members cannot return, see './bourse accept-loss'", String.join("; ", reasons));
        }
        logged = reasons;
    }

    /** The counter appears with its stored value, so that a restart does not look like a new loss. */
    private void countLosses() {
        if (losses == null) {
            losses = telemetry.counter("store.losses", "Losses of pipeline data that an operator has accepted");
        }
        losses.add(metadata.view().timeline().losses() - losses.count());
    }

    private void sync() {
        peers.refresh();
        long began = clock.monotonicMillis();
        metadata.sync()
                .onComplete(
                        synced -> coordinatorFailure = Optional.empty(),
                        failure -> coordinatorFailure = Optional.of(new Failure(
                                String.valueOf(failure.getMessage()),
                                coordinatorFailure.map(Failure::millis).orElse(began))));
    }

    /** Deletes a replica only once the committed metadata refers to a later version. */
    private @Nullable Void cleanUp(LocalDisk own) throws IOException {
        if (own.isReplaced()) {
            stop("log.folder '" + options.folder().orElseThrow() + "' was emptied while this process was running");
            return null;
        }
        own.cleanUp(replica -> {
            Placement placement = metadata.placement(replica.file());
            return !placement.disks().isEmpty() && replica.isSupersededBy(placement.replica());
        });

        return null;
    }

    private void stop(String reason) {
        telemetry.health().live("storage", () -> Health.Status.down(reason));
    }
}
