package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.cli.analyse.InputReport;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of {@code analyse} for a file, by symbol.
 *
 * @param signals rows of {@code signals.csv}
 * @param bars rows of {@code bars.csv} by period, without symbol and period
 * @param last columns of the last row of {@code states.csv}
 * @param summary the printed summary
 */
record AnalysisResult(
        Map<String, List<String>> signals,
        Map<String, Map<String, List<String>>> bars,
        Map<String, Map<String, String>> last,
        String summary) {

    /** Runs {@code analyse FILE --out DIRECTORY}. */
    static AnalysisResult of(Path file, Path directory) throws IOException {
        StringWriter out = new StringWriter();
        int code = CommandLines.of(new AnalyseCommand())
                .setOut(new PrintWriter(out))
                .execute(file.toString(), "--out", directory.toString());
        assertThat(code).isIn(0, InputReport.ROWS_DROPPED);
        Map<String, List<String>> signals = new TreeMap<>();
        for (String row : rows(directory, "signals.csv")) {
            signals.computeIfAbsent(row.split(",", -1)[1], symbol -> new ArrayList<>())
                    .add(row);
        }
        Map<String, Map<String, List<String>>> bars = new TreeMap<>();
        for (String row : rows(directory, "bars.csv")) {
            String[] columns = row.split(",", 3);
            bars.computeIfAbsent(columns[0], symbol -> new TreeMap<>())
                    .computeIfAbsent(columns[1], period -> new ArrayList<>())
                    .add(columns[2]);
        }
        return new AnalysisResult(signals, bars, lastStates(directory), out.toString());
    }

    private static Map<String, Map<String, String>> lastStates(Path directory) throws IOException {
        List<String> lines = Files.readAllLines(directory.resolve("states.csv"));
        String[] header = lines.getFirst().split(",", -1);
        Map<String, Map<String, String>> last = new TreeMap<>();
        for (String row : lines.subList(1, lines.size()).reversed()) {
            last.computeIfAbsent(row.substring(0, row.indexOf(',')), symbol -> {
                String[] columns = row.split(",", -1);
                Map<String, String> state = new TreeMap<>();
                for (int i = 0; i < header.length; i++) {
                    state.put(header[i], columns[i]);
                }
                return state;
            });
        }
        return last;
    }

    private static List<String> rows(Path directory, String name) throws IOException {
        List<String> lines = Files.readAllLines(directory.resolve(name));
        return lines.subList(1, lines.size());
    }
}
