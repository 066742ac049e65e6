package dev.bourse.gateway.model;

import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A table in a few large arrays. Rows are not objects, because the garbage collector pauses the process to copy each
 * long-lived object. Each row has columns of numbers, and columns for objects that exist anyway, such as constants. Not
 * thread-safe.
 */
final class FlatRows {
    private static final int PAGE = 256;

    private final int numbers;
    private final int objects;
    private final List<Page> pages = new ArrayList<>();
    /** The pages that a {@link #frozen} table reads too. */
    private final BitSet shared = new BitSet();

    private final IntArrayList free = new IntArrayList();
    private int end;

    private static final class Page {
        final long[] numbers;
        final @Nullable Object[] objects;

        Page(long[] numbers, @Nullable Object[] objects) {
            this.numbers = numbers;
            this.objects = objects;
        }
    }

    FlatRows(int numbers, int objects) {
        this.numbers = numbers;
        this.objects = objects;
    }

    /** Returns a new row. It has no objects, and its numbers are those of an earlier row. */
    int add() {
        if (!free.isEmpty()) {
            return free.popInt();
        }
        if (end % PAGE == 0) {
            pages.add(new Page(new long[PAGE * numbers], new Object[PAGE * objects]));
        }
        return end++;
    }

    void remove(int row) {
        for (int column = 0; column < objects; column++) {
            setObject(row, column, null);
        }
        free.pushInt(row);
    }

    /** The number of rows that were added and not removed. */
    int size() {
        return end - free.size();
    }

    long number(int row, int column) {
        return pages.get(row / PAGE).numbers[row % PAGE * numbers + column];
    }

    Object object(int row, int column) {
        return Objects.requireNonNull(pages.get(row / PAGE).objects[row % PAGE * objects + column]);
    }

    /** Sets the numbers from a column on. */
    void set(int row, int column, long... values) {
        System.arraycopy(values, 0, own(row).numbers, row % PAGE * numbers + column, values.length);
    }

    void setObject(int row, int column, @Nullable Object value) {
        own(row).objects[row % PAGE * objects + column] = value;
    }

    /**
     * Exposes a row's numbers, from a column on, as a snapshot to which an object can save its fields or from which it
     * can load them.
     */
    Snapshot columns(int row, int from, boolean loading) {
        long[] page = (loading ? pages.get(row / PAGE) : own(row)).numbers;
        return new Snapshot(loading) {
            private int column = from;

            @Override
            public long number(String name, long value) {
                int at = row % PAGE * numbers + Objects.checkIndex(column++, numbers);
                page[at] = loading ? page[at] : value;
                return page[at];
            }
        };
    }

    /** Returns the present rows, which another thread may read while this table changes. Copies no row. */
    FlatRows frozen() {
        FlatRows frozen = new FlatRows(numbers, objects);
        frozen.pages.addAll(pages);
        shared.set(0, pages.size());
        return frozen;
    }

    private Page own(int row) {
        int index = row / PAGE;
        if (shared.get(index)) {
            shared.clear(index);
            Page page = pages.get(index);
            pages.set(index, new Page(page.numbers.clone(), page.objects.clone()));
        }
        return pages.get(index);
    }
}
