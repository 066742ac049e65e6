package dev.bourse.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacktestCommandIT {
    private static final String SCRIPTS = "src/test/resources/backtest/";
    private static final String TERMS =
            "--latency 250ms --fee-bps 2.5 --fee-per-unit 0.003 --slippage-bps 1.5 --interval 1d";

    @TempDir
    static Path folder;

    private static Path ticks;
    private static Path result;

    /** Bursts of trades in two instruments, over some weeks. */
    @BeforeAll
    static void runOnce() throws IOException {
        Assumptions.assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
        Random random = new Random(7);
        long[] cents = {10_000, 25_000};
        long time = 1_767_225_600_000L;
        List<String> rows = new ArrayList<>(List.of("time,symbol,price,size"));
        for (int row = 0; row < 6_000; row++) {
            int symbol = random.nextInt(2);
            time += row % 100 == 0 ? 30_000_000 : 50 * random.nextInt(3);
            cents[symbol] += random.nextInt(-20, 21);
            rows.add(time + ",S" + symbol + "," + BigDecimal.valueOf(cents[symbol], 2) + "," + random.nextInt(1, 400));
        }
        ticks = Files.write(folder.resolve("ticks.csv"), rows);
        result = run(new BacktestCommand(), ticks, "--engine range " + TERMS);
    }

    @Test
    void tradesEquityAndMeasuresEqualAnIndependentComputationToTheCent() throws IOException {
        Program.runOrThrow("python3", SCRIPTS + "expected.py", ticks.toString(), folder.toString());

        assertThat(columns(result, "trades", 0, 1, 4, 5, 6, 8))
                .hasSizeGreaterThan(500)
                .isEqualTo(expected("trades"));
        assertThat(columns(result, "equity", 0, 1)).isEqualTo(expected("equity"));
        assertThat(columns(result, "measures", 0, 1)).containsAll(expected("measures"));
    }

    @Test
    void everyRunWritesTheSameBytes() throws IOException {
        Path again = run(new BacktestCommand(), ticks, "--engine range " + TERMS);

        try (Stream<Path> files = Files.list(result)) {
            assertThat(files)
                    .hasSize(14)
                    .allSatisfy(file ->
                            assertThat(again.resolve(file.getFileName())).hasSameBinaryContentAs(file));
        }
    }

    @Test
    void thePageHasTheChartsAndParquetHasTheTrades() throws Exception {
        assertThat(result.resolve("report.html"))
                .content()
                .contains("S0", "S1")
                .contains("<svg class='equity'", "<svg class='drawdown'", "<svg class='price'")
                .containsPattern("class='line' [^>]{200}");
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement query = duck.createStatement();
                ResultSet count =
                        query.executeQuery("SELECT count(*) FROM '" + result.resolve("trades.parquet") + "'")) {
            assertThat(count.next()).isTrue();
            assertThat(columns(result, "trades", 0)).hasSize(count.getInt(1));
        }
    }

    @Test
    void anEngineReadsAnIndicatorThatOnlyItNames() throws IOException {
        Path file = Files.writeString(folder.resolve("A.csv"), """
            time,price,size
            2026-03-02T10:00:00Z,10,1
            2026-03-02T10:01:00Z,20,1
            2026-03-02T10:02:00Z,12,1
            2026-03-02T10:02:30Z,12,1
            """);
        Path engine = program("""
            INPUTS = ["sma_2_1m"]
            def classify(state):
                return "UP" if state.last > state.sma_2_1m else "DOWN", state.sma_2_1m
            """);

        Path out = run(new AnalyseCommand(), file, "--bars 1h --engines " + engine);

        assertThat(columns(out, "signals", 5, 6, 7)).containsExactly("UP,15.0000,20", "DOWN,15.0000,12");
    }

    @Test
    void anEngineReadsALookbackAndTheLastBarsButNeverOneThatStillForms() throws IOException {
        Path file = Files.writeString(folder.resolve("A.csv"), """
            time,price,size
            2026-03-02T10:00:00Z,10.1,1
            2026-03-02T10:00:10Z,11,2
            2026-03-02T10:00:20Z,9,3
            2026-03-02T10:00:30Z,9.5,4
            2026-03-02T10:01:00Z,20,1
            2026-03-02T10:02:00Z,12,1
            2026-03-02T10:02:30Z,13,1
            """);
        Path engine = program("""
            INPUTS = ["bars_2_1m", "maximum_3"]
            def classify(state):
                bars = state.bars_2_1m
                if bars.close[-1] == 13:  # the end of the file has closed the last minute
                    return "UP", 0
                assert {name: list(bars[name]) for name in bars.keys()} == {
                    "time": [1772445600000, 1772445660000], "open": [10.1, 20], "high": [11, 20], "low": [9, 20],
                    "close": [9.5, 20], "volume": [10, 1]}
                bars.close[0] = 0
                return "UP" if state.last == 20 else "DOWN", state.maximum_3 * 0.5
            """);

        Path out = run(new AnalyseCommand(), file, "--engines " + engine);

        assertThat(columns(out, "signals", 5, 6)).containsExactly("UP,5.5000", "DOWN,10.0000", "UP,0.0000");
    }

    @Test
    void anEngineInPythonTradesTheSameAndLaterTicksChangeNoEarlierTrade() throws IOException {
        Path start = Files.write(
                folder.resolve("start.csv"), Files.readAllLines(ticks).subList(0, 4_500));

        Path shorter = run(new BacktestCommand(), start, "--format csv --engine " + SCRIPTS + "breakout.py " + TERMS);

        String trades = Files.readString(shorter.resolve("trades.csv"));
        assertThat(trades.lines()).hasSizeGreaterThan(300);
        assertThat(result.resolve("trades.csv")).content().startsWith(trades);
    }

    @Test
    void aSignalOfABarTradesAtTheOpenOfTheNextOne() throws IOException {
        Path bars = Files.writeString(folder.resolve("ACME.csv"), """
            date,open,high,low,close,volume
            2026-03-02,10,13,9,12,500
            2026-03-03,14,16,11,15,500
            """);
        Path engine = program("def classify(state): return 'UP'");

        Path out = run(new BacktestCommand(), bars, "--format csv --latency 0ms --quantity 5 --engine " + engine);

        assertThat(columns(out, "trades", 3, 4, 5)).containsExactly("buy,5,14");
    }

    @Test
    void anEngineSeesOtherInstrumentsAsTheyWereAtEachTick() throws IOException {
        Path file = Files.writeString(folder.resolve("pair.csv"), """
            time,symbol,price,size
            2026-03-02T10:00:00Z,A,11,1
            2026-03-02T10:00:01Z,B,10,1
            2026-03-02T10:00:02Z,A,12,1
            2026-03-02T10:00:03Z,B,20,1
            2026-03-02T10:05:00Z,A,13,1
            """);
        Path engine = program("""
            INPUTS = ["B.last"]
            OPTIONAL_INPUTS = ["^INDEX.last"]
            def classify(state):
                if state.symbol == "A":
                    return "UP" if state.last > state["B.last"] else "DOWN", int(state["^INDEX.last"] or 0)
            """);

        Path out = run(new AnalyseCommand(), file, "--engines range," + engine);

        assertThat(columns(out, "signals", 5, 6, 7)).containsExactly("UP,0.0000,12", "DOWN,1545.0000,13");
    }

    @ParameterizedTest
    @CsvSource({
        "--out @/out --quantity 1e30, numeric overflow",
        "--out @/out --quantity 0.5, without an order: 2",
        "--out @/out --strategy @, a Python file",
        "--out @/out --fee-bps 0.001, fee-bps must be a multiple of 0.01",
        "--out @/ticks.csv, must be a directory"
    })
    void anOptionThatCannotWorkIsExplained(String options, String explanation) throws IOException {
        StringWriter text = new StringWriter();

        execute(
                new BacktestCommand(),
                ticks + " --engine range --format csv " + options.replace("@", folder.toString()),
                text);

        assertThat(text.toString()).contains(explanation).doesNotContain("Exception");
    }

    @Test
    void aCancelThatLeavesEstimatedPricesIsReported() throws IOException {
        String rows = "time,price,size,kind\n@,10,1,\n@,99,1,\n" + "@,10,1,\n".repeat(400) + "@,99,1,cancel\n";
        Path file = Files.writeString(folder.resolve("burst.csv"), rows.replace("@", "1741100400"));
        StringWriter text = new StringWriter();

        execute(new AnalyseCommand(), file + " --out " + folder.resolve("burst"), text);

        assertThat(text.toString()).contains("0 rejected", "estimated prices in a bar: 1");
    }

    @Test
    void aDivisionByZeroForOneOf800SymbolsLosesOnlyThatResultAndIsReported() throws IOException {
        String rows = IntStream.range(0, 800)
                .mapToObj(number -> "1741100400,S" + number + "," + (number + 1) + ",1\n")
                .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve("wide.csv"), "time,symbol,price,size\n" + rows);
        Path engine = program("def classify(state): return 'UP', 1 / int(state.last - 8)");
        Path out = folder.resolve("wide");
        StringWriter analysis = new StringWriter();
        StringWriter backtest = new StringWriter();

        int code = execute(new AnalyseCommand(), file + " --out " + out + " --engines " + engine, analysis);
        execute(new BacktestCommand(), file + " --format csv --out " + out + "-test --engine " + engine, backtest);

        assertThat(code).isEqualTo(3);
        assertThat(columns(out, "signals", 1)).hasSize(799).doesNotContain("S7");
        assertThat(List.of(analysis, backtest))
                .allSatisfy(text ->
                        assertThat(text.toString()).contains("failed on 1 state of S7", "line 2: ZeroDivisionError"));
    }

    @Test
    void aHangingEngineIsSuspendedAndTheOthersFinish() throws IOException {
        Path engine = program("import signal\ndef classify(state): signal.pause()");
        Path out = folder.resolve("hanging");
        StringWriter text = new StringWriter();

        execute(
                new AnalyseCommand(),
                ticks + " --set classification.python-timeout=20ms --out " + out + " --engines range," + engine,
                text);

        assertThat(text.toString()).contains("it hung on ", "while suspended");
        assertThat(out.resolve("signals.csv"))
                .hasSameTextualContentAs(
                        run(new AnalyseCommand(), ticks, "--engines range").resolve("signals.csv"));
    }

    @Test
    void anEngineThatNeverGotItsInputsIsReported() throws IOException {
        Path file = Files.writeString(folder.resolve("short.csv"), "time,price,size\n1741100400,10,1\n");
        Path engine = program("INPUTS = ['sma_20_1d']\nOPTIONAL_INPUTS = ['rsi_14_1d']\ndef classify(state): pass");
        StringWriter text = new StringWriter();

        execute(new AnalyseCommand(), file + " --out " + folder.resolve("short") + " --engines range," + engine, text);

        assertThat(text.toString())
                .contains("never got sma_20_1d (needs 20 completed 1d bars) for 1 of 1 instrument")
                .contains("engine range never got maximum_20")
                .doesNotContain("rsi");
    }

    private static Path program(String source) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "engine", ".py"), "CLASSES = ['UP', 'DOWN']\n" + source);
    }

    private static Path run(Object command, Path file, String options) throws IOException {
        Path out = Files.createTempDirectory(folder, "out");
        StringWriter text = new StringWriter();
        int code = execute(command, file + " --out " + out + " " + options, text);
        assertThat(code).as("%s", text).isZero();
        return out;
    }

    private static int execute(Object command, String arguments, StringWriter text) {
        return CommandLines.of(command)
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments.split(" "));
    }

    private static List<String> expected(String table) throws IOException {
        return Files.readAllLines(folder.resolve(table + ".expected"));
    }

    private static List<String> columns(Path out, String table, int... indexes) throws IOException {
        return Files.readAllLines(out.resolve(table + ".csv")).stream()
                .skip(1)
                .map(row -> row.split(",", -1))
                .map(cells ->
                        Arrays.stream(indexes).mapToObj(index -> cells[index]).collect(Collectors.joining(",")))
                .toList();
    }
}
