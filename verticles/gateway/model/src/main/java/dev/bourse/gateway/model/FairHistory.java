package dev.bourse.gateway.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A bounded history, from which a busy holder cannot push out the others. A holder is a firm, or an account without
 * one. Half of the capacity holds the newest items of all holders, because a busy holder needs its recent ones. In the
 * other half, the holder with the most items loses its oldest. Each holder therefore loses its items oldest first. Not
 * thread-safe.
 */
final class FairHistory<T> {
    private final int maxNewest;
    private final int maxOlder;
    private final ToIntFunction<T> holderOf;
    private final Supplier<Queue<T>> queues;
    private final Queue<T> newest;
    private final Map<Integer, Holder> byId = new HashMap<>();
    private final TreeSet<Holder> bySize = new TreeSet<>(
            Comparator.<Holder>comparingInt(holder -> holder.items.size()).thenComparingInt(holder -> holder.id));
    private int older;

    private final class Holder {
        final int id;
        final Queue<T> items = queues.get();

        Holder(int id) {
            this.id = id;
        }
    }

    FairHistory(int capacity, ToIntFunction<T> holderOf) {
        this(capacity, holderOf, () -> new ArrayDeque<>(2));
    }

    /** @param queues makes the queues of items, which for numbers need no object for each */
    FairHistory(int capacity, ToIntFunction<T> holderOf, Supplier<Queue<T>> queues) {
        this.queues = queues;
        newest = queues.get();
        maxOlder = capacity / 2;
        maxNewest = capacity - maxOlder;
        this.holderOf = holderOf;
    }

    /** Adds an item. Returns the item that was evicted, if any. */
    @Nullable
    T add(T item) {
        newest.add(item);
        if (newest.size() <= maxNewest) {
            return null;
        }
        T aged = newest.remove();
        if (maxOlder == 0) {
            return aged;
        }
        Holder holder = byId.computeIfAbsent(holderOf.applyAsInt(aged), Holder::new);
        if (older == maxOlder && holder.items.size() >= bySize.last().items.size()) {
            holder.items.add(aged);
            return holder.items.remove();
        }
        bySize.remove(holder);
        holder.items.add(aged);
        bySize.add(holder);
        return ++older > maxOlder ? removeFromLargest() : null;
    }

    int size() {
        return newest.size() + older;
    }

    /** All items. Adding them in this order to an empty history gives an equal one. */
    List<T> list() {
        List<T> all = new ArrayList<>(size());
        forEach(all::add);
        return all;
    }

    /** Passes on the items of {@link #list}. */
    void forEach(Consumer<T> action) {
        bySize.forEach(holder -> holder.items.forEach(action));
        newest.forEach(action);
    }

    private T removeFromLargest() {
        Holder largest = bySize.removeLast();
        T oldest = largest.items.remove();
        if (largest.items.isEmpty()) {
            byId.remove(largest.id);
        } else {
            bySize.add(largest);
        }
        older--;
        return oldest;
    }
}
