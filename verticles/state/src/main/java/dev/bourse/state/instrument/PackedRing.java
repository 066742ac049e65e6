package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.snapshot.Snapshot;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A ring of rows with up to four numbers. A column keeps only the lowest 0 to 8 bytes of its numbers, and a base from
 * which they count upwards. This saves memory, because the prices and times of a few hundred ticks are close to each
 * other. Every 64-bit number can be stored. Positions count from the first row ever and wrap around as ints do. The
 * array doubles when it is full. A column that a number does not fit gets a new base or width. Used by one thread.
 */
final class PackedRing {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int MAX_COLUMNS = 4;
    private static final int FIRST_ROWS = 4;

    private final int columns;
    /** Numbers are read and written as whole words. The array has room for that after its last row. */
    private byte[] bytes = new byte[Long.BYTES];
    /** The least number that each column can hold. */
    private long base0;

    private long base1;
    private long base2;
    private long base3;
    /** Width of each column in bytes, 4 bits each from the lowest on. */
    private int widths;
    /** Offset of each column in a row, 8 bits each. */
    private int offsets;

    private int stride;
    private int mask = FIRST_ROWS - 1;
    private int first;
    private int next;

    PackedRing(int columns) {
        this.columns = columns;
    }

    /** Position of the oldest row. */
    int first() {
        return first;
    }

    /** The position after the newest row. */
    int next() {
        return next;
    }

    int size() {
        return next - first;
    }

    /** Drops the oldest row. */
    void removeFirst() {
        first++;
    }

    /** Drops a row. Those before it move up by one position. */
    void remove(int position) {
        for (int later = position; later != first; later--) {
            for (int column = 0; column < columns; column++) {
                set(later, column, get(later - 1, column));
            }
        }
        first++;
    }

    /** Multiplies all numbers of a column. */
    void multiply(int column, Ratio ratio) {
        for (int position = first; position != next; position++) {
            set(position, column, ratio.times(get(position, column)));
        }
    }

    void transfer(Snapshot snapshot) {
        int rows = snapshot.count("rows", size());
        if (snapshot.isLoading()) {
            clear(0);
        }
        long[] row = new long[MAX_COLUMNS];
        for (int i = 0; i < rows; i++) {
            for (int column = 0; column < columns; column++) {
                row[column] = snapshot.number("row", snapshot.isLoading() ? 0 : get(first + i, column));
            }
            if (snapshot.isLoading()) {
                append(row[0], row[1], row[2], row[3]);
            }
        }
    }

    /** Drops all rows. The next row gets this position. */
    void clear(int position) {
        first = position;
        next = position;
    }

    /** Adds a row. A number for a column that the ring does not have must be 0. */
    void append(long value0, long value1, long value2, long value3) {
        if (next - first > mask) {
            grow();
        }
        if ((excess(value0, 0) | excess(value1, 1) | excess(value2, 2) | excess(value3, 3)) != 0) {
            makeRoom(0, value0);
            makeRoom(1, value1);
            makeRoom(2, value2);
            makeRoom(3, value3);
        }
        // Each word overwrites the surplus bytes of the one before.
        int row = (next++ & mask) * stride;
        long following = (long) LONGS.get(bytes, row + stride);
        LONGS.set(bytes, row, value0);
        LONGS.set(bytes, row + offset(offsets, 1), value1);
        LONGS.set(bytes, row + offset(offsets, 2), value2);
        LONGS.set(bytes, row + offset(offsets, 3), value3);
        LONGS.set(bytes, row + stride, following);
    }

    /** A number of a row that is in the ring. */
    long get(int position, int column) {
        long base = base(column);
        return base + (((long) LONGS.get(bytes, at(position, column)) - base) & ~upperBits(column));
    }

    /** Sets a number of a row that is in the ring. */
    void set(int position, int column, long value) {
        makeRoom(column, value);
        int at = at(position, column);
        LONGS.set(bytes, at, ((long) LONGS.get(bytes, at) & upperBits(column)) | (value & ~upperBits(column)));
    }

    private long base(int column) {
        return switch (column) {
            case 0 -> base0;
            case 1 -> base1;
            case 2 -> base2;
            default -> base3;
        };
    }

    private void setBase(int column, long base) {
        switch (column) {
            case 0 -> base0 = base;
            case 1 -> base1 = base;
            case 2 -> base2 = base;
            default -> base3 = base;
        }
    }

    private int at(int position, int column) {
        return (position & mask) * stride + offset(offsets, column);
    }

    private static int offset(int offsets, int column) {
        return (offsets >>> (column * Byte.SIZE)) & 0xff;
    }

    private int width(int column) {
        return (widths >>> (column * 4)) & 0xf;
    }

    /** The bits that a column does not store. Two shifts, since one by 64 bits would do nothing. */
    private long upperBits(int column) {
        int half = 4 * width(column);
        return -1L << half << half;
    }

    /** The bits of a number that do not fit the column, so 0 if the column can hold it. */
    private long excess(long value, int column) {
        return (value - base(column)) & upperBits(column);
    }

    /**
     * Gives the column a base and a width that fit its numbers and a further one. At least half of the range stays
     * free, three quarters of that on the side of the new value. So this is rare, even if prices drift and times grow.
     * A column never becomes narrower.
     */
    private void makeRoom(int column, long value) {
        if (excess(value, column) == 0) {
            return;
        }
        long min = value;
        long max = value;
        for (int position = first; position != next; position++) {
            long present = get(position, column);
            min = Math.min(min, present);
            max = Math.max(max, present);
        }
        long range = max - min;
        int bits = Long.SIZE - Long.numberOfLeadingZeros(range);
        int needed = range == 0 ? 0 : Math.min(Long.BYTES, bits / Byte.SIZE + 1);
        if (needed > width(column)) {
            widen(column, needed - width(column));
        }
        setBase(column, min - ((~upperBits(column) - range) >>> 2) * (value == max ? 1 : 3));
    }

    /** Doubles the array. Both halves are copies of it, so each position finds its row under the new mask. */
    private void grow() {
        int length = (mask + 1) * stride;
        bytes = Arrays.copyOf(bytes, 2 * length + Long.BYTES);
        System.arraycopy(bytes, 0, bytes, length, length);
        mask = 2 * mask + 1;
    }

    /** Copies the rows into a new array in which a column is wider by this many bytes. */
    private void widen(int column, int further) {
        int start = offset(offsets, column);
        int end = start + width(column);
        byte[] wider = new byte[(mask + 1) * (stride + further) + Long.BYTES];
        for (int place = 0; place <= mask; place++) {
            int row = place * (stride + further);
            System.arraycopy(bytes, place * stride, wider, row, start);
            LONGS.set(wider, row + start, get(place, column));
            System.arraycopy(bytes, place * stride + end, wider, row + end + further, stride - end);
        }
        bytes = wider;
        stride += further;
        widths += further << (column * 4);
        for (int later = column + 1; later < MAX_COLUMNS; later++) {
            offsets += further << (later * Byte.SIZE);
        }
    }
}
