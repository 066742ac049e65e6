package dev.bourse.data.resume;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The last sequences of a partition's instruments, written to the log at intervals. So the next owner need not read all
 * batches for them. The array is not copied.
 *
 * @param sequences last sequence of each instrument, by its slot in the partition
 */
@SuppressWarnings("ArrayRecordComponent") // the array is never changed, and equals compares its content
public record PartitionMark(long[] sequences) {
    /** Version of the binary form. Others are not supported. */
    public static final byte VERSION = 1;

    /** The binary form: version, number of sequences, sequences. */
    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(1 + Integer.BYTES + sequences.length * Long.BYTES);
        out.put(VERSION).putInt(sequences.length);
        out.asLongBuffer().put(sequences);
        return out.array();
    }

    /**
     * Reads the result of {@link #toBytes}. Empty bytes are a mark without sequences.
     *
     * @throws IllegalArgumentException if the bytes have another version or are damaged
     */
    public static PartitionMark of(byte[] written) {
        if (written.length == 0) {
            return new PartitionMark(new long[0]);
        }
        ByteBuffer in = ByteBuffer.wrap(written);
        byte version = in.get();
        if (version != VERSION) {
            throw new IllegalArgumentException("mark version " + version + " is not known, known is " + VERSION);
        }
        try {
            int count = in.getInt();
            if (count < 0 || in.remaining() != (long) count * Long.BYTES) {
                throw new IllegalArgumentException(
                        "a mark of " + written.length + " bytes does not hold " + count + " sequences");
            }
            long[] sequences = new long[count];
            in.asLongBuffer().get(sequences);
            return new PartitionMark(sequences);
        } catch (BufferUnderflowException cut) {
            throw new IllegalArgumentException("a mark of " + written.length + " bytes is cut short", cut);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionMark that && Arrays.equals(sequences, that.sequences);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(sequences);
    }

    @Override
    public String toString() {
        return "PartitionMark" + Arrays.toString(sequences);
    }
}
