package dev.bourse.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the command in {@code right.json} of each folder in {@code backtests}, and compares what that file names. */
final class BacktestCasesIT {
    private static final Path CASES = Path.of("src/test/resources/backtests");

    static List<String> cases() throws IOException {
        try (Stream<Path> all = Files.list(CASES)) {
            return all.filter(Files::isDirectory)
                    .map(folder -> String.valueOf(folder.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void aCaseGivesItsRightResult(String name, @TempDir Path result) throws IOException {
        Path folder = CASES.resolve(name);
        JsonObject right = new JsonObject(Files.readString(folder.resolve("right.json")));
        String command = right.getString("command");
        Assumptions.assumeTrue(
                !command.contains(".py") || Program.run("python3", "-V").code() == 0, "python3 is missing");

        run(command, folder, result);

        for (String key : right.fieldNames()) {
            String what = name + " (" + right.getString("what") + "): " + key;
            switch (key) {
                case "what", "command" -> {}
                case "fills" -> compare(what, fills(result), right.getJsonArray(key));
                case "bars" ->
                    compare(
                            what,
                            rows(result, "bars", "start", "open", "high", "low", "close", "volume"),
                            right.getJsonArray(key));
                default -> compare(what, measure(result, key), right.getValue(key));
            }
        }
    }

    private static void run(String command, Path folder, Path result) {
        List<String> words = List.of(command.split(" "));
        List<String> arguments = new ArrayList<>(List.of("--out", result.toString(), "--format", "csv"));
        for (String word : words.subList(1, words.size())) {
            arguments.add(
                    Files.exists(folder.resolve(word)) ? folder.resolve(word).toString() : word);
        }
        StringWriter text = new StringWriter();
        int code = CommandLines.of(words.getFirst().equals("analyse") ? new AnalyseCommand() : new BacktestCommand())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments.toArray(String[]::new));
        assertThat(code).as("%s", text).isZero();
    }

    /** The first cell of a row is a time, of which the day is compared. */
    private static void compare(String what, List<List<String>> written, JsonArray right) {
        assertThat(written).as(what).hasSize(right.size());
        for (int row = 0; row < right.size(); row++) {
            JsonArray cells = right.getJsonArray(row);
            if (cells.getValue(0) != null) {
                Instant time =
                        Instant.ofEpochMilli(Long.parseLong(written.get(row).getFirst()));
                assertThat(time.toString()).as("%s %s", what, written).startsWith(cells.getString(0));
            }
            for (int cell = 1; cell < cells.size(); cell++) {
                if (cells.getValue(cell) != null) {
                    compare(what + " " + written, written.get(row).get(cell), cells.getValue(cell));
                }
            }
        }
    }

    /** @param right a number, or its two bounds */
    private static void compare(String what, String written, Object right) {
        JsonArray bounds = right instanceof JsonArray both ? both : JsonArray.of(right, right);
        assertThat(new BigDecimal(written))
                .as("%s", what)
                .isBetween(
                        new BigDecimal(bounds.getValue(0).toString()),
                        new BigDecimal(bounds.getValue(1).toString()));
    }

    /** Time, quantity and price. The quantity of a sale is negative. */
    private static List<List<String>> fills(Path result) throws IOException {
        return rows(result, "trades", "time", "side", "quantity", "price").stream()
                .map(row -> List.of(row.get(0), (row.get(1).equals("sell") ? "-" : "") + row.get(2), row.get(3)))
                .toList();
    }

    private static String measure(Path result, String name) throws IOException {
        return rows(result, "measures", "measure", "value").stream()
                .filter(row -> row.getFirst().equals(name))
                .map(List::getLast)
                .findFirst()
                .orElseThrow(() -> new AssertionError("measures.csv has no " + name));
    }

    private static List<List<String>> rows(Path result, String table, String... columns) throws IOException {
        List<String> lines = Files.readAllLines(result.resolve(table + ".csv"));
        List<String> header = List.of(lines.getFirst().split(","));
        return lines.stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .map(cells -> Arrays.stream(columns)
                        .map(column -> cells[header.indexOf(column)])
                        .toList())
                .toList();
    }
}
