package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.checks.document.Metric;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Each panel of the Grafana dashboards has a title, a unit and queries for existing metrics. */
class DashboardsIT {
    private static final Pattern METRIC = Pattern.compile("\\b(bourse|jvm|process|system)_[a-z_]+\\b");
    private static final Pattern HOP = Pattern.compile("hop=~?\"([^\"]+)\"");

    @ParameterizedTest
    @ValueSource(strings = {"components/exchange/dashboard/exchange", "monitoring/analysis"})
    void everyPanelHasATitleAUnitAndMetricsThatExist(String name) throws IOException {
        Set<String> known = known();
        Set<String> hops = Metric.registered().keySet();
        assertThat(panels(name)).hasSizeGreaterThan(10).allSatisfy(panel -> {
            assertThat(panel.getString("title")).isNotBlank();
            assertThat(panel.getJsonObject("fieldConfig")
                            .getJsonObject("defaults")
                            .getString("unit"))
                    .isNotBlank();
            assertThat(queries(panel)).isNotEmpty().allSatisfy(query -> {
                assertThat(METRIC.matcher(query).results().map(MatchResult::group))
                        .isNotEmpty()
                        .isSubsetOf(known);
                assertThat(HOP.matcher(query)
                                .results()
                                .flatMap(hop -> Stream.of(hop.group(1).split("\\|"))))
                        .isSubsetOf(hops);
            });
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"components/exchange/dashboard/exchange", "monitoring/analysis"})
    void everyQueryIsValidInPrometheus(String name, @TempDir Path folder) throws IOException {
        assumeTrue(Promtool.isInstalled(), "promtool is not installed: queries are not parsed");
        List<Map<String, String>> rules = panels(name).stream()
                .flatMap(panel -> queries(panel).stream())
                .map(query -> Map.of("record", "query", "expr", query))
                .distinct()
                .toList();
        Path file = Files.writeString(
                folder.resolve("rules.yaml"),
                new Yaml().dump(Map.of("groups", List.of(Map.of("name", name, "rules", rules)))));
        assertThat(Promtool.run("check", "rules", "--lint=none", file.toString()))
                .isEmpty();
    }

    private static List<JsonObject> panels(String name) throws IOException {
        Path file = Manifests.folder().resolve(name + ".json");
        return new JsonObject(Files.readString(file))
                .getJsonArray("panels").stream().map(JsonObject.class::cast).toList();
    }

    private static List<String> queries(JsonObject panel) {
        return panel.getJsonArray("targets").stream()
                .map(target -> ((JsonObject) target).getString("expr"))
                .toList();
    }

    private static Set<String> known() throws IOException {
        Set<String> known = new TreeSet<>(Metric.names());
        try (PrometheusTelemetry telemetry = new PrometheusTelemetry().withJvm()) {
            METRIC.matcher(telemetry.scrape()).results().map(MatchResult::group).forEach(known::add);
        }
        return known;
    }
}
