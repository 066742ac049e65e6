package dev.bourse.classification.checkpoint;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The last batches of states whose signals are all in the log. It is stored with each batch of signals. A new owner
 * evaluates some batches again, and uses it to find signals that are already in the log.
 *
 * @param cheap the last batch for the cheap engines
 * @param heavy the last batch for the heavy engines
 */
public record SignalProgress(long cheap, long heavy) {
    /** The version that this code writes, and the only one that it reads. */
    public static final byte VERSION = 1;

    /** The progress of a log without signals. */
    public static final SignalProgress NONE = new SignalProgress(0, 0);

    /** The progress as bytes: the version, then both numbers. */
    public byte[] bytes() {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put(VERSION)
                .putLong(cheap)
                .putLong(heavy)
                .array();
    }

    /**
     * Reads what {@link #bytes} wrote. Without bytes, the result is {@link #NONE}.
     *
     * @throws IllegalArgumentException if the bytes are truncated or have another version
     */
    public static SignalProgress of(byte[] written) {
        if (written.length == 0) {
            return NONE;
        }
        ByteBuffer in = ByteBuffer.wrap(written);
        byte version = in.get();
        if (version != VERSION) {
            throw new IllegalArgumentException(
                    "signal progress version " + version + " is not known, known is " + VERSION);
        }
        try {
            return new SignalProgress(in.getLong(), in.getLong());
        } catch (BufferUnderflowException truncated) {
            throw new IllegalArgumentException(
                    "a signal progress of " + written.length + " bytes is truncated", truncated);
        }
    }
}
