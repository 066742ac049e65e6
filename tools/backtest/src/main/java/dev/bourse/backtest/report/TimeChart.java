package dev.bourse.backtest.report;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value over time as an SVG chart. Memory is bounded: it keeps only the extremes of each period, and periods get
 * longer as points are added.
 */
final class TimeChart {
    private static final int WIDTH = 1_000;
    private static final int LEFT = 84;
    private static final int MARGIN = 24;
    private static final int MAX_POINTS = 8 * WIDTH;
    /** More markers would hide the line, so a chart with more shows none. */
    private static final int MAX_MARKERS = 300;

    private static final int TIME_LABELS = 5;
    private static final int VALUE_LABELS = 5;

    private final List<Marker> markers = new ArrayList<>();
    private List<Point> points = new ArrayList<>();

    private record Point(long time, double value) {}

    private record Marker(Point point, boolean buy, String text) {}

    /** The times that all charts of a page show. */
    record Span(long from, long until, ZoneId zone) {
        double x(long time) {
            return LEFT + (WIDTH - LEFT - MARGIN) * (double) (time - from) / Math.max(1, until - from);
        }

        String label(long time) {
            Duration length = Duration.ofMillis(until - from);
            String withinDays = length.toHours() >= 1 ? "MMM d, HH:mm" : "HH:mm:ss";
            return format(time, length.toDays() >= TIME_LABELS ? "yyyy-MM-dd" : withinDays);
        }

        String format(long time, String pattern) {
            return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                    .format(Instant.ofEpochMilli(time).atZone(zone));
        }
    }

    /** An axis of values from the line {@code first * step} to the line {@code last * step}. */
    private record Axis(double step, long first, long last, int height) {
        static Axis of(DoubleSummaryStatistics values, int height) {
            double range = values.getMax() - values.getMin();
            double minStep = (range > 0 ? range : Math.max(1, Math.abs(values.getMax()) / 100)) / VALUE_LABELS;
            double power = StrictMath.pow(10, Math.floor(StrictMath.log10(minStep)));
            double step = power
                    * IntStream.of(1, 2, 5)
                            .filter(each -> each * power >= minStep)
                            .findFirst()
                            .orElse(10);
            long first = (long) Math.floor(values.getMin() / step);
            return new Axis(step, first, Math.max(first + 1, (long) Math.ceil(values.getMax() / step)), height);
        }

        double y(double value) {
            return MARGIN / 2.0 + (height - 1.5 * MARGIN) * (last - value / step) / (last - first);
        }

        String label(long line) {
            int decimals = (int) Math.max(0, -Math.floor(StrictMath.log10(step)));
            return String.format(Locale.ROOT, "%,." + decimals + "f", line * step);
        }
    }

    void add(long time, BigDecimal value) {
        points.add(new Point(time, value.doubleValue()));
        if (points.size() == MAX_POINTS) {
            points = extremes();
        }
    }

    /** @param text HTML */
    void mark(long time, BigDecimal value, boolean buy, String text) {
        if (showsMarkers()) {
            markers.add(new Marker(new Point(time, value.doubleValue()), buy, text));
        }
    }

    boolean showsMarkers() {
        return markers.size() <= MAX_MARKERS;
    }

    /** The first, lowest, highest and last point of each column of pixels. */
    private List<Point> extremes() {
        long period = 1 + (points.getLast().time() - points.getFirst().time()) / WIDTH;
        List<Point> kept = new ArrayList<>(MAX_POINTS);
        for (int first = 0, next = 0; first < points.size(); first = next) {
            long end = (points.get(first).time() / period + 1) * period;
            int low = first;
            int high = first;
            for (; next < points.size() && points.get(next).time() < end; next++) {
                low = points.get(next).value() < points.get(low).value() ? next : low;
                high = points.get(next).value() > points.get(high).value() ? next : high;
            }
            int before = -1;
            for (int index : new int[] {first, Math.min(low, high), Math.max(low, high), next - 1}) {
                if (index > before) {
                    kept.add(points.get(index));
                }
                before = index;
            }
        }
        return kept;
    }

    /** @param name the CSS class, and the name for screen readers */
    String svg(String name, Span span, int height) {
        return svg(name, span, height, new TimeChart());
    }

    /** The chart with a second line behind its own. */
    String svg(String name, Span span, int height, TimeChart compared) {
        if (points.isEmpty()) {
            return "";
        }
        List<Marker> shown = showsMarkers() ? markers : List.of();
        Axis axis = Axis.of(
                Stream.of(
                                points.stream(),
                                compared.points.stream(),
                                shown.stream().map(Marker::point))
                        .flatMap(each -> each)
                        .mapToDouble(Point::value)
                        .summaryStatistics(),
                height);
        Formatter svg = new Formatter(Locale.ROOT);
        svg.format("<svg class='%s' role='img' aria-label='%s' viewBox='0 0 %d %d'>", name, name, WIDTH, height);
        for (long line = axis.first(); line <= axis.last(); line++) {
            double y = axis.y(line * axis.step());
            svg.format("<path class='grid' d='M%d %.1fH%d'/>", LEFT, y, WIDTH - MARGIN);
            svg.format("<text x='%d' y='%.1f' text-anchor='end'>%s</text>", LEFT - 8, y + 4, axis.label(line));
        }
        for (int label = 0; label <= TIME_LABELS; label++) {
            long time = span.from() + (span.until() - span.from()) * label / TIME_LABELS;
            String anchor = label == TIME_LABELS ? "end" : "middle";
            svg.format(
                    "<text x='%.1f' y='%d' text-anchor='%s'>%s</text>",
                    span.x(time), height - 4, anchor, span.label(time));
        }
        compared.line(svg, "line compared", span, axis);
        line(svg, "line", span, axis);
        for (Marker marker : shown) {
            svg.format(
                    "<path class='%s' d='M%.1f %.1fl4 %dh-8z'><title>%s %s</title></path>",
                    marker.buy() ? "buy" : "sell",
                    span.x(marker.point().time()),
                    axis.y(marker.point().value()),
                    marker.buy() ? 8 : -8,
                    span.format(marker.point().time(), "yyyy-MM-dd HH:mm:ss.SSS"),
                    marker.text());
        }
        return svg + "</svg>\n";
    }

    private void line(Formatter svg, String name, Span span, Axis axis) {
        if (!points.isEmpty()) {
            Point first = points.getFirst();
            svg.format("<path class='%s' d='M%.1f %.1f", name, span.x(first.time()), axis.y(first.value()));
            extremes().forEach(point -> svg.format("H%.1fV%.1f", span.x(point.time()), axis.y(point.value())));
            svg.format("'/>");
        }
    }
}
