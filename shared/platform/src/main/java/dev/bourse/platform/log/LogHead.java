package dev.bourse.platform.log;

import java.util.Arrays;

/**
 * The position and the size of a log.
 *
 * @param epoch the epoch of its writer, or 0 if it never had one
 * @param first the oldest entry, or the next one if the log is empty
 * @param last the newest entry, or 0
 * @param bytes the size of its entries
 * @param mark the newest mark
 * @param note the note of the newest entry
 */
@SuppressWarnings("ArrayRecordComponent") // the array never changes, and equals compares its content
public record LogHead(long epoch, long first, long last, long bytes, LogMark mark, byte[] note) {

    /** The number of entries. */
    public long depth() {
        return last + 1 - first;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LogHead that
                && epoch == that.epoch
                && first == that.first
                && last == that.last
                && bytes == that.bytes
                && mark.equals(that.mark)
                && Arrays.equals(note, that.note);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(epoch) * 31 + Long.hashCode(last);
    }

    @Override
    public String toString() {
        return "LogHead[epoch " + epoch + ", " + first + " to " + last + ", " + bytes + " bytes, " + mark + "]";
    }
}
