package dev.bourse.gateway.model;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The events of an account in order, which can be searched by sequence. Doubles its capacity when it is full. Not
 * thread-safe.
 */
public final class EventRing<T extends Sequenced> {
    private final EventRows<T> events;
    private int[] rows = new int[4];
    private int first;
    private int size;

    EventRing(EventRows<T> events) {
        this.events = events;
    }

    /** The number of events. */
    public int size() {
        return size;
    }

    /** The event at a position, 0 is the oldest. */
    public T get(int position) {
        return events.get(row(position));
    }

    /** The position of the first event above a sequence, {@link #size} if there is none. */
    public int firstAfter(long sequence) {
        // A connection that keeps up asks for the newest event, so the search begins at the end.
        int high = size;
        int low = size;
        for (int step = 1; low > 0 && sequence(low - 1) > sequence; step *= 2) {
            high = low - 1;
            low = Math.max(0, low - step);
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sequence(middle) <= sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** A view of the newest events, oldest first. */
    List<T> newest(int count) {
        int length = Math.min(count, size);
        int start = size - length;
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return EventRing.this.get(start + Objects.checkIndex(index, length));
            }

            @Override
            public int size() {
                return length;
            }
        };
    }

    long sequence(int position) {
        return events.sequence(row(position));
    }

    void add(int row) {
        if (size == rows.length) {
            int[] wider = Arrays.copyOfRange(rows, first, first + 2 * size);
            System.arraycopy(rows, 0, wider, size - first, first);
            rows = wider;
            first = 0;
        }
        rows[(first + size++) & (rows.length - 1)] = row;
    }

    /** Removes the oldest event, and returns its sequence. */
    long removeFirst() {
        long sequence = sequence(0);
        first = (first + 1) & (rows.length - 1);
        size--;
        return sequence;
    }

    int row(int position) {
        return rows[(first + Objects.checkIndex(position, size)) & (rows.length - 1)];
    }
}
