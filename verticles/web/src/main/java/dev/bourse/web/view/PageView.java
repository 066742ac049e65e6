package dev.bourse.web.view;

import dev.bourse.shared.bar.BarSize;
import dev.bourse.shared.indicator.Indicator;
import dev.bourse.web.market.RowQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a page displays.
 *
 * @param query selection and order of the rows
 * @param offset position of the first visible row
 * @param limit number of visible rows, at most {@link #MAX_ROWS}
 * @param chart the chart, null for none
 * @param signals whether the list of signals is visible
 */
public record PageView(
        RowQuery query, int offset, int limit, @Nullable ChartView chart, boolean signals) {
    /** Maximum number of visible rows. */
    public static final int MAX_ROWS = 200;

    /** Maximum position of the first visible row. */
    public static final int MAX_OFFSET = 10_000_000;

    /** @throws IllegalArgumentException with the field, its value and the allowed values */
    public PageView {
        check("rows.offset", offset, MAX_OFFSET);
        check("rows.limit", limit, MAX_ROWS);
    }

    /** The chart of an instrument. */
    public record ChartView(String symbol, BarSize period, List<Indicator> indicators) {}

    private static void check(String field, int value, int max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException(field + ": '" + value + "' is not allowed; allowed is 0 to " + max);
        }
    }
}
