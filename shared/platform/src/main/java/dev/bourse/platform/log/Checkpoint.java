package dev.bourse.platform.log;

import java.util.Arrays;

/**
 * The state of a partition's owner after a batch. The next owner continues from it.
 *
 * @param sequence the last batch that it includes
 * @param bytes the owner's data, which contains its own version
 */
@SuppressWarnings("ArrayRecordComponent") // the array never changes, and equals compares its content
public record Checkpoint(long sequence, byte[] bytes) {
    /** Replaces checkpoints whose loss an operator has accepted. */
    public static final Checkpoint LOST = new Checkpoint(0, new byte[0]);

    @Override
    public boolean equals(Object other) {
        return other instanceof Checkpoint that && sequence == that.sequence && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(sequence);
    }

    @Override
    public String toString() {
        return "Checkpoint[" + sequence + ", " + bytes.length + " bytes]";
    }
}
