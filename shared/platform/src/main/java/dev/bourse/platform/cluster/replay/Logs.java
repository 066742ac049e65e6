package dev.bourse.platform.cluster.replay;

import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.cluster.member.IdempotentCalls;
import dev.bourse.platform.cluster.registry.DiskMap;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The replay logs and checkpoints of the cluster, from which a new owner continues. With a folder, they outlast all
 * processes. Without a cluster and without a folder, ticks and checkpoints are not stored.
 */
public final class Logs {
    private static final String TICKS = "ticks";
    private static final String SIGNALS = "signals";

    private static final int DISK_THREADS = 2;

    private final ReplayLog ticks;
    private final ReplayLog signals;
    private final Function<String, CheckpointStore> checkpoints;

    private Logs(ReplayLog ticks, ReplayLog signals, Function<String, CheckpointStore> checkpoints) {
        this.ticks = ticks;
        this.signals = signals;
        this.checkpoints = checkpoints;
    }

    /**
     * The logs of this member, kept where the options say.
     *
     * @param mapsCopied whether the folder of a cluster's member has all instruments. Appends fail while it has not
     */
    public static Logs of(
            Vertx vertx, HazelcastInstance hazelcast, LogOptions options, Clock clock, BooleanSupplier mapsCopied) {
        if (options.folder().isPresent() && !options.keeps()) {
            return onDisk(vertx, options, DiskMap.ofInstruments(hazelcast.getConfig()), clock);
        }
        IdempotentCalls calls = IdempotentCalls.of(vertx, hazelcast);
        HazelcastReplayLog signals = new HazelcastReplayLog(
                calls, hazelcast, SIGNALS, Overflow.RESERVE * options.signalsBytes(), Overflow.DROP_READ, clock);
        if (!options.keeps()) {
            return new Logs(new NoReplayLog(), signals, group -> new NoCheckpointStore());
        }
        HazelcastReplayLog ticks =
                new HazelcastReplayLog(calls, hazelcast, TICKS, options.ticksBytes(), Overflow.REFUSE, clock);
        Function<String, CheckpointStore> checkpoints =
                group -> new HazelcastCheckpointStore(vertx, calls, hazelcast, group);
        if (options.folder().isEmpty()) {
            return new Logs(ticks, signals, checkpoints);
        }
        WorkerExecutor disk = vertx.createSharedWorkerExecutor("log", DISK_THREADS);
        Function<String, DiskCopies> copies =
                map -> new DiskCopies(options.folder().get().resolve(map));
        return new Logs(
                new CopiedReplayLog(ticks, disk, copies.apply(HazelcastReplayLog.MAPS + TICKS), mapsCopied),
                new CopiedReplayLog(signals, disk, copies.apply(HazelcastReplayLog.MAPS + SIGNALS), mapsCopied),
                group -> new CopiedCheckpointStore(
                        checkpoints.apply(group), disk, copies.apply(HazelcastCheckpointStore.MAPS + group)));
    }

    private static Logs onDisk(Vertx vertx, LogOptions options, List<DiskMap> maps, Clock clock) {
        Path folder = options.folder().orElseThrow();
        WorkerExecutor disk = vertx.createSharedWorkerExecutor("log", DISK_THREADS);
        // Checkpoints wait for the disk, and ticks must not wait behind them.
        WorkerExecutor forcing = vertx.createSharedWorkerExecutor("checkpoints", 1);
        long signalsBytes = Overflow.RESERVE * options.signalsBytes();
        DiskReplayLog ticks =
                new DiskReplayLog(disk, folder.resolve(TICKS), maps, options.ticksBytes(), Overflow.REFUSE, clock);
        DiskReplayLog signals =
                new DiskReplayLog(disk, folder.resolve(SIGNALS), maps, signalsBytes, Overflow.DROP_READ, clock);
        return new Logs(
                ticks,
                signals,
                group -> new DiskCheckpointStore(forcing, folder.resolve(group), List.of(ticks, signals)));
    }

    /** Stores nothing, for benchmarks and tests. */
    public static Logs none() {
        return new Logs(new NoReplayLog(), new NoReplayLog(), group -> new NoCheckpointStore());
    }

    /**
     * The log of ticks. It keeps batches until the states that include them are saved. A full log rejects new batches.
     */
    public ReplayLog ticks() {
        return ticks;
    }

    /** The log of the newest signals. It grows for a reader that is behind, and then waits for it. */
    public ReplayLog signals() {
        return signals;
    }

    /** The checkpoints of a group. */
    public CheckpointStore checkpoints(String group) {
        return checkpoints.apply(group);
    }
}
