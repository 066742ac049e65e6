package dev.bourse.checks.manifest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The cases of {@code alerts/cases.txt} as tests for promtool. */
final class AlertCases {
    /** The time after the start of the series at which alerts are evaluated. */
    private static final String EVALUATION_TIME = "90m";

    private final List<String> alerts = new ArrayList<>();
    private final Map<String, List<Map<String, Object>>> tests = new HashMap<>();

    AlertCases(List<String> lines) {
        String alert = "";
        Map<String, Object> labels = Map.of();
        List<Map<String, Object>> series = new ArrayList<>();
        boolean fires = true;
        for (String line : lines) {
            if (line.startsWith("#") || line.isBlank()) {
                continue;
            }
            if (line.startsWith("  ")) {
                series.add(series(line.strip()));
                continue;
            }
            add(alert, labels, series, fires);
            series = new ArrayList<>();
            fires = !line.equals("quiet");
            if (fires) {
                alert = line.split(" ")[0];
                labels = labels(line);
                alerts.add(alert);
            }
        }
        add(alert, labels, series, fires);
    }

    /** Parses {@code NAME{LABELS} VALUES}. */
    static Map<String, Object> series(String line) {
        int end = line.indexOf('}') + 1;
        return Map.of("series", line.substring(0, end), "values", line.substring(end + 1));
    }

    /** The alerts that have a case, in their order. */
    List<String> alerts() {
        return alerts.stream().distinct().toList();
    }

    /** A file for {@code promtool test rules} with the cases of one alert. */
    Map<String, Object> file(String alert, String rules) {
        return Map.of(
                "rule_files",
                List.of(rules),
                "evaluation_interval",
                "1m",
                "tests",
                tests.getOrDefault(alert, List.of()));
    }

    private void add(String alert, Map<String, Object> labels, List<Map<String, Object>> series, boolean fires) {
        if (series.isEmpty()) {
            return;
        }
        Map<String, Object> expected = new LinkedHashMap<>(Map.of("eval_time", EVALUATION_TIME, "alertname", alert));
        expected.put("exp_alerts", fires ? List.of(Map.of("exp_labels", labels)) : List.of());
        tests.computeIfAbsent(alert, first -> new ArrayList<>())
                .add(Map.of("interval", "1m", "input_series", series, "alert_rule_test", List.of(expected)));
    }

    /**
     * Parses {@code NAME SEVERITY [LABEL=VALUE ...]}. An alert on the metrics of a namespace has the label
     * {@code namespace}, too.
     */
    private static Map<String, Object> labels(String line) {
        String[] words = line.split(" ");
        Map<String, Object> labels = new LinkedHashMap<>(Map.of("severity", words[1]));
        if (!words[0].endsWith("Absent")) {
            labels.put("namespace", "b");
        }
        for (int i = 2; i < words.length; i++) {
            String[] pair = words[i].split("=");
            labels.put(pair[0], pair[1]);
        }
        return labels;
    }
}
