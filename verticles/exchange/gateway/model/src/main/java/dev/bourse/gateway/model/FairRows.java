package dev.bourse.gateway.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.LongArrayQueue;

/**
 * A bounded history of row numbers, from which a busy holder cannot push out the others. A holder is a firm, or an
 * account without one. Half of the capacity holds the latest rows of all holders, because a busy holder needs its
 * recent ones. In the other half, the holder with the most rows loses its oldest. Each holder therefore loses its rows
 * oldest first. Not thread-safe.
 */
final class FairRows {
    static final int NONE = -1;

    private static final Comparator<Holder> BY_SIZE =
            Comparator.<Holder>comparingInt(holder -> holder.rows.size()).thenComparingInt(holder -> holder.id);

    private final int maxLatest;
    private final int maxOlder;
    /** Each entry has a holder in its upper half, and a row in its lower half. */
    private final LongArrayQueue latest = new LongArrayQueue();

    private final Int2ObjectHashMap<Holder> byId = new Int2ObjectHashMap<>();
    /** A binary heap with the largest holder first. A sorted set would allocate for each change. */
    private final List<Holder> heap = new ArrayList<>();

    private int older;

    private static final class Holder {
        final int id;
        final IntArrayQueue rows = new IntArrayQueue();
        int position;

        Holder(int id) {
            this.id = id;
        }

        boolean exceeds(Holder other) {
            return rows.size() == other.rows.size() ? id > other.id : rows.size() > other.rows.size();
        }
    }

    FairRows(int capacity) {
        maxOlder = capacity / 2;
        maxLatest = capacity - maxOlder;
    }

    /** Adds a row. Returns the row that was evicted, or {@link #NONE}. */
    int add(int row, int holderId) {
        latest.addLong(((long) holderId << Integer.SIZE) | row);
        if (latest.size() <= maxLatest) {
            return NONE;
        }
        long aged = latest.removeLong();
        if (maxOlder == 0) {
            return (int) aged;
        }
        Holder holder = holder((int) (aged >>> Integer.SIZE));
        boolean isLargest =
                older == maxOlder && holder.rows.size() >= heap.getFirst().rows.size();
        holder.rows.addInt((int) aged);
        if (isLargest) {
            return holder.rows.removeInt();
        }
        siftUp(holder);
        return ++older > maxOlder ? removeOldest(heap.getFirst()) : NONE;
    }

    /** Removes all rows of a holder, oldest first. */
    void removeAll(int holderId, IntConsumer removed) {
        Holder holder = byId.get(holderId);
        while (holder != null && !holder.rows.isEmpty()) {
            removed.accept(removeOldest(holder));
        }
        for (int left = latest.size(); left > 0; left--) {
            long entry = latest.removeLong();
            if (entry >>> Integer.SIZE == holderId) {
                removed.accept((int) entry);
            } else {
                latest.addLong(entry);
            }
        }
    }

    int size() {
        return latest.size() + older;
    }

    /** All rows. Adding them in this order to an empty history gives an equal one. */
    IntArrayList list() {
        IntArrayList rows = new IntArrayList(size(), IntArrayList.DEFAULT_NULL_VALUE);
        heap.stream().sorted(BY_SIZE).forEach(holder -> holder.rows.forEachInt(rows::addInt));
        latest.forEachLong(entry -> rows.addInt((int) entry));
        return rows;
    }

    private Holder holder(int id) {
        Holder holder = byId.get(id);
        if (holder == null) {
            holder = new Holder(id);
            holder.position = heap.size();
            heap.add(holder);
            byId.put(id, holder);
        }
        return holder;
    }

    private int removeOldest(Holder holder) {
        int row = holder.rows.removeInt();
        older--;
        siftDown(holder);
        return row;
    }

    private void siftUp(Holder holder) {
        while (holder.position > 0 && holder.exceeds(heap.get((holder.position - 1) / 2))) {
            swap(holder, heap.get((holder.position - 1) / 2));
        }
    }

    private void siftDown(Holder holder) {
        for (int left = 2 * holder.position + 1; left < heap.size(); left = 2 * holder.position + 1) {
            boolean right = left + 1 < heap.size() && heap.get(left + 1).exceeds(heap.get(left));
            Holder child = heap.get(right ? left + 1 : left);
            if (!child.exceeds(holder)) {
                return;
            }
            swap(holder, child);
        }
    }

    private void swap(Holder one, Holder other) {
        int position = one.position;
        Collections.swap(heap, position, other.position);
        one.position = other.position;
        other.position = position;
    }
}
