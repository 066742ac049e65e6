package dev.bourse.web.view;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.web.market.RowQuery;
import dev.bourse.web.scan.Scan;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the panels of a page display. The page gives each window and each chart an id, which frames repeat.
 *
 * @param signals whether the page displays signals
 * @param summary whether the page displays the summary of the market
 * @param neutral whether it displays neutral signals too
 * @param strongest whether it displays the strongest signals
 */
public record PageView(
        List<Window> windows,
        List<ChartView> charts,
        List<ScanView> scans,
        boolean signals,
        boolean summary,
        boolean neutral,
        boolean strongest) {

    /** Maximum number of scans. */
    public static final int MAX_SCANS = 12;

    /** Maximum number of windows. */
    public static final int MAX_WINDOWS = 32;

    /** Maximum number of charts. */
    public static final int MAX_CHARTS = 16;

    /** Maximum number of rows in one window. */
    public static final int MAX_ROWS = 200;

    /** Maximum position of the first row of a window. */
    public static final int MAX_OFFSET = 10_000_000;

    private static final int MAX_ROWS_OF_ALL = 2_000;

    /** @throws IllegalArgumentException with the field, its value and the allowed values */
    public PageView {
        windows = List.copyOf(windows);
        charts = List.copyOf(charts);
        scans = List.copyOf(scans);
        requireDistinct("scans", scans.stream().mapToInt(ScanView::id));
        requireDistinct("windows", windows.stream().mapToInt(Window::id));
        requireDistinct("charts", charts.stream().mapToInt(ChartView::id));
        int rows = windows.stream().mapToInt(Window::limit).sum();
        if (rows > MAX_ROWS_OF_ALL) {
            throw new IllegalArgumentException(
                    "windows must have at most " + MAX_ROWS_OF_ALL + " rows in total, but have " + rows);
        }
    }

    /** A view without scans, and without neutral and strongest signals. */
    public PageView(List<Window> windows, List<ChartView> charts, boolean signals, boolean summary) {
        this(windows, charts, List.of(), signals, summary, false, false);
    }

    /** Rows that a panel displays. */
    public sealed interface Window {
        /** Identifies the window in frames. */
        int id();

        /** The maximum number of rows. */
        int limit();
    }

    /** A range of the rows that a query selects and sorts. */
    public record Range(int id, RowQuery query, int offset, int limit) implements Window {}

    /** The rows of these symbols in this order, without unknown ones. */
    public record Named(int id, List<String> symbols) implements Window {
        @Override
        public int limit() {
            return symbols.size();
        }
    }

    /** A scan that a panel displays. */
    public record ScanView(int id, Scan.Query query) {}

    /** A chart that a panel displays. */
    public sealed interface ChartView {
        /** Identifies the chart in frames. */
        int id();
    }

    /** The bars of an instrument. */
    public record Bars(int id, String symbol, BarSize period, List<Indicator> indicators) implements ChartView {}

    /** A chart with an invalid period or indicator. Users type these, so a mistake must not affect the other panels. */
    public record InvalidChart(int id, String reason) implements ChartView {}

    private static void requireDistinct(String field, IntStream ids) {
        int[] sorted = ids.sorted().toArray();
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i] == sorted[i - 1]) {
                throw new IllegalArgumentException(field + ".id must be unique, but '" + sorted[i] + "' appears twice");
            }
        }
    }
}
