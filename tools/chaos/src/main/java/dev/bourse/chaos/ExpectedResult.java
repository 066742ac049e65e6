package dev.bourse.chaos;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.platform.launch.CommandLines;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The result of {@code analyse} for a file, which the cluster is expected to produce as well.
 *
 * @param signals hashes of each symbol's signals in order, see {@link LongList#addHash}
 * @param bars the {@link #BAR_COLUMNS} of {@code bars.csv} by symbol and period
 * @param states the last row of each symbol in {@code states.csv}
 */
record ExpectedResult(
        Map<String, LongList> signals, Map<String, Map<String, List<String>>> bars, Map<String, String> states) {
    /** Bars of each kind with indicators. Most are short, so that many of them pass each failover. */
    static final String INDICATORS = "state.indicators=rsi:3@2s,macd:2:4:2@2s,atr:3@100t,bollinger:3:2@100t,"
            + "sar@20000v,adx:3@5000000val,obv@session";

    /** A derived topic of each kind. */
    static final String DERIVED = "state.derived=^SPREAD = S0000 - 0.5 * S0001; ^PAIR = S0002 / S0003;"
            + " ^SECTOR = index(S000*) - ^INDEX; ^RATING = rating(S0004, *)";

    static final String DERIVED_INTERVAL = "state.derived-interval=1s";

    /** The compared columns of a bar, by their names in the REST API. */
    static final List<String> BAR_COLUMNS =
            List.of("start", "open", "high", "low", "close", "volume", "buyVolume", "sellVolume", "vwap", "trades");

    /** Runs {@code analyse} with the built-in engines, and with a further one if there is one. */
    static ExpectedResult of(Path file, Path folder, Optional<Path> engine) {
        StringWriter out = new StringWriter();
        int code = CommandLines.of(new AnalyseCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(
                        file.toString(),
                        "--out",
                        folder.toString(),
                        "--set",
                        INDICATORS,
                        "--set",
                        DERIVED,
                        "--set",
                        DERIVED_INTERVAL,
                        "--engines",
                        "range,crossover,reversion"
                                + engine.map(own -> "," + own).orElse(""));
        if (code != 0) {
            throw new IllegalStateException("analyse ended with code " + code + ": " + out);
        }
        Map<String, LongList> signals = new TreeMap<>();
        rows(folder.resolve("signals.csv"), row -> {
            String[] columns = row.split(",", 5);
            signals.computeIfAbsent(StoredEngine.stream(columns[1], columns[3]), stream -> new LongList())
                    .addHash(row);
        });
        Map<String, Map<String, List<String>>> bars = new TreeMap<>();
        List<String> header = header(folder.resolve("bars.csv"));
        rows(folder.resolve("bars.csv"), row -> {
            String[] columns = row.split(",", -1);
            List<String> compared = BAR_COLUMNS.stream()
                    .map(name -> columns[header.indexOf(name.toLowerCase(Locale.ROOT))])
                    .toList();
            bars.computeIfAbsent(columns[0], symbol -> new TreeMap<>())
                    .computeIfAbsent(columns[1], period -> new ArrayList<>())
                    .add(String.join(",", compared));
        });
        Map<String, String> states = new TreeMap<>();
        rows(folder.resolve("states.csv"), row -> states.put(row.split(",", 2)[0], row));
        return new ExpectedResult(signals, bars, states);
    }

    /** The number of all signals. */
    long signalCount() {
        return signals.values().stream().mapToLong(LongList::size).sum();
    }

    /** The names of the columns without underscores. */
    private static List<String> header(Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            return List.of(reader.readLine().replace("_", "").split(","));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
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
