package dev.bourse.chaos;

import dev.bourse.standalone.analyse.AnalyseCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import picocli.CommandLine;

/**
 * The result of {@code analyse} for a file, which the cluster is expected to produce as well.
 *
 * @param signals hashes of each symbol's signals in order, see {@link LongList#addHash}
 * @param bars rows of {@code bars.csv} by symbol and period, without these two columns
 */
record ExpectedResult(Map<String, LongList> signals, Map<String, Map<String, List<String>>> bars) {

    /** Runs {@code analyse}. */
    static ExpectedResult of(Path file, Path folder) {
        StringWriter out = new StringWriter();
        int code = new CommandLine(new AnalyseCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(file.toString(), "--out", folder.toString(), "--warm-up", "0");
        if (code != 0) {
            throw new IllegalStateException("analyse ended with code " + code + ": " + out);
        }
        Map<String, LongList> signals = new TreeMap<>();
        rows(
                folder.resolve("signals.csv"),
                row -> signals.computeIfAbsent(row.split(",", 3)[1], symbol -> new LongList())
                        .addHash(row));
        Map<String, Map<String, List<String>>> bars = new TreeMap<>();
        rows(folder.resolve("bars.csv"), row -> {
            String[] columns = row.split(",", 3);
            bars.computeIfAbsent(columns[0], symbol -> new TreeMap<>())
                    .computeIfAbsent(columns[1], period -> new ArrayList<>())
                    .add(columns[2]);
        });
        return new ExpectedResult(signals, bars);
    }

    /** The number of all signals. */
    long signalCount() {
        return signals.values().stream().mapToLong(LongList::size).sum();
    }

    private static void rows(Path file, Consumer<String> row) {
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            reader.readLine();
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                row.accept(line);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
