package dev.bourse.classification.partition;

import dev.bourse.market.message.Signal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** The newest signals of a partition, up to a maximum number. Used by one thread. */
public final class RecentSignals {
    private final int capacity;
    private final ArrayDeque<Signal> signals = new ArrayDeque<>();

    /** Keeps up to {@code capacity} signals, 1 or more. */
    public RecentSignals(int capacity) {
        this.capacity = capacity;
    }

    /** Adds new signals, oldest first. */
    public void addAll(List<Signal> newer) {
        for (Signal signal : newer) {
            if (signals.size() == capacity) {
                signals.removeFirst();
            }
            signals.addLast(signal);
        }
    }

    /** Adds signals that are older than all others, as far as there is room. The list starts with the oldest one. */
    public void addBefore(List<Signal> older) {
        for (int i = older.size() - 1; i >= 0 && signals.size() < capacity; i--) {
            signals.addFirst(older.get(i));
        }
    }

    /** The newest {@code limit} signals that match the filter, newest last. */
    public List<Signal> newest(int limit, Predicate<Signal> filter) {
        List<Signal> found = new ArrayList<>();
        Iterator<Signal> backwards = signals.descendingIterator();
        while (backwards.hasNext() && found.size() < limit) {
            Signal signal = backwards.next();
            if (filter.test(signal)) {
                found.addFirst(signal);
            }
        }
        return found;
    }
}
