package dev.bourse.bench.weeks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Series over the minutes of a run, in panels one below the other. */
final class TrendPlot {
    private static final List<String> COLOURS =
            List.of("#d55e00", "#0072b2", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000", "#999999");
    private static final int LEFT = 60;
    private static final int WIDTH = 560;
    private static final int HEIGHT = 160;
    private static final int PANEL = HEIGHT + 60;
    private static final int LINES = 4;

    private final Map<String, Map<String, List<Point>>> panels = new LinkedHashMap<>();
    private double minutes = 1;

    private record Point(double minute, double value) {}

    void add(String panel, String series, double minute, double value) {
        minutes = Math.max(minutes, minute);
        panels.computeIfAbsent(panel, _ -> new TreeMap<>())
                .computeIfAbsent(series, _ -> new ArrayList<>())
                .add(new Point(minute, value));
    }

    /** A line for each series, with its mean in each third of the run. */
    List<String> table() {
        List<String> rows = new ArrayList<>();
        panels.forEach((panel, all) -> {
            rows.add(text("%n%-28s %12s %12s %12s", panel, "first third", "second third", "last third"));
            all.forEach((name, points) -> rows.add(
                    text("%-28s %12.1f %12.1f %12.1f", name, mean(points, 0), mean(points, 1), mean(points, 2))));
        });
        return rows;
    }

    String svg() {
        StringBuilder svg = new StringBuilder(text(
                "<svg xmlns='http://www.w3.org/2000/svg' width='820' height='%d' font-family='sans-serif'"
                        + " font-size='12'><rect width='100%%' height='100%%' fill='white'/>%n",
                panels.size() * PANEL));
        int top = 30;
        for (Map.Entry<String, Map<String, List<Point>>> panel : panels.entrySet()) {
            svg.append(text("<text x='%d' y='%d' font-weight='bold'>%s</text>%n", LEFT, top - 12, panel.getKey()));
            draw(panel.getValue(), top, svg);
            top += PANEL;
        }
        return svg.append("</svg>\n").toString();
    }

    /** Draws the largest series, as many as there are colours. */
    private void draw(Map<String, List<Point>> all, int top, StringBuilder svg) {
        List<Map.Entry<String, List<Point>>> shown = all.entrySet().stream()
                .sorted(Comparator.comparingDouble(series -> -highest(series.getValue())))
                .limit(COLOURS.size())
                .toList();
        double step = roundStep(highest(shown.getFirst().getValue()) / LINES);
        for (int line = 0; line <= LINES; line++) {
            int y = top + HEIGHT - line * HEIGHT / LINES;
            svg.append(text("<path d='M%d %dh%d' stroke='#ddd'/>", LEFT, y, WIDTH))
                    .append(text("<text x='%d' y='%d' text-anchor='end'>%,.0f</text>", LEFT - 8, y + 4, line * step))
                    .append(text(
                            "<text x='%d' y='%d' text-anchor='middle'>%.0f min</text>%n",
                            LEFT + line * WIDTH / LINES, top + HEIGHT + 18, line * minutes / LINES));
        }
        for (int number = 0; number < shown.size(); number++) {
            String points = shown.get(number).getValue().stream()
                    .map(point -> text(
                            "%.0f,%.0f",
                            LEFT + WIDTH * point.minute() / minutes, top + HEIGHT * (1 - point.value() / step / LINES)))
                    .collect(Collectors.joining(" "));
            String colour = COLOURS.get(number);
            int y = top + 8 + 20 * number;
            svg.append(text("<polyline points='%s' fill='none' stroke='%s' stroke-width='1.5'/>", points, colour))
                    .append(text("<path d='M%d %dh16' stroke='%s' stroke-width='3'/>", LEFT + WIDTH + 14, y, colour))
                    .append(text(
                            "<text x='%d' y='%d'>%s</text>%n",
                            LEFT + WIDTH + 36, y + 4, shown.get(number).getKey()));
        }
    }

    private double mean(List<Point> points, int third) {
        return points.stream()
                .filter(point -> Math.min(2, (int) (3 * point.minute() / minutes)) == third)
                .mapToDouble(Point::value)
                .average()
                .orElse(0);
    }

    private static double highest(List<Point> points) {
        return points.stream().mapToDouble(Point::value).max().orElse(0);
    }

    /** Rounds up to one significant digit. */
    private static double roundStep(double least) {
        double unit = Math.pow(10, Math.floor(Math.log10(Math.max(1, least))));
        return Math.max(1, Math.ceil(least / unit)) * unit;
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
