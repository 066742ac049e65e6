package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.cli.analyse.UsTrades;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.time.Polling;
import dev.bourse.state.bar.BarRules;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster of four processes, one for each group, gives the same results for a file as {@code analyse}. This includes
 * all signals, all retained bars and the last state of each symbol.
 */
@Tag("long")
class ClusterIT {
    private static final List<String> DATA_FIRST = List.of("data", "state", "classification", "web");
    private static final List<String> WEB_FIRST = DATA_FIRST.reversed();
    private static final List<String> ENGINES = List.of("range", "crossover", "reversion");
    private static final int MAX_SHOWN = 1_000;

    @TempDir
    private Path directory;

    @Test
    void aFileWithUnknownSymbolsGivesTheSameResultsAsAnalyseIfWebStartsFirst() throws Exception {
        assertSameResults(RecordedTicks.write(directory.resolve("recorded.csv"), 20_231_114), WEB_FIRST);
    }

    @Test
    void theUsTradesGiveTheSameResultsAsAnalyseIfDataStartsFirst() throws Exception {
        assertSameResults(UsTrades.file(), DATA_FIRST);
    }

    private void assertSameResults(Path file, List<String> order) throws IOException, InterruptedException {
        AnalysisResult expected = AnalysisResult.of(file, directory.resolve("out"));
        assertThat(expected.signals()).hasSameSizeAs(expected.last());
        TestCluster cluster = TestNode.cluster();
        try (TestNode node = cluster.start()) {
            SignalRecorder recorder = SignalRecorder.on(node);
            try (FourProcesses processes =
                    FourProcesses.start(cluster, file.toAbsolutePath(), order, directory.resolve("logs"))) {
                awaitAllResults(processes, expected, recorder);

                assertSameSignals(expected, recorder);
                assertNewestSignalsInWeb(expected, processes);
                assertSameBars(expected, processes);
                assertNothingWasLost(processes);
                processes.endCleanly();
            }
        }
    }

    /**
     * Waits until all ticks are processed. Then each symbol has its last state, classification has processed as many
     * states as the state group has sent, and all signals have arrived. The states are counted before and after, and
     * the signals again each time, because the index follows the other instruments.
     */
    private static void awaitAllResults(FourProcesses processes, AnalysisResult expected, SignalRecorder recorder) {
        Map<String, List<String>> last = new TreeMap<>();
        expected.last().forEach((symbol, state) -> last.put(symbol, lastOf(state)));
        await().pollInterval(Polling.SLOW).untilAsserted(() -> {
            Map<String, List<String>> now = new TreeMap<>();
            last.keySet().forEach(symbol -> now.put(symbol, lastOf(processes.rest("/v1/analysis/states/" + symbol))));
            assertThat(now).isEqualTo(last);
        });
        await().pollInterval(Polling.SLOW).until(() -> {
            long before = sentStates(processes);
            long classified = processes.metric("classification", "bourse_classification_states_total");
            return before == classified && sentStates(processes) == classified;
        });
        await().pollInterval(Polling.SLOW)
                .until(() ->
                        processes.metric("classification", "bourse_classification_signals_total") == recorder.count());
    }

    private static long sentStates(FourProcesses processes) {
        return processes.metric("state", "bourse_state_sent_total");
    }

    private static List<String> lastOf(Map<String, String> row) {
        return List.of(
                row.get("time"),
                row.get("last"),
                row.get("session_open"),
                row.get("session_high"),
                row.get("session_low"),
                row.get("session_volume"),
                row.get("session_trades"),
                row.get("session_vwap"));
    }

    private static List<String> lastOf(JsonObject state) {
        JsonObject session = state.getJsonObject("session", new JsonObject());
        return Stream.of(
                        state.getLong("time", 0L) / 1_000,
                        session.getValue("last"),
                        session.getValue("open"),
                        session.getValue("high"),
                        session.getValue("low"),
                        session.getValue("volume"),
                        session.getValue("trades"),
                        session.getValue("vwap"))
                .map(String::valueOf)
                .toList();
    }

    private static void assertSameSignals(AnalysisResult expected, SignalRecorder recorder) {
        assertThat(recorder.gapless()).isTrue();
        expected.signals()
                .forEach((symbol, rows) ->
                        assertThat(recorder.rows(symbol)).as(symbol).isEqualTo(rows));
    }

    private static void assertNewestSignalsInWeb(AnalysisResult expected, FourProcesses processes) {
        for (String symbol : expected.last().keySet()) {
            for (String engine : ENGINES) {
                List<String> rows = expected.signals().getOrDefault(symbol, List.of()).stream()
                        .filter(row -> row.contains("," + engine + ","))
                        .map(row -> row.substring(0, row.lastIndexOf(',')))
                        .toList();
                assertThat(processes.signals(symbol, engine).stream()
                                .map(ClusterIT::row)
                                .toList())
                        .as("%s %s", symbol, engine)
                        .isEqualTo(rows.subList(Math.max(0, rows.size() - MAX_SHOWN), rows.size()));
            }
        }
    }

    private static String row(JsonObject signal) {
        return String.join(
                ",",
                String.valueOf(signal.getLong("time") / 1_000),
                signal.getString("symbol"),
                String.valueOf(signal.getLong("sequence")),
                signal.getString("engine"),
                signal.getString("version"),
                signal.getString("class"),
                dev.bourse.market.instrument.Decimals.format(signal.getLong("strength"), 4),
                signal.getString("price", ""));
    }

    private static void assertSameBars(AnalysisResult expected, FourProcesses processes) {
        expected.bars().forEach((symbol, periods) -> {
            BarRules.DEFAULT.kept().forEach((period, kept) -> {
                List<String> rows = periods.getOrDefault(period.toString(), List.of());
                assertThat(processes.bars(symbol, period.toString()).stream()
                                .map(ClusterIT::bar)
                                .toList())
                        .as("%s %s", symbol, period)
                        .isEqualTo(rows.subList(Math.max(0, rows.size() - kept), rows.size()));
            });
        });
    }

    private static String bar(JsonObject bar) {
        return bar.getLong("start") / 1_000 + ","
                + Stream.of("open", "high", "low", "close", "volume", "trades", "vwap", "buyVolume", "sellVolume")
                        .map(column -> String.valueOf(bar.getValue(column, "")))
                        .collect(Collectors.joining(","))
                + "," + bar.getLong("end") / 1_000;
    }

    /**
     * Batches that arrive after they were read from the log are dropped and counted as duplicates, which is expected.
     * The signals and bars show that no batch is applied twice.
     */
    private static void assertNothingWasLost(FourProcesses processes) {
        Map<String, Long> counts = new TreeMap<>();
        for (String metric : List.of(
                "bourse_state_ticks_unknown",
                "bourse_state_ticks_missing",
                "bourse_classification_states_unknown",
                "bourse_batches_lost",
                "bourse_batches_stale")) {
            counts.put(metric, processes.metric(metric));
        }
        assertThat(counts.values()).as("%s", counts).containsOnly(0L);
    }
}
