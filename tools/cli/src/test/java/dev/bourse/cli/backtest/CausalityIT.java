package dev.bourse.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.cli.analyse.UsTrades;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A decision depends on what was known at its time, and on nothing else. The markets are random, and the engine reads
 * indicators of two sizes, its last bars, another instrument and the index.
 */
final class CausalityIT {
    private static final long START = Instant.parse("2025-03-03T00:00:00Z").toEpochMilli();
    private static final int STEPS = 60;
    private static final String ENGINE = """
        INPUTS = ["session_high", "sma_2_SHORT", "bars_2_SHORT", "MMM.last", "MMM.sma_2_SHORT"]
        OPTIONAL_INPUTS = ["ema_1_LONG", "^INDEX.last"]
        CLASSES = ["UP", "DOWN"]
        def classify(state):
            seen = [state.last, state.session_high, state.sma_2_SHORT, state.bars_2_SHORT.low[-1], state["MMM.last"],
                    state["MMM.sma_2_SHORT"], state.ema_1_LONG or 0, state["^INDEX.last"] or 0]
            mixed = int(sum(float(value) for value in seen) * 100)
            return CLASSES[mixed % 2], mixed
        """;

    @TempDir
    static Path folder;

    /** What the rows of a market are, and the two sizes of bars that the engine reads. */
    enum Market {
        DAYS(Duration.ofDays(1), "1d", "1w"),
        MINUTES(Duration.ofMinutes(1), "1m", "5m"),
        TRADES(Duration.ofSeconds(20), "1m", "5m");

        private final long step;
        private final String engine;

        Market(Duration step, String shorter, String longer) {
            this.step = step.toMillis();
            this.engine = ENGINE.replace("SHORT", shorter).replace("LONG", longer);
        }

        String header() {
            return this == TRADES ? "time,symbol,price,size" : "time,symbol,open,high,low,close,volume";
        }

        /** Some rows are missing. No two trades have the same time, since their order would then be information. */
        List<String> rows(Random random, int from, int to) {
            List<String> rows = new ArrayList<>();
            for (long time = START + from * step; time < START + to * step; time += step) {
                int offset = 0;
                for (String symbol : List.of("ZZZ", "AAA", "MMM")) {
                    int open = random.nextInt(9_000, 11_000);
                    int close = random.nextInt(9_000, 11_000);
                    String bar = String.join(
                            ",",
                            cents(open),
                            cents(Math.max(open, close) + random.nextInt(99)),
                            cents(Math.min(open, close) - random.nextInt(99)),
                            cents(close));
                    long shown = this == TRADES ? time + 3L * random.nextInt(6_000) + offset++ : time;
                    if (random.nextInt(6) > 0) {
                        rows.add(Instant.ofEpochMilli(shown) + "," + symbol + "," + (this == TRADES ? cents(open) : bar)
                                + "," + random.nextInt(1_000, 9_000));
                    }
                }
            }
            return rows;
        }
    }

    @BeforeAll
    static void needsPython() throws IOException {
        Assumptions.assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
    }

    @ParameterizedTest
    @CsvSource({"DAYS,1", "DAYS,2", "MINUTES,3", "TRADES,4"})
    void noChangeOfLaterDataAltersAnEarlierSignalOrTrade(Market market, long seed) throws IOException {
        Random random = new Random(seed);
        int cut = random.nextInt(STEPS / 2, STEPS - 5);
        List<String> past = market.rows(random, 0, cut);
        List<String> one = Stream.concat(past.stream(), market.rows(random, cut, STEPS).stream())
                .toList();
        List<String> other = Stream.concat(past.stream(), market.rows(random, cut + 1, cut + 4).stream())
                .toList();
        long time = START + cut * market.step;

        assertThat(before(time, table(new AnalyseCommand(), market, one, "signals")))
                .hasSizeGreaterThan(20)
                .isEqualTo(before(time, table(new AnalyseCommand(), market, other, "signals")));
        assertThat(before(time, table(new BacktestCommand(), market, one, "trades")))
                .hasSizeGreaterThan(10)
                .isEqualTo(before(time, table(new BacktestCommand(), market, other, "trades")));
    }

    @ParameterizedTest
    @CsvSource({"DAYS,5", "MINUTES,6", "TRADES,7"})
    void theOrderOfTheRowsChangesNoByteOfTheResults(Market market, long seed) throws IOException {
        Random random = new Random(seed);
        List<String> rows = market.rows(random, 0, STEPS);
        List<String> shuffled = new ArrayList<>(rows);
        Collections.shuffle(shuffled, random);

        Path analysed = run(new AnalyseCommand(), market, rows);
        Path analysedAgain = run(new AnalyseCommand(), market, shuffled);
        Path traded = run(new BacktestCommand(), market, rows);
        Path tradedAgain = run(new BacktestCommand(), market, shuffled);

        for (String table : List.of("bars.csv", "states.csv", "signals.csv")) {
            assertThat(analysedAgain.resolve(table)).hasSameTextualContentAs(analysed.resolve(table));
        }
        for (String table : List.of("trades.csv", "equity.csv", "measures.csv", "instruments.csv")) {
            assertThat(tradedAgain.resolve(table)).hasSameTextualContentAs(traded.resolve(table));
        }
    }

    @Test
    void aDailyBarChangesNoTradeOnItsMinutes() throws IOException {
        List<String> minutes = Market.MINUTES.rows(new Random(9), 0, STEPS);
        List<String> mixed = new ArrayList<>(minutes);
        mixed.add("2025-03-03,AAA,50,200,40,60,900000");

        assertThat(table(new BacktestCommand(), Market.MINUTES, mixed, "trades"))
                .hasSizeGreaterThan(10)
                .isEqualTo(table(new BacktestCommand(), Market.MINUTES, minutes, "trades"));
    }

    @Test
    void aMovingAverageTradesAtTheOpenAfterEachCrossing() throws IOException {
        Random random = new Random(8);
        List<String> rows = new ArrayList<>(List.of("symbol,date,open,close"));
        for (int day = 0; day < 250; day++) {
            int open = 1_500 + 5 * Math.abs(day % 80 - 40) + random.nextInt(20);
            rows.add("ACME," + LocalDate.of(2024, 1, 1).plusDays(day) + "," + cents(open) + ","
                    + cents(open + random.nextInt(-20, 21)));
        }

        assertTradesAtTheOpenAfterEachCrossing(rows);
    }

    @Test
    @Tag("long")
    void aMovingAverageOfRealDaysTradesAtTheOpenAfterEachCrossing() throws IOException {
        assertTradesAtTheOpenAfterEachCrossing(
                Files.readAllLines(UsTrades.shared("daily/us_56_daily_2003_2008.csv")).stream()
                        .filter(row -> row.startsWith("F,") || row.startsWith("symbol,"))
                        .toList());
    }

    private static void assertTradesAtTheOpenAfterEachCrossing(List<String> rows) throws IOException {
        String engine = """
            INPUTS = ["sma_20_1d", "sma_50_1d"]
            CLASSES = ["UP", "DOWN"]
            def classify(state):
                return "UP" if state.sma_20_1d > state.sma_50_1d else "DOWN"
            """;

        Path result = run(new BacktestCommand(), engine, rows, "--quantity", "1000", "--fee-bps", "0");

        List<String[]> days =
                rows.stream().skip(1).map(row -> row.split(",", -1)).toList();
        BigDecimal equity = BigDecimal.valueOf(100_000);
        long position = 0;
        for (int day = 50; day < days.size(); day++) {
            long target = sum(days, day, 20) * 50 > sum(days, day, 50) * 20 ? 1_000 : -1_000;
            equity = equity.subtract(new BigDecimal(days.get(day)[2]).multiply(BigDecimal.valueOf(target - position)));
            position = target;
        }
        equity = equity.add(new BigDecimal(days.getLast()[3]).multiply(BigDecimal.valueOf(position)));
        assertThat(result.resolve("measures.csv")).content().contains("final_equity," + equity.setScale(2));
    }

    /** The closes of some days before a day, in hundredths of a cent. */
    private static long sum(List<String[]> days, int day, int count) {
        return days.subList(day - count, day).stream()
                .mapToLong(row -> new BigDecimal(row[3]).movePointRight(4).longValueExact())
                .sum();
    }

    private static String cents(int cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }

    private static List<String> before(long time, List<String> table) {
        int column = List.of(table.getFirst().split(",")).indexOf("time");
        return table.stream()
                .skip(1)
                .filter(row -> Long.parseLong(row.split(",", -1)[column]) < time)
                .toList();
    }

    private static List<String> table(Object command, Market market, List<String> rows, String table)
            throws IOException {
        return Files.readAllLines(run(command, market, rows).resolve(table + ".csv"));
    }

    private static Path run(Object command, Market market, List<String> rows) throws IOException {
        return run(
                command,
                market.engine,
                Stream.concat(Stream.of(market.header()), rows.stream()).toList());
    }

    private static Path run(Object command, String engine, List<String> lines, String... options) throws IOException {
        Path own = Files.createTempDirectory(folder, "run");
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add(Files.write(own.resolve("market.csv"), lines).toString());
        arguments.add(command instanceof AnalyseCommand ? "--engines" : "--engine");
        arguments.add(Files.writeString(own.resolve("e.py"), engine).toString());
        arguments.addAll(
                List.of("--format", "csv", "--out", own.resolve("result").toString()));
        StringWriter text = new StringWriter();
        int code = CommandLines.of(command)
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments.toArray(String[]::new));
        assertThat(code).as("%s", text).isZero();
        return own.resolve("result");
    }
}
