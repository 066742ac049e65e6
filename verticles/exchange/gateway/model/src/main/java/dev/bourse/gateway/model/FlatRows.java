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
    private final Columns writer = new Columns(false);
    private final Columns reader = new Columns(true);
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

    /** Returns a new row. Its objects and numbers are those of an earlier row. */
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

    /** Sets one number. */
    void set(int row, int column, long value) {
        own(row).numbers[row % PAGE * numbers + column] = value;
    }

    @SuppressWarnings("ReferenceEquality") // Only the same object makes the store redundant.
    void setObject(int row, int column, @Nullable Object value) {
        @Nullable Object[] page = own(row).objects;
        int at = row % PAGE * objects + column;
        // A reused row often has the same constant, and a store would run the collector's write barrier.
        if (page[at] != value) {
            page[at] = value;
        }
    }

    /** Writes a row's numbers from a column on. The result is valid until the next call. */
    Columns write(int row, int from) {
        return writer.moveTo(own(row), row, from);
    }

    /** Reads a row's numbers from a column on. The result is valid until the next call. */
    Snapshot read(int row, int from) {
        return reader.moveTo(pages.get(row / PAGE), row, from);
    }

    /** Consecutive columns of a row, as a snapshot through which an object saves or loads its fields. */
    final class Columns extends Snapshot {
        private long[] page = {};
        private int at;
        private int rowEnd;

        private Columns(boolean loading) {
            super(loading);
        }

        private Columns moveTo(Page ofRow, int row, int column) {
            page = ofRow.numbers;
            at = row % PAGE * numbers + column;
            rowEnd = at - column + numbers;
            return this;
        }

        Columns put(long value) {
            page[Objects.checkIndex(at++, rowEnd)] = value;
            return this;
        }

        Columns put(boolean flag) {
            return put(flag ? 1 : 0);
        }

        @Override
        public long number(String name, long value) {
            if (isLoading()) {
                return page[Objects.checkIndex(at++, rowEnd)];
            }
            put(value);
            return value;
        }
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
