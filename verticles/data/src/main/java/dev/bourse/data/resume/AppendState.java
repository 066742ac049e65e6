package dev.bourse.data.resume;

import dev.bourse.platform.log.AppendResult;

/**
 * State of the appends to the log of one partition, with one append at a time. Decides what to do after each answer. An
 * append may be repeated, since the log skips entries that it already has. Used by one thread.
 */
public final class AppendState {
    /** The next step. */
    public enum Decision {
        /** The batch is in the log. Publish it, then the next batch can be appended. */
        PUBLISH,
        /** The log is full. Append the same batch again after a short pause. */
        RETRY_FULL,
        /** The append failed. Append the same batch again after a pause. */
        RETRY,
        /** Another owner writes the log. Append and publish nothing any more. */
        STOP,
        /** The partition was released in the meantime. Publish nothing, even if the batch is in the log. */
        IGNORE
    }

    private boolean inFlight;
    private boolean closed;

    /** Whether a batch can be appended. */
    public boolean ready() {
        return !inFlight && !closed;
    }

    /** Whether an append is in flight, from {@link #begin} to its last answer. */
    public boolean inFlight() {
        return inFlight;
    }

    /** Whether nothing may be appended any more. */
    public boolean closed() {
        return closed;
    }

    /**
     * Starts the append of a batch.
     *
     * @throws IllegalStateException unless {@link #ready}
     */
    public void begin() {
        if (!ready()) {
            throw new IllegalStateException(
                    closed ? "the partition was released" : "an append to the partition is in flight");
        }
        inFlight = true;
    }

    /** Evaluates an answer of the log. */
    public Decision answered(AppendResult.Outcome outcome) {
        if (closed) {
            inFlight = false;
            return Decision.IGNORE;
        }
        return switch (outcome) {
            case APPENDED -> {
                inFlight = false;
                yield Decision.PUBLISH;
            }
            case FULL -> Decision.RETRY_FULL;
            // If the log expects another sequence, it was lost or another owner writes it. This owner must stop.
            case FENCED, OUT_OF_ORDER -> {
                close();
                inFlight = false;
                yield Decision.STOP;
            }
        };
    }

    /** Evaluates a failed append, after which the batch may or may not be in the log. */
    public Decision failed() {
        if (closed) {
            inFlight = false;
            return Decision.IGNORE;
        }
        return Decision.RETRY;
    }

    /** The partition is released or lost. From now on every answer leads to {@link Decision#IGNORE}. */
    public void close() {
        closed = true;
    }
}
