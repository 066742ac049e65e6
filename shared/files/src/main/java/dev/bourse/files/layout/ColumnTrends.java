package dev.bourse.files.layout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Refuses a file if the values of a column in the first rows change in a way that contradicts the column's name. */
final class ColumnTrends {
    /** Random sizes rise or fall this many times in a row in only one of 180,000 files. */
    private static final int MIN_STEPS = 8;

    private ColumnTrends() {}

    /** @throws IllegalArgumentException with the two possible meanings of the column */
    static void check(Layout layout, List<Row> rows) {
        if (layout.maySumSizes()) {
            List<Boolean> rises = changes(layout, rows, layout.column(ColumnRole.SIZE));
            if (rises.size() >= MIN_STEPS && rises.stream().distinct().count() == 1) {
                String name = layout.name(ColumnRole.SIZE);
                throw new IllegalArgumentException(
                        "'" + name + "' is monotonic, so it could be the cumulative daily volume or the trade size."
                                + " Choose with --columns size= or --columns size=" + name);
            }
        }
        if (layout.openOfTheDay() != Layout.NONE
                && 3 * changes(layout, rows, layout.openOfTheDay()).size() > rows.size()) {
            String name = layout.name(ColumnRole.PRICE);
            throw new IllegalArgumentException("the open changes from row to row, so '" + name
                    + "' could be a bar close or a trade price. Choose with --columns close=" + name
                    + " or --columns price=" + name);
        }
    }

    /** Whether the value has risen, for each change within a symbol. */
    private static List<Boolean> changes(Layout layout, List<Row> rows, int column) {
        Map<String, Double> last = new HashMap<>();
        List<Boolean> rises = new ArrayList<>();
        for (Row row : rows) {
            double value = Layout.roughly(row, column);
            Double before = Double.isNaN(value) ? null : last.put(row.text(layout.column(ColumnRole.SYMBOL)), value);
            if (before != null && before != value) {
                rises.add(value > before);
            }
        }
        return rises;
    }
}
