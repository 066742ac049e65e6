package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.checks.document.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Alerts use registered metrics and fire when they should. */
class AlertsIT {
    private static final Pattern METRIC = Pattern.compile("\\bbourse_[a-z_]+\\b");

    @Test
    void everyMetricOfAnAlertIsRegistered() throws IOException {
        Set<String> used = new TreeSet<>();
        for (Map<String, Object> rule : rules()) {
            String expression = YamlValues.text(rule, "expr");
            // Jobs have ended when they could be scraped, so kube-state-metrics reports on them.
            assertThat(expression).containsAnyOf("bourse_", "kube_cronjob_");
            used.addAll(metrics(expression));
        }
        assertThat(used).hasSizeGreaterThan(5).isSubsetOf(Metric.names());
    }

    @Test
    void everyAlertHasAUniqueNameASeverityADelayAndADescription() throws IOException {
        List<Map<String, Object>> rules = rules();
        assertThat(rules.stream().map(rule -> YamlValues.text(rule, "alert"))).doesNotHaveDuplicates();
        assertThat(rules).hasSizeGreaterThan(5).allSatisfy(rule -> {
            String name = YamlValues.text(rule, "alert");
            assertThat(name).matches("Bourse[A-Z][A-Za-z]+");
            assertThat(YamlValues.text(rule, "labels", "severity")).as(name).isIn("critical", "warning");
            assertThat(YamlValues.text(rule, "for")).as(name).matches("\\d+m");
            assertThat(YamlValues.text(rule, "annotations", "summary")).as(name).isNotEmpty();
            assertThat(YamlValues.text(rule, "annotations", "description"))
                    .as(name)
                    .isNotEmpty();
        });
    }

    /** Evaluates the alerts with promtool, the tool of Prometheus. */
    @Test
    void everyAlertFiresInItsCaseAndNotInTheQuietOne(@TempDir Path folder) throws IOException {
        assumeTrue(Promtool.isInstalled(), "promtool is not installed: alerts are not evaluated");
        AlertCases cases = new AlertCases(Files.readAllLines(Path.of("src/test/resources/alerts/cases.txt")));
        assertThat(cases.alerts())
                .containsExactlyInAnyOrderElementsOf(rules().stream()
                        .map(rule -> YamlValues.text(rule, "alert"))
                        .toList());
        Path whole = write(folder.resolve("whole.yaml"), Map.of("groups", groups()));
        assertThat(Promtool.run("check", "rules", whole.toString())).isEmpty();
        List<String> command = new ArrayList<>(List.of("test", "rules"));
        // promtool evaluates all rules of a file in each case. The annotations are not tested here.
        for (Map<String, Object> rule : rules()) {
            String alert = YamlValues.text(rule, "alert");
            Map<String, Object> bare = new LinkedHashMap<>(rule);
            bare.remove("annotations");
            write(
                    folder.resolve(alert + ".yaml"),
                    Map.of("groups", List.of(Map.of("name", "bourse", "rules", List.of(bare)))));
            command.add(write(folder.resolve(alert + "-test.yaml"), cases.file(alert, alert + ".yaml"))
                    .toString());
        }
        assertThat(Promtool.run(command.toArray(String[]::new))).isEmpty();
    }

    /** Evaluates all rules of the overlay together. */
    @ParameterizedTest
    @CsvSource({"nothing,''", "admin,BourseAdminAbsent", "history,BourseHistoryAbsent", "state,BourseGroupAbsent"})
    void aSignalServiceAlertsOnlyIfItLosesAGroup(String lost, String alert, @TempDir Path folder) throws IOException {
        assumeTrue(Promtool.isInstalled(), "promtool is not installed: alerts are not evaluated");
        write(folder.resolve("rules.yaml"), Map.of("groups", groups(Manifests.render("signals").stream())));
        List<Map<String, Object>> series = Files.readAllLines(Path.of("src/test/resources/alerts/signals.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.contains("pod=\"" + lost) ? line.replace("x90", "x80 stale") : line)
                .map(AlertCases::series)
                .toList();
        Map<String, Object> expected = Map.of(
                "expr", "count by (alertname) (last_over_time(ALERTS{alertstate='firing'}[90m]))",
                "eval_time", "90m",
                "exp_samples",
                        alert.isEmpty()
                                ? List.of()
                                : List.of(Map.of("labels", "{alertname='" + alert + "'}", "value", 1)));
        Map<String, Object> test =
                Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(expected));
        Path file =
                write(folder.resolve("test.yaml"), Map.of("rule_files", List.of("rules.yaml"), "tests", List.of(test)));

        assertThat(Promtool.run("test", "rules", file.toString())).isEmpty();
    }

    @Test
    void anExchangeHasEveryAlertButThatOfAdmin() throws IOException {
        assertThat(groups(Manifests.render("production").stream()))
                .containsExactlyInAnyOrderElementsOf(groups().stream()
                        .filter(group -> !group.containsValue("bourse-admin"))
                        .toList());
    }

    private static Path write(Path file, Map<String, Object> document) throws IOException {
        return Files.writeString(file, new Yaml().dump(document));
    }

    private static List<Map<String, Object>> groups() throws IOException {
        return groups(Stream.concat(Manifests.base().stream(), Manifests.written("components/exchange").stream()));
    }

    private static List<Map<String, Object>> groups(Stream<Map<String, Object>> documents) {
        return documents
                .filter(document -> YamlValues.text(document, "kind").equals("PrometheusRule"))
                .flatMap(document -> YamlValues.maps(document, "spec", "groups"))
                .toList();
    }

    private static List<Map<String, Object>> rules() throws IOException {
        return groups().stream()
                .flatMap(group -> YamlValues.maps(group, "rules"))
                .toList();
    }

    private static Set<String> metrics(String text) {
        Set<String> metrics = new TreeSet<>();
        Matcher metric = METRIC.matcher(text);
        while (metric.find()) {
            metrics.add(metric.group());
        }
        return metrics;
    }
}
