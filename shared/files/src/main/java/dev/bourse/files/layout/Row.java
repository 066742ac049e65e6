package dev.bourse.files.layout;

import dev.bourse.files.record.ByteSearch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** A row of a table, as text. Spaces around its cells do not count. Immutable. */
public final class Row {
    /** Stands between the cells of a joined row: the unit separator of ASCII. */
    public static final char SEPARATOR = 0x1f;

    /** The name of the time that a recorder has put before a message. */
    public static final String RECEIVED = "received";

    private final long number;
    private final List<String> names;
    private final byte[] bytes;
    private final int[] bounds;
    private final int cells;
    private final boolean hasLineBreak;

    /**
     * @param number place in the file, from 1
     * @param names of the columns, or {@link #numbered} if they have none
     * @param joined the cells in UTF-8 with {@link #SEPARATOR} between them. The row keeps the array
     */
    public Row(long number, List<String> names, byte[] joined) {
        this.number = number;
        this.names = names;
        this.bytes = joined;
        this.bounds = new int[2 * names.size()];
        int count = 0;
        int from = 0;
        boolean lineBreak = false;
        for (int word = 0; word < bytes.length; word += Long.BYTES) {
            for (long marks = ByteSearch.controlMarks(bytes, word); marks != 0; marks &= marks - 1) {
                int at = word + ByteSearch.first(marks);
                if (bytes[at] == SEPARATOR) {
                    count = addCell(count, from, at);
                    from = at + 1;
                } else {
                    lineBreak |= bytes[at] == '\n' || bytes[at] == '\r';
                }
            }
        }
        this.cells = addCell(count, from, bytes.length);
        this.hasLineBreak = lineBreak;
    }

    /** The names 1, 2, 3 and so on. */
    public static List<String> numbered(int columns) {
        return IntStream.rangeClosed(1, columns).mapToObj(String::valueOf).toList();
    }

    /** Records the bounds of a cell, and returns the number of cells so far. */
    private int addCell(int column, int from, int to) {
        if (2 * column >= bounds.length) {
            return to > from ? column + 1 : column;
        }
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
        return column + 1;
    }

    public long number() {
        return number;
    }

    /** Whether a cell has more than one line. */
    public boolean hasLineBreak() {
        return hasLineBreak;
    }

    /** How often a character of ASCII occurs within the cells. */
    public long count(char character) {
        return IntStream.range(0, bytes.length)
                .filter(at -> bytes[at] == character)
                .count();
    }

    List<String> names() {
        return names;
    }

    boolean hasNames() {
        return names.isEmpty() || !names.getFirst().equals("1");
    }

    /** The number of cells, without empty ones after the last column. */
    public int cells() {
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
