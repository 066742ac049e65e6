package dev.bourse.gateway.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** {@link FairRows} for objects. Not thread-safe. */
final class FairHistory<T> {
    private final FairRows rows;
    private final ToIntFunction<T> holderOf;
    private final List<T> items = new ArrayList<>();
    private int free = FairRows.NONE;

    FairHistory(int capacity, ToIntFunction<T> holderOf) {
        rows = new FairRows(capacity);
        this.holderOf = holderOf;
    }

    /** Adds an item. Returns the item that was evicted, if any. */
    @Nullable
    T add(T item) {
        int row = free;
        if (row == FairRows.NONE) {
            row = items.size();
            items.add(item);
        } else {
            items.set(row, item);
        }
        free = rows.add(row, holderOf.applyAsInt(item));
        return free == FairRows.NONE ? null : items.get(free);
    }

    /** All items. Adding them in this order to an empty history gives an equal one. */
    List<T> list() {
        return rows.list().intStream().mapToObj(items::get).toList();
    }
}
