package dev.bourse.data.batch;

import dev.bourse.platform.partition.Partitions;
import java.util.Arrays;

/**
 * Sequences of the ticks of one partition, by instrument. They start at 1, or at the first sequence of a feed that
 * numbers its ticks.
 */
final class Sequences {
    private final Partitions partitions;
    private long[] last = new long[16];

    Sequences(Partitions partitions) {
        this.partitions = partitions;
    }

    /** The next sequence of an instrument, {@code first} if it has none yet. */
    long next(int instrument, long first) {
        int slot = partitions.slot(instrument);
        if (slot >= last.length) {
            last = Arrays.copyOf(last, Math.max(slot + 1, last.length * 2));
        }
        long next = last[slot] == 0 ? first : last[slot] + 1;
        last[slot] = next;
        return next;
    }

    /** Whether the instrument has had a tick. */
    boolean has(int instrument) {
        int slot = partitions.slot(instrument);
        return slot < last.length && last[slot] != 0;
    }

    /** The last sequence of each instrument, by its slot in the partition. */
    long[] last() {
        return last.clone();
    }

    /** Continues after these sequences, unless the current ones are higher. */
    void resume(long[] after) {
        last = Arrays.copyOf(last, Math.max(last.length, after.length));
        for (int slot = 0; slot < after.length; slot++) {
            last[slot] = Math.max(last[slot], after[slot]);
        }
    }
}
