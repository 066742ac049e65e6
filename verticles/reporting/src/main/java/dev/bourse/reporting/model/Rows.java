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

    /** One array for each column. */
    public List<Object> arrays() {
        return arrays(0, size());
    }

    /** One array for each column, with the rows from {@code from} to before {@code to}. */
    public List<Object> arrays(int from, int to) {
        List<Object> arrays = new ArrayList<>();
        for (int column = 0; column < types.size(); column++) {
            List<Object> values = columns.get(column).subList(from, to);
            arrays.add(values.toArray((Object[]) Array.newInstance(types.get(column), values.size())));
        }
        return arrays;
    }
}
