package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.TicksSetDecoder;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records when the ticks of an instrument became finer. A reader can then tell the ticks of any output's prices, and
 * need not convert old data. Each change at least doubles the divisor, so there are at most 30 changes.
 *
 * @param listed the tick divisor of the listing. 0 becomes 1
 * @param changes oldest first
 */
public record TickHistory(int listed, List<Change> changes) {
    /** The highest divisor. */
    public static final int MAX_DIVISOR = 1_000_000_000;

    /**
     * A finer tick.
     *
     * @param output number of the {@code TicksSet}
     * @param time its time in microseconds
     * @param divisor the tick divisor from then on
     */
    public record Change(long output, long time, int divisor) {}

    /** Copies the changes. */
    public TickHistory {
        listed = Math.max(1, listed);
        changes = List.copyOf(changes);
    }

    /** Returns the history of a new instrument. */
    public static TickHistory of(int divisor) {
        return new TickHistory(divisor, List.of());
    }

    /** Returns the history after an output. */
    public TickHistory with(TicksSetDecoder event) {
        return with(new Change(event.outputNumber(), event.timestamp(), event.tickDivisor()));
    }

    /** Returns the history with a divisor, unless that is the present one. */
    public TickHistory with(Change change) {
        return change.divisor == divisor()
                ? this
                : new TickHistory(
                        listed,
                        Stream.concat(changes.stream(), Stream.of(change)).toList());
    }

    /** Returns whether the ticks have become finer since the listing. */
    public boolean isRefined() {
        return !changes.isEmpty();
    }

    /** Returns whether a divisor is the present one or an earlier one. */
    public boolean had(int divisor) {
        return divisor == divisor()
                || divisor == listed
                || changes.stream().anyMatch(change -> change.divisor == divisor);
    }

    /** Returns the present divisor. */
    public int divisor() {
        return changes.isEmpty() ? listed : changes.getLast().divisor;
    }

    /** Returns the divisor that applies to the prices in an output. */
    public int divisorAt(long output) {
        for (int i = changes.size() - 1; i >= 0; i--) {
            if (changes.get(i).output <= output) {
                return changes.get(i).divisor;
            }
        }
        return listed;
    }
}
