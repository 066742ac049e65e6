package dev.bourse.platform.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The newest checkpoints of a group's partition. Two are stored, because the groups of a pipeline save their
 * checkpoints one after another. So another group may still need the previous one. Immutable.
 *
 * @param epoch the epoch of the last writer. Owners with a lower epoch are rejected
 * @param newestFirst at most two checkpoints
 */
public record Checkpoints(long epoch, List<Checkpoint> newestFirst) {
    /** No checkpoints. */
    public static final Checkpoints NONE = new Checkpoints(0, List.of());

    /** Keeps a copy of the list. */
    public Checkpoints {
        newestFirst = List.copyOf(newestFirst);
    }

    /** Starts an owner's epoch. Empty if a later owner has started already. */
    public Optional<Checkpoints> open(long ofEpoch) {
        return ofEpoch < epoch ? Optional.empty() : Optional.of(new Checkpoints(ofEpoch, newestFirst));
    }

    /**
     * Adds a checkpoint and keeps the newest earlier one up to {@code safe}. All others are dropped. That includes
     * newer ones, because an owner that returned to a checkpoint creates them again. Empty if a later owner has started
     * already.
     *
     * @param safe the last batch that all following groups have saved
     */
    public Optional<Checkpoints> add(long ofEpoch, Checkpoint added, long safe) {
        if (ofEpoch < epoch) {
            return Optional.empty();
        }
        List<Checkpoint> kept = new ArrayList<>(List.of(added));
        upTo(Math.min(safe, added.sequence() - 1)).ifPresent(kept::add);
        return Optional.of(new Checkpoints(ofEpoch, kept));
    }

    /** The newest checkpoint that includes no batch after {@code sequence}. */
    public Optional<Checkpoint> upTo(long sequence) {
        return newestFirst.stream()
                .filter(checkpoint -> checkpoint.sequence() <= sequence)
                .findFirst();
    }
}
