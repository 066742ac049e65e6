package dev.bourse.checks.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.console.system.SystemMap;
import dev.bourse.checks.Repository;
import dev.bourse.platform.latency.FlowHop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/metrics.md} lists every metric that the code registers. */
class MetricsDocumentTest {
    /**
     * {@code bourse_client} is the Python package, {@code bourse_sandbox} its fixture, and a group's name alone is its
     * role in PostgreSQL.
     */
    private static final Pattern METRIC =
            Pattern.compile("\\bbourse_(?!(?:client|sandbox|gateway|fix|reporting|web)\\b)[a-z_]+[a-z]\\b(?!\\*)");

    @Test
    void theTableMatchesTheCode() throws Exception {
        Collection<Metric> metrics = Metric.registered().values();
        assertThat(metrics).hasSizeGreaterThan(100);
        new GeneratedTables("docs/reference/metrics.md", "<!-- Tables from the metrics in the code -->")
                .assertEqual(tables(metrics));
    }

    @Test
    void everyHopIsExplained() throws Exception {
        String document = Files.readString(Repository.root().resolve("docs/reference/metrics.md"));
        assertThat(Metric.registered().values().stream()
                        .filter(metric -> metric.type().equals("hop")))
                .isNotEmpty()
                .allSatisfy(hop -> assertThat(document).contains("| `" + hop.name() + "` |"));
    }

    @Test
    void otherDocumentsNameMetricsThatExist() throws Exception {
        Set<String> known = Metric.names();
        for (Path file : Repository.files()) {
            if (file.toString().endsWith(".md") && !file.endsWith("CHANGELOG.md")) {
                assertThat(METRIC.matcher(Files.readString(file)).results().map(MatchResult::group))
                        .as(file.toString())
                        .isSubsetOf(known);
            }
        }
    }

    @Test
    void theConsoleShowsMetricsAndHopsThatExist() throws Exception {
        Set<String> known = Metric.registered().keySet();

        assertThat(SystemMap.METERS.stream().map(name -> "bourse_" + name.replace('.', '_')))
                .allMatch(name -> known.contains(name) || known.contains(name + "_total"));
        assertThat(FlowHop.values()).extracting(FlowHop::wireName).isSubsetOf(known);
    }

    private static String tables(Collection<Metric> metrics) {
        StringBuilder out = new StringBuilder();
        String component = "";
        List<Metric> named =
                metrics.stream().filter(metric -> !metric.type().equals("hop")).toList();
        for (Metric metric : named) {
            String next = metric.name().split("_")[1];
            if (!next.equals(component)) {
                out.append("\n## ").append(next).append("\n\n");
                out.append("| metric | type | labels | meaning |\n|---|---|---|---|\n");
                component = next;
            }
            out.append("| `%s` | %s | %s | %s |%n"
                    .formatted(
                            metric.name(),
                            metric.type(),
                            String.join(", ", metric.labels()),
                            metric.meaning().substring(0, 1).toUpperCase(Locale.ROOT)
                                    + metric.meaning().substring(1)));
        }
        return out.toString();
    }
}
