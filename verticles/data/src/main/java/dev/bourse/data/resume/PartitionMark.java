package dev.bourse.data.resume;

import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.market.snapshot.Since;
import java.util.Arrays;

/**
 * The last sequences of a partition's instruments, written to the log at intervals. So the next owner need not read all
 * batches for them. The arrays are not copied.
 *
 * @param sequences last sequence of each instrument, by its slot in the partition
 * @param recent see {@link RecentRecords#toBytes}
 */
@SuppressWarnings("ArrayRecordComponent") // the array is never changed, and equals compares its content
public record PartitionMark(long[] sequences, @Since(4) byte[] recent) {
    /** A mark without recent records. */
    public PartitionMark(long[] sequences) {
        this(sequences, new byte[0]);
    }

    /** The binary form: the version, then the components. */
    public byte[] toBytes() {
        return ByteSnapshot.save("the mark", this);
    }

    /**
     * Reads the result of {@link #toBytes}. Empty bytes are a mark without sequences.
     *
     * @throws IllegalArgumentException if the bytes have another version or are damaged
     */
    public static PartitionMark of(byte[] written) {
        return written.length == 0
                ? new PartitionMark(new long[0])
                : ByteSnapshot.load("the mark", PartitionMark.class, written);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionMark that
                && Arrays.equals(sequences, that.sequences)
                && Arrays.equals(recent, that.recent);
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
