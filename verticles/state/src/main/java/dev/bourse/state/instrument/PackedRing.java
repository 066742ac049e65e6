package dev.bourse.state.instrument;

import dev.bourse.state.arithmetic.Ratio;
import dev.bourse.state.snapshot.StateBytesReader;
import dev.bourse.state.snapshot.StateBytesWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A ring of rows with up to four numbers. Each column is stored as the distance from a base, in 0, 1, 2, 4 or 8 bytes.
 * This saves memory, because the prices and times of a few hundred ticks are close to each other. Every 64-bit number
 * can be stored. Positions count from the first row ever and wrap around as ints do. The array doubles when it is full.
 * A column that a number does not fit gets a new base or width. Used by one thread.
 */
final class PackedRing {
    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int FIRST_ROWS = 4;

    private final int columns;
    private byte[] bytes = new byte[Long.BYTES];
    /** The base of each column. */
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

    /** Writes the numbers of all rows. */
    void write(StateBytesWriter out) {
        out.putInt(size());
        for (int position = first; position != next; position++) {
            for (int column = 0; column < columns; column++) {
                out.putLong(get(position, column));
            }
        }
    }

    /** Replaces all rows by those that were written. */
    void read(StateBytesReader in) {
        clear(0);
        for (int left = in.getInt(); left > 0; left--) {
            append();
            for (int column = 0; column < columns; column++) {
                set(next - 1, column, in.getLong());
            }
        }
    }

    /** Drops all rows. The next row gets this position. */
    void clear(int position) {
        first = position;
        next = position;
    }

    /** Adds a row. Each of its numbers must be set before it is read. */
    void append() {
        if (next - first > mask) {
            grow();
        }
        next++;
    }

    /** A number of a row that is in the ring. */
    long get(int position, int column) {
        return base(column) + distance(bytes, at(position, column), width(widths, column));
    }

    /** Sets a number of a row that is in the ring. */
    void set(int position, int column, long value) {
        long distance = value - base(column);
        if (!fits(distance, width(widths, column))) {
            makeRoom(position, column, value);
            distance = value - base(column);
        }
        put(at(position, column), width(widths, column), distance);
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
        return (position & mask) * stride + ((offsets >>> (column * Byte.SIZE)) & 0xff);
    }

    private static int width(int widths, int column) {
        return (widths >>> (column * 4)) & 0xf;
    }

    private static boolean fits(long distance, int width) {
        return distance == lowBytes(distance, width);
    }

    /** Reads a whole word, since a branch on the width is slower. The array has room for that after its last row. */
    private static long distance(byte[] bytes, int at, int width) {
        return lowBytes((long) LONGS.get(bytes, at), width);
    }

    /** The signed number in the lowest bytes of a word. */
    private static long lowBytes(long word, int width) {
        int unused = Long.SIZE - width * Byte.SIZE;
        return (word << unused >> unused) & (-width >> 31);
    }

    private void put(int at, int width, long distance) {
        switch (width) {
            case 0 -> {
                // All numbers of the column are equal to its base.
            }
            case 1 -> bytes[at] = (byte) distance;
            case 2 -> SHORTS.set(bytes, at, (short) distance);
            case 4 -> INTS.set(bytes, at, (int) distance);
            default -> LONGS.set(bytes, at, distance);
        }
    }

    /**
     * Gives the column a base and a width that fit {@code value} and all rows except the one at {@code position}. At
     * least half of the range stays free, three quarters of that on the side of the new value. So this is rare, even if
     * prices drift and times grow. A column never becomes narrower.
     */
    private void makeRoom(int position, int column, long value) {
        long least = value;
        long most = value;
        for (int other = first; other != next; other++) {
            if (other != position) {
                long present = get(other, column);
                least = Math.min(least, present);
                most = Math.max(most, present);
            }
        }
        int width = Math.max(width(widths, column), needed(most - least));
        long base = switch (width) {
            case 0 -> value;
            case 8 -> 0;
            default -> {
                long places = 1L << (width * Byte.SIZE);
                long free = places - 1 - (most - least);
                yield least - free / 4 * (value == most ? 1 : 3) + places / 2;
            }
        };
        long moved = base(column) - base;
        setBase(column, base);
        if (width != width(widths, column)) {
            layOut((widths & ~(0xf << (column * 4))) | (width << (column * 4)), column, moved);
            return;
        }
        for (int other = first; other != next; other++) {
            int at = at(other, column);
            put(at, width, distance(bytes, at, width) + moved);
        }
    }

    /** The width in bytes of which the range takes at most half. A negative range means 2^63 or more. */
    private static int needed(long range) {
        if (range < 0 || range >= 1L << 31) {
            return Long.BYTES;
        }
        if (range >= 1 << 15) {
            return Integer.BYTES;
        }
        if (range >= 1 << 7) {
            return Short.BYTES;
        }
        return range == 0 ? 0 : Byte.BYTES;
    }

    /** Doubles the array. Both halves are copies of it, so each position finds its row under the new mask. */
    private void grow() {
        int length = (mask + 1) * stride;
        bytes = Arrays.copyOf(bytes, 2 * length + Long.BYTES);
        System.arraycopy(bytes, 0, bytes, length, length);
        mask = 2 * mask + 1;
    }

    /** Copies the rows into an array with other widths. Adds {@code moved} to the distances of one column. */
    private void layOut(int newWidths, int movedColumn, long moved) {
        byte[] former = bytes;
        int formerWidths = widths;
        int formerOffsets = offsets;
        int formerStride = stride;
        widths = newWidths;
        offsets = 0;
        stride = 0;
        for (int column = 0; column < columns; column++) {
            offsets |= stride << (column * Byte.SIZE);
            stride += width(newWidths, column);
        }
        bytes = new byte[(mask + 1) * stride + Long.BYTES];
        for (int position = first; position != next; position++) {
            int row = (position & mask) * formerStride;
            for (int column = 0; column < columns; column++) {
                int from = row + ((formerOffsets >>> (column * Byte.SIZE)) & 0xff);
                long distance = distance(former, from, width(formerWidths, column));
                put(
                        at(position, column),
                        width(newWidths, column),
                        column == movedColumn ? distance + moved : distance);
            }
        }
    }
}
