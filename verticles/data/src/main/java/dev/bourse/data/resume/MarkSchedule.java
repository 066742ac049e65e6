package dev.bourse.data.resume;

/**
 * Decides when a mark is due: after 256 batches, one second, or an eighth of the log's capacity. The log keeps all
 * entries after its mark, so an old mark could fill it. A large mark is not due by time until the batches after it are
 * as large. Used by one thread.
 */
public final class MarkSchedule {
    private static final int BATCHES = 256;
    private static final long NANOS = 1_000_000_000L;
    private static final int SHARE = 8;
    private static final int LARGE_BYTES = 8_192;

    private final long maxBytes;
    private int batches;
    private long bytes;
    private long lastNanos;
    private int markBytes;

    /** @param logBytes capacity of the log in bytes */
    public MarkSchedule(long logBytes) {
        maxBytes = logBytes / SHARE;
    }

    /** A mark of this size was written. */
    public void written(int size) {
        markBytes = size;
    }

    /** Counts a batch with this size. Returns whether to write a mark with it. */
    public boolean due(long nowNanos, int batchBytes) {
        batches++;
        bytes += batchBytes;
        boolean old = nowNanos - lastNanos >= NANOS && (markBytes < LARGE_BYTES || bytes >= markBytes);
        if (batches < BATCHES && bytes < maxBytes && !old) {
            return false;
        }
        batches = 0;
        bytes = 0;
        lastNanos = nowNanos;
        return true;
    }
}
