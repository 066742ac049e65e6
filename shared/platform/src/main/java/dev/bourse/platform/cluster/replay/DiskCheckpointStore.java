package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the checkpoints of a group in a folder, one file for each partition. For a process without a cluster. The logs
 * reach the disk before a checkpoint, and the checkpoint before the logs are trimmed. So a power cut leaves a
 * checkpoint and the entries after it.
 */
final class DiskCheckpointStore implements CheckpointStore {
    private final WorkerExecutor disk;
    private final Path folder;
    private final List<DiskReplayLog> logs;
    private final Map<Integer, Stored> partitions = new HashMap<>();

    private record Stored(Path file, Checkpoints checkpoints) {}

    DiskCheckpointStore(WorkerExecutor disk, Path folder, List<DiskReplayLog> logs) {
        this.logs = logs;
        this.disk = disk;
        this.folder = folder;
    }

    @Override
    public Future<Checkpoints> open(int partition, long epoch) {
        return disk.executeBlocking(
                () -> {
                    synchronized (partitions) {
                        Stored stored = stored(partition);
                        return put(
                                partition, epoch, stored, stored.checkpoints().open(epoch));
                    }
                },
                false);
    }

    @Override
    public Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe) {
        return disk.executeBlocking(
                () -> {
                    synchronized (partitions) {
                        Stored stored = stored(partition);
                        Optional<Checkpoints> added = stored.checkpoints().add(epoch, checkpoint, safe);
                        if (added.isPresent()) {
                            for (DiskReplayLog log : logs) {
                                log.force(partition);
                            }
                            CheckpointFile.write(stored.file(), added.get(), /* durable= */ true);
                        }
                        return put(partition, epoch, stored, added);
                    }
                },
                false);
    }

    @Override
    public Future<Checkpoints> find(int partition) {
        return disk.executeBlocking(
                () -> {
                    synchronized (partitions) {
                        return stored(partition).checkpoints();
                    }
                },
                false);
    }

    private Checkpoints put(int partition, long epoch, Stored stored, Optional<Checkpoints> changed) {
        Checkpoints next = changed.orElseThrow(() ->
                new ReplayLog.Fenced(partition, epoch, stored.checkpoints().epoch()));
        partitions.put(partition, new Stored(stored.file(), next));
        return next;
    }

    private Stored stored(int partition) throws IOException {
        Stored known = partitions.get(partition);
        if (known == null) {
            Path file = PrivateFiles.folder(folder).resolve(partition + ".checkpoints");
            known = new Stored(file, CheckpointFile.read(file));
            partitions.put(partition, known);
        }
        return known;
    }
}
