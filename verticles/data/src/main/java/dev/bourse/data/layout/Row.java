package dev.bourse.data.layout;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** A row of a table, as text. Spaces around its cells do not count. Immutable. */
public final class Row {
    /** Stands between the cells of a joined row: the unit separator of ASCII. */
    public static final char SEPARATOR = 0x1f;

    /** The name of the time that a recorder has put before a message. */
    public static final String RECEIVED = "received";

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;

    private final long number;
    private final List<String> names;
    private final byte[] bytes;
    private final int[] bounds;
    private final int cells;

    /**
     * @param number place in the file, from 1
     * @param names of the columns, or {@link #numbered} if they have none
     * @param joined the cells with {@link #SEPARATOR} between them
     */
    public Row(long number, List<String> names, String joined) {
        this.number = number;
        this.names = names;
        this.bytes = joined.getBytes(StandardCharsets.UTF_8);
        this.bounds = new int[2 * names.size()];
        int count = 0;
        for (int from = 0; from <= bytes.length; ) {
            int to = cellEnd(from);
            if (count < names.size()) {
                trim(count++, from, to);
            } else if (to > from) {
                count++;
            }
            from = to + 1;
        }
        this.cells = count;
    }

    /** The names 1, 2, 3 and so on. */
    public static List<String> numbered(int columns) {
        return IntStream.rangeClosed(1, columns).mapToObj(String::valueOf).toList();
    }

    /** Looks at eight bytes at a time. After the xor, a separator is the only byte from which subtracting 1 borrows. */
    private int cellEnd(int from) {
        int at = from;
        for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
            long word = (long) WORDS.get(bytes, at) ^ (EACH_BYTE * SEPARATOR);
            long found = (word - EACH_BYTE) & ~word & (EACH_BYTE << 7);
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (at < bytes.length && bytes[at] != SEPARATOR) {
            at++;
        }
        return at;
    }

    private void trim(int column, int from, int to) {
        int start = from;
        int end = to;
        while (start < end && bytes[start] == ' ') {
            start++;
        }
        while (start < end && bytes[end - 1] == ' ') {
            end--;
        }
        bounds[2 * column] = start;
        bounds[2 * column + 1] = end;
    }

    public long number() {
        return number;
    }

    List<String> names() {
        return names;
    }

    boolean hasNames() {
        return names.isEmpty() || !names.getFirst().equals("1");
    }

    /** The number of cells, without empty ones after the last column. */
    int cells() {
        return cells;
    }

    byte[] bytes() {
        return bytes;
    }

    int from(int column) {
        return bounds[2 * column];
    }

    int to(int column) {
        return bounds[2 * column + 1];
    }

    /** Whether the column is not {@link Layout#NONE} and has a value. */
    boolean has(int column) {
        return column != Layout.NONE && to(column) > from(column);
    }

    String text(int column) {
        return has(column) ? new String(bytes, from(column), to(column) - from(column), StandardCharsets.UTF_8) : "";
    }

    /** The cells with commas between them. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8).replace(SEPARATOR, ',');
    }
}
