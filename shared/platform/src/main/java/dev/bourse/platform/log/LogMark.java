package dev.bourse.platform.log;

import java.util.Arrays;

/**
 * Data that the next owner needs in addition to the entries after {@code sequence}. A log stores the newest mark and
 * never drops an entry after it.
 *
 * @param sequence the last entry that it includes
 * @param bytes the writer's data
 */
@SuppressWarnings("ArrayRecordComponent") // the array never changes, and equals compares its content
public record LogMark(long sequence, byte[] bytes) {
    /** The mark of an empty log. */
    public static final LogMark NONE = new LogMark(0, new byte[0]);

    @Override
    public boolean equals(Object other) {
        return other instanceof LogMark that && sequence == that.sequence && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(sequence);
    }

    @Override
    public String toString() {
        return "LogMark[" + sequence + ", " + bytes.length + " bytes]";
    }
}
