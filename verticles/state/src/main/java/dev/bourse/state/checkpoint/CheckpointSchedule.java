package dev.bourse.state.checkpoint;

import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.message.TickBatch;

/**
 * Decides when the next checkpoint is due. This is after the interval if the ticks since the last one take at least a
 * quarter of its size. If they take less, it is after 12 intervals. So large checkpoints are not written for a few
 * ticks. A checkpoint is due at once if the ticks take a quarter of the log, because only a checkpoint lets the log
 * drop them. Used by one thread.
 */
public final class CheckpointSchedule {
    private static final int PROPORTION = 4;
    /** Intervals after which a checkpoint is due even for a few ticks. */
    private static final int MAX_INTERVALS = 12;

    private static final int BATCH_BYTES = 128;
    private static final int TICK_BYTES = 36;

    private final long intervalMillis;
    private final long maxBytes;
    private long checkpointBytes;
    private long bytes;
    private boolean ticks;
    private long sinceMillis;

    /**
     * The schedule of a partition without a checkpoint.
     *
     * @param intervalMillis the usual time between two checkpoints
     * @param logBytes capacity of the log of ticks
     * @param nowMillis the time
     */
    public CheckpointSchedule(long intervalMillis, long logBytes, long nowMillis) {
        this.intervalMillis = intervalMillis;
        this.maxBytes = logBytes / 4;
        this.sinceMillis = nowMillis;
    }

    /** A batch of {@code size} ticks was applied. */
    void applied(int size) {
        bytes += BATCH_BYTES + (long) size * TICK_BYTES;
        ticks |= size > 0;
    }

    /** A batch was applied. Its bars and warm-ups take more room in the log than ticks do. */
    public void applied(TickBatch batch) {
        applied(batch.size());
        for (int i = 0; i < batch.size(); i++) {
            bytes += switch (batch.payload(i)) {
                case null -> 0;
                case BarRecord _ -> TICK_BYTES;
                case WarmUp warmUp -> warmUp.bytes();
            };
        }
    }

    /** Whether a checkpoint is due. */
    public boolean due(long nowMillis) {
        long waited = nowMillis - sinceMillis;
        boolean inProportion = bytes * PROPORTION >= checkpointBytes || waited >= intervalMillis * MAX_INTERVALS;
        return bytes >= maxBytes || (ticks && waited >= intervalMillis && inProportion);
    }

    /** A checkpoint of {@code size} bytes was written. */
    public void taken(long size, long nowMillis) {
        checkpointBytes = size;
        bytes = 0;
        ticks = false;
        sinceMillis = nowMillis;
    }
}
