package dev.bourse.platform.log;

/**
 * Handles a log that was lost with all of its copies. The next writer finds an empty log, but checkpoints of its
 * readers prove that it was written. Running readers may have read beyond their checkpoints. They would drop new
 * batches with the same sequences as duplicates. So the writer skips all sequences that the log can have contained.
 */
public final class LostLog {
    /** Minimum size of an entry in the log. */
    private static final long MIN_BYTES = 64;

    /** More batches than a partition writes in 30 years at 1,000 per second. */
    private static final long LOSS_STEP = 1_000_000_000_000L;

    private LostLog() {}

    /** The sequence after which a log continues once an operator has given it up, in the loss with this number. */
    public static long afterAcceptedLoss(long loss) {
        return loss * LOSS_STEP;
    }

    /** Whether the gap between two sequences comes from {@link #afterAcceptedLoss}. Its real size is unknown. */
    public static boolean isAcceptedGap(long before, long after) {
        return after > before + 1 && after % LOSS_STEP == 1;
    }

    /** Whether a log is lost. {@code known} is the newest batch in a checkpoint of a reader, or 0. */
    public static boolean isGone(LogHead head, long known) {
        return head.last() == 0 && known > 0;
    }

    /**
     * The sequence after which the writer of a lost log continues.
     *
     * @param known the newest batch in a checkpoint of a reader
     * @param maxBytes maximum size of the log
     */
    public static long beginAfter(long known, long maxBytes) {
        return known + maxBytes / MIN_BYTES;
    }
}
