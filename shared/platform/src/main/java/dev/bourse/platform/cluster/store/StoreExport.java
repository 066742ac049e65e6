package dev.bourse.platform.cluster.store;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedInstruments;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.replay.CheckpointFile;
import dev.bourse.platform.cluster.replay.DiskLog;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.VersionFile;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.PartitionLog;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Copies a running cluster's state into a {@link StandaloneFolder}, without pausing its writers. Each partition is as a
 * crash could have left it, because everything is read before the data that it refers to: vendor sequences,
 * checkpoints, signals, ticks and finally instruments. Methods block, and are for the main thread of a command.
 */
public final class StoreExport implements AutoCloseable {
    private static final String READER = "backup";
    private static final long RENEW_MILLIS = 30_000;
    private static final long RETRY_MILLIS = 500;
    private static final int MAX_ATTEMPTS = 100;

    private final Vertx vertx;
    private final ClusterStore store;
    private final SharedMaps maps;
    private final ReplayLog tickLog;
    private final Duration timeout;
    private final int partitions;
    private final long renewal;

    /**
     * From now on, the tick logs keep their entries while they have room, so that a copy of the history can catch up.
     *
     * @param timeout how long each read waits for the cluster
     */
    public StoreExport(Vertx vertx, ClusterStore store, ReplayLog tickLog, Duration timeout) throws IOException {
        this.vertx = vertx;
        this.store = store;
        this.maps = store.maps();
        this.tickLog = tickLog;
        this.timeout = timeout;
        await(maps::sync);
        partitions = maps.get(MapType.COUNTERS, SharedInstruments.PARTITIONS)
                .orElseThrow(() -> new IOException("the cluster is still starting, and has no pipeline state"))
                .intValue();
        await(() -> hold(0));
        renewal = vertx.setPeriodic(RENEW_MILLIS, timer -> hold(0));
    }

    /** Writes at least everything that was acknowledged before this call, and returns the number of partitions. */
    public int write(Path directory) throws IOException {
        StandaloneFolder folder = new StandaloneFolder(PrivateFiles.folder(directory));
        await(maps::sync);
        long losses = maps.losses();
        copy(MapType.VENDORS, folder);
        for (int partition = 0; partition < partitions; partition++) {
            copy(partition, folder);
        }
        await(maps::sync);
        if (maps.losses() != losses) {
            throw new IOException("an operator accepted a loss of pipeline data during the backup. Run it again");
        }
        for (MapType<?, ?> map : MapType.ALL) {
            if (!map.equals(MapType.VENDORS)) {
                copy(map, folder);
            }
        }
        folder.put(MapType.COUNTERS, Map.of(StandaloneFolder.LOSSES, losses));
        VersionFile.raise(directory, DataVersion.ofCluster());
        return partitions;
    }

    private <K, V> void copy(MapType<K, V> map, StandaloneFolder folder) throws IOException {
        folder.put(map, maps.entries(map));
    }

    private void copy(int partition, StandaloneFolder folder) throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Checkpoints classes = checkpoints("classification", partition);
            Checkpoints states = checkpoints("state", partition);
            PartitionLog signals = await(() -> ReplicatedLog.copy(store, "signals", partition));
            PartitionLog ticks = await(() -> ReplicatedLog.copy(store, "ticks", partition));
            long classified =
                    classes.upTo(Long.MAX_VALUE).map(Checkpoint::sequence).orElse(0L);
            boolean replayable = ticks.head().first()
                    <= states.upTo(classified).map(Checkpoint::sequence).orElse(0L) + 1;
            // Without a new checkpoint, a gap is an accepted loss that the cluster has too.
            if (classes.equals(checkpoints("classification", partition))
                    && (replayable || states.equals(checkpoints("state", partition)))) {
                CheckpointFile.write(folder.file("classification", partition), classes);
                CheckpointFile.write(folder.file("state", partition), states);
                DiskLog.save(folder.file("signals", partition), signals);
                DiskLog.save(folder.file("ticks", partition), ticks);
                return;
            }
        }
        throw new IOException(
                "the checkpoints of partition " + partition + " changed during each of " + MAX_ATTEMPTS + " attempts");
    }

    private Checkpoints checkpoints(String group, int partition) throws IOException {
        return await(() -> store.checkpoints(group).find(partition));
    }

    private Future<?> hold(long after) {
        return Future.join(IntStream.range(0, partitions)
                .mapToObj(partition -> tickLog.hold(partition, READER, after))
                .toList());
    }

    private <T> T await(Supplier<Future<T>> operation) throws IOException {
        long deadline = Clock.SYSTEM.monotonicMillis() + timeout.toMillis();
        Duration pause = Duration.ofMillis(RETRY_MILLIS);
        try {
            return new Retry(pause, pause, Integer.MAX_VALUE)
                    .call(vertx, failure -> Clock.SYSTEM.monotonicMillis() < deadline, operation)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException failed) {
            Throwable cause = Objects.requireNonNull(failed.getCause());
            throw new IOException("cannot read the pipeline state from the cluster: " + cause.getMessage(), failed);
        }
    }

    /** Releases the ticks. If that fails, the slots expire. */
    @Override
    public void close() throws IOException {
        vertx.cancelTimer(renewal);
        await(() -> hold(Long.MAX_VALUE)
                .timeout(Peers.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty());
    }
}
