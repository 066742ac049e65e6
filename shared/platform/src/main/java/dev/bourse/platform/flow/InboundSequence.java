package dev.bourse.platform.flow;

/** Checks the order of received batches. Used by one thread. */
public final class InboundSequence {
    private long epoch;
    private long applied;

    /** Expects batch 1 of any epoch. */
    public InboundSequence() {
        this(0, 0);
    }

    /** Continues after an applied batch, such as the last one in a snapshot. */
    public InboundSequence(long epoch, long applied) {
        this.epoch = epoch;
        this.applied = applied;
    }

    /** The result of a check. */
    public enum Verdict {
        /** The next batch. */
        APPLY,
        /** The batch was applied before. Drop it and acknowledge it again. */
        DUPLICATE,
        /** The batch is from an earlier owner of the partition. Drop it. */
        STALE_EPOCH,
        /** Batches before this one are missing. Drop it and request them. */
        GAP
    }

    /**
     * Checks a batch. If the verdict is APPLY, the batch counts as applied. A new owner continues the sequences of its
     * predecessor.
     */
    public Verdict receive(long batchEpoch, long sequence) {
        if (batchEpoch < epoch) {
            return Verdict.STALE_EPOCH;
        }
        epoch = batchEpoch;
        long expected = applied + 1;
        if (sequence > expected) {
            return Verdict.GAP;
        }
        if (sequence < expected) {
            return Verdict.DUPLICATE;
        }
        applied = sequence;
        return Verdict.APPLY;
    }

    /** Checks a batch from the stream's log. Logged batches of all epochs are valid, so only the sequence counts. */
    public Verdict receiveLogged(long sequence) {
        return receive(epoch, sequence);
    }

    /**
     * Skips to {@code first}, the oldest batch in the log, if it is later than the expected one. Returns the number of
     * skipped batches.
     */
    public long skipTo(long first) {
        return resumeAt(epoch, first);
    }

    /**
     * Skips to the oldest batch that the sender holds, if it is later than the expected one. Returns the number of
     * skipped batches, which are lost for this receiver.
     */
    public long resumeAt(long senderEpoch, long firstHeld) {
        long expected = applied + 1;
        if (senderEpoch < epoch || firstHeld <= expected) {
            return 0;
        }
        epoch = senderEpoch;
        applied = firstHeld - 1;
        return firstHeld - expected;
    }

    /** The highest epoch of a received batch, or 0. */
    public long epoch() {
        return epoch;
    }

    /** The sequence of the last applied batch, or 0. */
    public long applied() {
        return applied;
    }
}
