package dev.bourse.state.checkpoint;

import dev.bourse.state.partition.PartitionSnapshot;
import dev.bourse.state.partition.StatePartition;
import dev.bourse.state.snapshot.StateBytesReader;
import dev.bourse.state.snapshot.StateBytesWriter;

/**
 * The state of a partition's owner as bytes: a magic number, a version, the watermark, the closes, and the states. It
 * is written in steps. The partition must not change until the last one.
 */
public final class StateCheckpoint {
    /** The version that this code writes. It reads no other. */
    public static final int VERSION = 2;

    private static final int MAGIC = 0x424f5343;

    private final StateBytesWriter out = new StateBytesWriter();
    private final PartitionSnapshot.Steps states;

    /** Starts a checkpoint of the current state. */
    public StateCheckpoint(StatePartition partition, long watermark) {
        out.putInt(MAGIC);
        out.putInt(VERSION);
        out.putLong(watermark);
        partition.closes().write(out);
        states = PartitionSnapshot.steps(partition, out);
    }

    /** Writes about {@code bytes} further bytes. Returns true if the checkpoint is complete. */
    public boolean step(int bytes) {
        return states.step(bytes);
    }

    /** The written bytes. */
    public byte[] bytes() {
        return out.toByteArray();
    }

    /**
     * Restores an empty partition and returns its watermark.
     *
     * @throws IllegalArgumentException if the bytes are damaged or belong to another version, partition or rules. The
     *     partition must not be used then.
     */
    public static long restore(byte[] bytes, StatePartition partition) {
        StateBytesReader in = new StateBytesReader(bytes);
        if (in.getInt() != MAGIC) {
            throw new IllegalArgumentException("the bytes are no checkpoint of states");
        }
        int version = in.getInt();
        if (version != VERSION) {
            throw new IllegalArgumentException("checkpoint version " + version + " is not known, known is " + VERSION);
        }
        long watermark = in.getLong();
        partition.closes().read(in);
        PartitionSnapshot.restore(in, partition);
        return watermark;
    }
}
