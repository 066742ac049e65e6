package dev.bourse.platform.cluster.replay;

import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.cluster.member.IdempotentCalls;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The replay logs and checkpoints of the cluster, from which a new owner continues. With a folder, they outlast all
 * processes. Without a cluster and without a folder, ticks and checkpoints are not stored.
 */
public final class Logs {
    private static final String TICKS = "ticks";
    private static final String SIGNALS = "signals";

    /** Concurrent fsyncs share one journal commit of the file system. */
    public static final int DISK_THREADS = 8;

    private final ReplayLog ticks;
    private final ReplayLog signals;
    private final Function<String, CheckpointStore> checkpoints;

    private Logs(ReplayLog ticks, ReplayLog signals, Function<String, CheckpointStore> checkpoints) {
        this.ticks = ticks;
        this.signals = signals;
        this.checkpoints = checkpoints;
    }

    /**
     * The logs of a cluster member.
     *
     * @param durable makes the Hazelcast log of a stage durable
     */
    public static Logs clustered(
            Vertx vertx,
            HazelcastInstance hazelcast,
            LogOptions options,
            Clock clock,
            BiFunction<String, HazelcastReplayLog, ReplayLog> durable,
            Function<String, CheckpointStore> checkpoints) {
        IdempotentCalls calls = IdempotentCalls.of(vertx, hazelcast);
        return new Logs(
                durable.apply(
                        TICKS,
                        new HazelcastReplayLog(calls, hazelcast, TICKS, options.ticksBytes(), Overflow.REFUSE, clock)),
                durable.apply(SIGNALS, signalsInMemory(calls, hazelcast, options, clock)),
                checkpoints);
    }

    /** The logs of a standalone process without a {@code log.folder}, which keeps only its signals. */
    public static Logs inMemory(Vertx vertx, HazelcastInstance hazelcast, LogOptions options, Clock clock) {
        return new Logs(
                new NoReplayLog(),
                signalsInMemory(IdempotentCalls.of(vertx, hazelcast), hazelcast, options, clock),
                group -> new NoCheckpointStore());
    }

    /** The logs of a standalone process in its {@code log.folder}. */
    public static Logs onDisk(Vertx vertx, LogOptions options, Telemetry telemetry, Clock clock) {
        Path folder = options.folder().orElseThrow();
        WorkerExecutor disk = vertx.createSharedWorkerExecutor("log", DISK_THREADS);
        // Ticks must not wait behind large checkpoints.
        WorkerExecutor forcing = vertx.createSharedWorkerExecutor("checkpoints", 1);
        long signalsBytes = Overflow.RESERVE * options.signalsBytes();
        DiskReplayLog ticks =
                new DiskReplayLog(disk, folder.resolve(TICKS), options.ticksBytes(), Overflow.REFUSE, clock);
        DiskReplayLog signals =
                new DiskReplayLog(disk, folder.resolve(SIGNALS), signalsBytes, Overflow.DROP_READ, clock);
        DiskHealth.register(telemetry, folder, () -> ticks.failure().or(signals::failure));
        return new Logs(ticks, signals, group -> new DiskCheckpointStore(forcing, folder.resolve(group)));
    }

    private static HazelcastReplayLog signalsInMemory(
            IdempotentCalls calls, HazelcastInstance hazelcast, LogOptions options, Clock clock) {
        return new HazelcastReplayLog(
                calls, hazelcast, SIGNALS, Overflow.RESERVE * options.signalsBytes(), Overflow.DROP_READ, clock);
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
