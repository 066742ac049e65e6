package dev.bourse.state.partition;

import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.TickOutcome;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts a partition's ticks by outcome. Written by the partition's thread. Other threads may read slightly older
 * numbers.
 */
public final class TickCounts {
    private final long[] outcomes = new long[TickOutcome.values().length];
    private volatile long[] published = outcomes.clone();
    private volatile long unknown;
    private volatile long missing;
    private long unknownNow;
    private final Set<String> ignoredDividends = new TreeSet<>();

    void count(TickOutcome outcome) {
        outcomes[outcome.ordinal()]++;
    }

    void countIgnoredDividend(InstrumentState state) {
        if (state.takeIgnoredDividend()) {
            ignoredDividends.add(state.instrument().symbol());
        }
    }

    /** The symbols whose dividend was not below the previous close, since the last call. For the partition's thread. */
    public List<String> takeIgnoredDividends() {
        List<String> symbols = List.copyOf(ignoredDividends);
        ignoredDividends.clear();
        return symbols;
    }

    void countUnknown() {
        unknownNow++;
    }

    /** Makes the numbers visible to other threads. Called after each batch. */
    void publish(long missingNow) {
        published = outcomes.clone();
        unknown = unknownNow;
        missing = missingNow;
    }

    /** Ticks with that outcome. */
    public long of(TickOutcome outcome) {
        return published[outcome.ordinal()];
    }

    /** Dropped ticks of instruments that the partition does not have. */
    public long unknown() {
        return unknown;
    }

    /** Ticks that never arrived, by gaps in the sequences of their instruments. */
    public long missing() {
        return missing;
    }
}
