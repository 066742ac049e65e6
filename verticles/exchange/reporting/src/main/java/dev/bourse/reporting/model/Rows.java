package dev.bourse.reporting.model;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Rows for one table, stored by column, as the database takes them. Not thread-safe. */
public final class Rows {
    private final Class<?>[] types;

    /** The values of each column that is not text. True is 1. */
    private final long[][] numbers;

    private final String[][] texts;
    private int capacity;
    private int size;
    private int next;

    /** @param types the type of each column: {@code Long}, {@code Integer}, {@code Boolean} or {@code String} */
    public Rows(Class<?>... types) {
        this.types = types.clone();
        numbers = new long[types.length][0];
        texts = new String[types.length][0];
    }

    /** Makes room for this number of rows in all. */
    void reserve(int rows) {
        capacity = Math.max(capacity, rows);
        for (int column = 0; column < types.length; column++) {
            if (types[column] == String.class) {
                texts[column] = Arrays.copyOf(texts[column], capacity);
            } else {
                numbers[column] = Arrays.copyOf(numbers[column], capacity);
            }
        }
    }

    /** Adds the value of the next column. After the last column, the next row begins. */
    public Rows put(long value) {
        int column = advance();
        numbers[column][size - 1] = value;
        return this;
    }

    /** The same for a flag. */
    public Rows put(boolean value) {
        return put(value ? 1 : 0);
    }

    /** The same for a text. */
    public Rows put(String value) {
        int column = advance();
        texts[column][size - 1] = value;
        return this;
    }

    private int advance() {
        int column = next;
        if (column == 0 && size++ == capacity) {
            reserve(2 * size);
        }
        next = column + 1 == types.length ? 0 : column + 1;
        return column;
    }

    /** Changes a value of the last row. */
    void replaceLast(int column, long value) {
        numbers[column][size - 1] = value;
    }

    /** The number of rows. */
    public int size() {
        return size;
    }

    /** The number of columns. */
    public int width() {
        return types.length;
    }

    /** The type of a column. Rows and columns count from 0. */
    public Class<?> type(int column) {
        return types[column];
    }

    /** One value of a column that is not text. True is 1. */
    public long number(int row, int column) {
        return numbers[column][row];
    }

    /** One value, of the type of its column. */
    public Object get(int row, int column) {
        Class<?> type = types[column];
        if (type == String.class) {
            return texts[column][row];
        }
        long number = numbers[column][row];
        if (type == Boolean.class) {
            return number != 0;
        }
        return type == Integer.class ? (Object) Math.toIntExact(number) : (Object) number;
    }

    /** One array for each column. */
    public List<Object> arrays() {
        List<Object> arrays = new ArrayList<>();
        for (int column = 0; column < types.length; column++) {
            Object[] values = (Object[]) Array.newInstance(types[column], size);
            for (int row = 0; row < size; row++) {
                values[row] = get(row, column);
            }
            arrays.add(values);
        }
        return arrays;
    }
}
