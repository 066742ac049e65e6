package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Opens a partition's checkpoints for an owner, or adds one. It runs on the member that has them, and on its backup.
 */
public final class SaveCheckpoint extends LogProcessors.Processor<Checkpoints, Checkpoints> {
    static final int ID = 6;
    private static final long serialVersionUID = 1L;
    private long epoch;
    private transient Optional<Checkpoint> checkpoint = Optional.empty();
    private long safe;

    /** Opens the checkpoints. */
    public SaveCheckpoint(long epoch) {
        this.epoch = epoch;
    }

    /** Adds a checkpoint, see {@link Checkpoints#add}. */
    public SaveCheckpoint(long epoch, Checkpoint checkpoint, long safe) {
        this.epoch = epoch;
        this.checkpoint = Optional.of(checkpoint);
        this.safe = safe;
    }

    @Override
    public Checkpoints process(Map.Entry<Integer, Checkpoints> entry) {
        Checkpoints found = entry.getValue();
        Checkpoints before = found == null ? Checkpoints.NONE : found;
        Optional<Checkpoints> after =
                checkpoint.isPresent() ? before.add(epoch, checkpoint.get(), safe) : before.open(epoch);
        after.ifPresent(entry::setValue);
        Checkpoints now = after.orElse(before);
        // Only a caller that opens the checkpoints needs them back.
        return checkpoint.isPresent() ? new Checkpoints(now.epoch(), List.of()) : now;
    }

    @Override
    void transfer(LogSnapshot snapshot) {
        epoch = snapshot.number("epoch", epoch);
        checkpoint = snapshot.optional("checkpoint", Checkpoint.class, checkpoint);
        if (checkpoint.isPresent()) {
            safe = snapshot.number("safe", safe);
        }
    }

    @Override
    public int getClassId() {
        return ID;
    }
}
