package dev.bourse.bench.gateway;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Draws latencies over their percentiles or over the throughput. The latency axis is logarithmic, so that the tail has
 * room.
 */
final class LatencyPlot {
    private static final List<String> PERCENTILES = List.of("0 %", "90 %", "99 %", "99.9 %", "99.99 %");
    private static final List<String> TIMES = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s", "100 s");
    private static final double LOWEST_NANOS = 1e5;
    private static final List<String> COLOURS =
            List.of("#d55e00", "#e69f00", "#cc79a7", "#0072b2", "#56b4e9", "#009e73");
    private static final int LEFT = 70;
    private static final int BOTTOM = 350;
    private static final int COLUMN = 130;
    private static final int ROW = 55;
    private static final int RIGHT = LEFT + COLUMN * (PERCENTILES.size() - 1);

    private final StringBuilder svg = new StringBuilder();

    private int drawn;

    private LatencyPlot(List<String> columns) {
        add("<svg xmlns='http://www.w3.org/2000/svg' width='820' height='385' font-family='sans-serif'");
        add(" font-size='12'><rect width='100%%' height='100%%' fill='white'/>");
        axes(columns);
    }

    /** Returns SVG with a line for each named histogram of nanoseconds. */
    static String overPercentiles(Map<String, Histogram> lines) {
        LatencyPlot plot = new LatencyPlot(PERCENTILES);
        lines.forEach((name, nanos) -> {
            SortedMap<Integer, Double> points = new TreeMap<>();
            for (int x = 0; x <= RIGHT - LEFT && nanos.getTotalCount() > 0; x += 5) {
                points.put(x, (double) nanos.getValueAtPercentile(100 - 100 * Math.pow(0.1, x / (double) COLUMN)));
            }
            plot.line(name, points, RIGHT - LEFT);
        });
        return plot.svg + "</svg>\n";
    }

    /** Returns SVG with a line for each named map from messages per second to nanoseconds. */
    static String overThroughput(Map<String, SortedMap<Integer, Double>> lines, int maxRate) {
        int last = PERCENTILES.size() - 1;
        LatencyPlot plot = new LatencyPlot(IntStream.rangeClosed(0, last)
                .mapToObj(column -> String.format(Locale.ROOT, "%,d/s", maxRate * column / last))
                .toList());
        lines.forEach((name, points) -> plot.line(name, points, maxRate));
        return plot.svg + "</svg>\n";
    }

    private void axes(List<String> columns) {
        for (int i = 0; i < TIMES.size(); i++) {
            add("<path d='M%d %dH%d' stroke='#ddd'/>", LEFT, BOTTOM - i * ROW, RIGHT);
            add("<text x='%d' y='%d' text-anchor='end'>%s</text>", LEFT - 8, BOTTOM - i * ROW + 4, TIMES.get(i));
        }
        for (int i = 0; i < columns.size(); i++) {
            add("<path d='M%d %dv-%d' stroke='#ddd'/>", LEFT + i * COLUMN, BOTTOM, ROW * (TIMES.size() - 1));
            add("<text x='%d' y='%d' text-anchor='middle'>%s</text>", LEFT + i * COLUMN, BOTTOM + 20, columns.get(i));
        }
    }

    private void line(String name, SortedMap<Integer, Double> nanos, int maxKey) {
        int number = drawn++;
        StringBuilder points = new StringBuilder();
        for (Map.Entry<Integer, Double> point : nanos.entrySet()) {
            double decades = Math.log10(point.getValue() / LOWEST_NANOS);
            points.append(LEFT + (long) point.getKey() * (RIGHT - LEFT) / maxKey)
                    .append(',')
                    .append(Math.round(BOTTOM - ROW * Math.clamp(decades, 0, TIMES.size() - 1)))
                    .append(' ');
        }
        String colour = COLOURS.get(number % COLOURS.size());
        add("<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>", points, colour);
        add("<path d='M%d %dh16' stroke='%s' stroke-width='3'/>", RIGHT + 14, 26 + 20 * number, colour);
        add("<text x='%d' y='%d'>%s</text>", RIGHT + 36, 30 + 20 * number, name);
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
