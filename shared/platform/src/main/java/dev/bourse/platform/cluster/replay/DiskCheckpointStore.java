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
import java.util.concurrent.Callable;

/**
 * Stores the checkpoints of a group in a folder, one file for each partition. For a process without a cluster. The logs
 * reach the disk before a checkpoint, and the checkpoint before the logs are trimmed. So a power cut leaves a
 * checkpoint and the entries after it.
 */
final class DiskCheckpointStore implements CheckpointStore {
    private final WorkerExecutor disk;
    private final Path folder;

    private final Map<Integer, Long> epochs = new HashMap<>();

    DiskCheckpointStore(WorkerExecutor disk, Path folder) {

        this.disk = disk;
        this.folder = folder;
    }

    @Override
    public boolean staysInMemory() {
        return false;
    }

    @Override
    public Future<Checkpoints> open(int partition, long epoch) {
        return locked(() -> {
            fence(partition, epoch);
            return read(partition);
        });
    }

    @Override
    public Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe) {
        return locked(() -> {
            fence(partition, epoch);

            CheckpointFile.add(file(partition), checkpoint, safe);
            return new Checkpoints(epoch, List.of());
        });
    }

    @Override
    public Future<Checkpoints> find(int partition) {
        return locked(() -> read(partition));
    }

    private Future<Checkpoints> locked(Callable<Checkpoints> action) {
        return disk.executeBlocking(
                () -> {
                    synchronized (epochs) {
                        return action.call();
                    }
                },
                false);
    }

    private void fence(int partition, long epoch) {
        long latest = epochs.merge(partition, epoch, Math::max);
        if (latest > epoch) {
            throw new ReplayLog.Fenced(partition, epoch, latest);
        }
    }

    private Checkpoints read(int partition) throws IOException {
        return new Checkpoints(
                epochs.getOrDefault(partition, 0L),
                CheckpointFile.read(file(partition)).newestFirst());
    }

    private Path file(int partition) throws IOException {
        return PrivateFiles.folder(folder).resolve(partition + ".checkpoints");
    }
}
