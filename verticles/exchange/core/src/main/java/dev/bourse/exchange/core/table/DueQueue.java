package dev.bourse.exchange.core.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Entries that wait until a time or a price reaches their key. This is a binary heap with the lowest key first, and
 * then the lowest id. The order therefore does not depend on how the heap was filled. Any entry is removed in O(log n).
 * Not thread-safe.
 */
public final class DueQueue<E extends DueQueue.Entry> {
    /** An entry is in at most one queue. */
    public static class Entry {
        /** Unique within a queue. */
        public long id;

        public long key;
        int position = -1;

        public final boolean isQueued() {
            return position >= 0;
        }

        final boolean isBefore(Entry other) {
            return key < other.key || (key == other.key && id < other.id);
        }
    }

    private final List<E> heap = new ArrayList<>();
    private long firstKey = Long.MAX_VALUE;

    /** Returns the lowest key, or {@link Long#MAX_VALUE}. */
    public long firstKey() {
        return firstKey;
    }

    /** Returns the first entry. The queue must not be empty. */
    public E first() {
        return heap.getFirst();
    }

    public int size() {
        return heap.size();
    }

    /** Adds an entry, or changes its key. */
    public void put(E entry, long key) {
        entry.key = key;
        if (!entry.isQueued()) {
            entry.position = heap.size();
            heap.add(entry);
        }
        settle(entry, entry.position);
    }

    /** Removes an entry if it is queued. */
    public void remove(E entry) {
        if (!entry.isQueued()) {
            return;
        }
        E last = heap.removeLast();
        if (entry.position < heap.size()) {
            settle(last, entry.position);
        } else if (heap.isEmpty()) {
            firstKey = Long.MAX_VALUE;
        }
        entry.position = -1;
    }

    /** Returns a copy of the entries by id. */
    public List<E> byId() {
        return heap.stream().sorted(Comparator.comparingLong(entry -> entry.id)).toList();
    }

    /** Moves an entry up or down from a free position to its place. */
    private void settle(E entry, int from) {
        int at = from;
        while (at > 0 && entry.isBefore(heap.get((at - 1) / 2))) {
            set(at, heap.get((at - 1) / 2));
            at = (at - 1) / 2;
        }
        for (int child = 2 * at + 1; child < heap.size(); child = 2 * at + 1) {
            int first = child + 1 < heap.size() && heap.get(child + 1).isBefore(heap.get(child)) ? child + 1 : child;
            if (!heap.get(first).isBefore(entry)) {
                break;
            }
            set(at, heap.get(first));
            at = first;
        }
        set(at, entry);
        firstKey = first().key;
    }

    private void set(int position, E entry) {
        heap.set(position, entry);
        entry.position = position;
    }
}
