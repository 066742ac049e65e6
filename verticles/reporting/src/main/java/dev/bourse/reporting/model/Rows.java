package dev.bourse.reporting.model;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Rows for one table, stored by column, as the database takes them. Not thread-safe. */
public final class Rows {
    private final List<Class<?>> types;
    private final List<List<Object>> columns;
    private int next;

    /** @param types the type of each column */
    public Rows(Class<?>... types) {
        this.types = List.of(types);
        columns = Arrays.stream(types)
                .<List<Object>>map(type -> new ArrayList<>())
                .toList();
    }

    /** Adds the value of the next column. After the last column, the next row begins. */
    public Rows put(Object value) {
        columns.get(next).add(value);
        next = (next + 1) % columns.size();
        return this;
    }

    /** Changes a value of the last row. */
    void replaceLast(int column, Object value) {
        List<Object> values = columns.get(column);
        values.set(values.size() - 1, value);
    }

    /** The number of rows. */
    public int size() {
        return columns.getFirst().size();
    }

    /** The number of columns. */
    public int width() {
        return columns.size();
    }

    /** One value. Rows and columns count from 0. */
    public Object get(int row, int column) {
        return columns.get(column).get(row);
    }

    /** One array for each column. */
    public List<Object> arrays() {
        List<Object> arrays = new ArrayList<>();
        for (int column = 0; column < types.size(); column++) {
            List<Object> values = columns.get(column);
            arrays.add(values.toArray((Object[]) Array.newInstance(types.get(column), values.size())));
        }
        return arrays;
    }
}
