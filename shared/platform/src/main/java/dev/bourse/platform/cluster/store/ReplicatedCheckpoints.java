package dev.bourse.platform.cluster.store;

import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Stores a group's checkpoints in replicated files. */
final class ReplicatedCheckpoints implements CheckpointStore {
    private static final String NAME = "the checkpoints";
    private static final int MAX_TRANSFERS = 2;

    private final ReplicatedFiles<Content> files;

    private record Added(Checkpoint checkpoint, long safe) {}

    ReplicatedCheckpoints(ClusterStore store, String group) {
        files = new ReplicatedFiles<>(store, group, MAX_TRANSFERS, Content::new);
    }

    @Override
    public Future<Checkpoints> open(int partition, long epoch) {
        return files.write(
                partition, epoch, content -> Optional.empty(), content -> Future.succeededFuture(content.at(epoch)));
    }

    @Override
    public Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe) {
        Added added = new Added(checkpoint, safe);
        byte[] record = ByteSnapshot.save(NAME, added);
        return files.write(
                partition,
                epoch,
                content -> {
                    content.add(added);
                    return Optional.of(record);
                },
                content -> Future.succeededFuture(new Checkpoints(epoch, List.of())));
    }

    @Override
    public Future<Checkpoints> find(int partition) {
        return files.read(partition).map(content -> content.at(files.epoch(partition)));
    }

    void repair() {
        files.repair((partition, epoch, content) -> Future.succeededFuture());
    }

    private static final class Content implements ReplicaContent {
        private Checkpoints checkpoints = Checkpoints.NONE;

        @Override
        public void reset(long loss) {
            checkpoints = loss == 0 ? Checkpoints.NONE : new Checkpoints(0, List.of(Checkpoint.LOST));
        }

        @Override
        public void restore(byte[] snapshot, List<byte[]> changes) {
            checkpoints = ByteSnapshot.load(NAME, Checkpoints.class, snapshot);
            changes.forEach(change -> add(ByteSnapshot.load(NAME, Added.class, change)));
        }

        @Override
        public byte[] snapshot() {
            return ByteSnapshot.save(NAME, checkpoints);
        }

        void add(Added added) {
            checkpoints = checkpoints.add(0, added.checkpoint(), added.safe()).orElseThrow();
        }

        Checkpoints at(long epoch) {
            return new Checkpoints(epoch, checkpoints.newestFirst());
        }
    }
}
