package dev.bourse.classification.partition;

import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import java.time.Instant;
import java.util.Locale;

/**
 * The states that an engine skipped while it was suspended.
 *
 * @param reason why the engine is suspended, or empty if it is running
 * @param firstBatch the sequence of the first skipped batch
 * @param from the earliest event time of the skipped states, in epoch milliseconds
 * @param to their latest event time
 */
public record EngineGap(String reason, long firstBatch, long states, long from, long to) {
    /** The engine has not been suspended. */
    public static final EngineGap NONE = new EngineGap("", 0, 0, 0, 0);

    private static final int MAX_REASON = 4_000;

    /** A suspension that starts with this batch. */
    public static EngineGap opened(String reason, long firstBatch) {
        return new EngineGap(reason.substring(0, Math.min(reason.length(), MAX_REASON)), firstBatch, 0, 0, 0);
    }

    /** Whether the engine is still suspended. */
    public boolean isOpen() {
        return !reason.isEmpty();
    }

    /** Adds a skipped batch. A replayed batch from before the suspension was evaluated, and does not count. */
    public EngineGap plus(StateBatch batch) {
        EngineGap sum = this;
        for (int row = 0; row < batch.size() && batch.header().sequence() >= firstBatch; row++) {
            long time = batch.value(row, StateField.TIME);
            sum = sum.plus(new EngineGap("", 0, 1, time, time));
        }
        return sum;
    }

    EngineGap plus(EngineGap other) {
        if (other.states == 0) {
            return this;
        }
        return states == 0
                ? new EngineGap(reason, firstBatch, other.states, other.from, other.to)
                : new EngineGap(
                        reason, firstBatch, states + other.states, Math.min(from, other.from), Math.max(to, other.to));
    }

    /** What the engine's next version reports: only a gap that ends with that version. */
    EngineGap forNextVersion() {
        return isOpen() ? new EngineGap("", firstBatch, states, from, to) : NONE;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "skipped %s from %s to %s",
                EngineStatus.count(states, "state"),
                Instant.ofEpochMilli(from),
                Instant.ofEpochMilli(to));
    }
}
