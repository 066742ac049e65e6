package dev.bourse.exchange.core.table;

import dev.bourse.exchange.matching.Phase;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The scheduled transitions of one market that have not taken place yet, sorted by time. The times are those of the
 * log, without time zones. Not thread-safe.
 */
public final class Schedule {
    /** Maximum number of scheduled transitions. It is enough for half a year of days with two auctions. */
    public static final int MAX_SIZE = 1_024;

    private static final int FIELDS = 2;
    private static final int TIME = 0;
    /** The trading date, then one bit for the end of the day, then three bits for the phase. */
    private static final int WHAT = 1;

    private static final int ENDS_DAY = 8;
    private static final int DATE_SHIFT = 4;

    private long[] transitions = new long[8 * FIELDS];
    private int size;

    public int size() {
        return size;
    }

    public long time(int index) {
        return transitions[index * FIELDS + TIME];
    }

    public Phase phase(int index) {
        return Phase.of(what(index) & (ENDS_DAY - 1));
    }

    public boolean endsDay(int index) {
        return (what(index) & ENDS_DAY) != 0;
    }

    /** Returns the trading date in days since 1970. */
    public int date(int index) {
        return what(index) >> DATE_SHIFT;
    }

    /** Adds a transition after all others. */
    public void add(long time, Phase phase, int date, boolean endsDay) {
        if (size * FIELDS == transitions.length) {
            transitions = Arrays.copyOf(transitions, transitions.length * 2);
        }
        transitions[size * FIELDS + TIME] = time;
        transitions[size * FIELDS + WHAT] = (long) date << DATE_SHIFT | (endsDay ? ENDS_DAY : 0) | phase.code();
        size++;
    }

    /** Removes a transition. The later ones move up. */
    public void remove(int index) {
        assert index >= 0 && index < size : "the transition is scheduled";
        size--;
        int at = index * FIELDS;
        System.arraycopy(transitions, at + FIELDS, transitions, at, (size - index) * FIELDS);
    }

    /** Makes a transition later by some microseconds. */
    public void move(int index, long by) {
        transitions[index * FIELDS + TIME] += by;
    }

    /** Removes all transitions. */
    public void clear() {
        size = 0;
    }

    void transfer(Snapshot snapshot) {
        size = snapshot.integer("planned transitions", size, 0, MAX_SIZE);
        if (snapshot.isLoading()) {
            transitions = new long[Math.max(8, size) * FIELDS];
        }
        snapshot.numbers("planned transition", transitions, 0, size * FIELDS);
    }

    private int what(int index) {
        return (int) transitions[index * FIELDS + WHAT];
    }
}
