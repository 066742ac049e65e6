package dev.bourse.classification.checkpoint;

import dev.bourse.market.snapshot.ByteSnapshot;

/**
 * The last batches of states whose signals are all in the log. It is stored with each batch of signals. A new owner
 * evaluates some batches again, and uses it to find signals that are already in the log.
 *
 * @param cheap the last batch for the cheap engines
 * @param heavy the last batch for the heavy engines
 */
public record SignalProgress(long cheap, long heavy) {
    /** The progress of a log without signals. */
    public static final SignalProgress NONE = new SignalProgress(0, 0);

    /** The binary form: the version, then the components. */
    public byte[] bytes() {
        return ByteSnapshot.save("the signal progress", this);
    }

    /**
     * Reads what {@link #bytes} wrote. Without bytes, the result is {@link #NONE}.
     *
     * @throws IllegalArgumentException if the bytes are truncated or have another version
     */
    public static SignalProgress of(byte[] written) {
        return written.length == 0 ? NONE : ByteSnapshot.load("the signal progress", SignalProgress.class, written);
    }
}
