package dev.bourse.cli;

import static dev.bourse.cli.SignalProcesses.CALENDAR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.file.SharedData;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An instrument's state depends only on the latest version of each bar and action. Each seed damages one stock of the
 * real week under its own symbol, and corrects it later. The references are the files, and the stock sent once and in
 * order.
 */
@Tag("long")
@Timeout(1_200)
class DamagedWeekIT {
    private static final List<String> STOCKS = List.of("AIG", "BAC", "IBM", "SPY");
    private static final String END = "2013-10-11T14:07";
    private static final String INDICATORS =
            "--state.indicators=sma:200@1d,rsi:14@1d,ema:200@1m,macd@5m,atr:14@1h,mfi:14@15m,bollinger:20:2@1w";
    private static final List<String> SPLIT_DATES = List.of("2013-03-05", "2013-10-04", "2013-10-08", "2013-10-11");
    private static final int STEPS = 6;
    private static final int REQUEST_LINES = 4_000;

    @TempDir
    private Path folder;

    private SignalProcesses service;
    private final Map<String, List<Row>> clean = new TreeMap<>();

    /** @param values open, high, low, close and volume */
    private record Row(String time, List<BigDecimal> values) {
        boolean isDaily() {
            return !time.contains("T");
        }

        Row times(int prices, String volume) {
            return new Row(
                    time,
                    IntStream.range(0, 5)
                            .mapToObj(at -> values.get(at)
                                    .multiply(at < 4 ? BigDecimal.valueOf(prices) : new BigDecimal(volume)))
                            .toList());
        }

        String json(String symbol) {
            return line(
                    "bar",
                    symbol,
                    time,
                    "'period':'" + (isDaily() ? "1d" : "1m")
                            + "','open':%s,'high':%s,'low':%s,'close':%s,'volume':%s".formatted(values.toArray()));
        }

        String csv(String symbol) {
            return time + "," + symbol + ",%s,%s,%s,%s,%s\n".formatted(values.toArray());
        }
    }

    /** What one seed sends. */
    private final class Damage {
        private final String stock;
        private final String symbol;
        private final List<String> first = new ArrayList<>();
        private final List<String> corrections = new ArrayList<>();
        private final List<String> superseded = new ArrayList<>();
        private final List<Row> imported = new ArrayList<>();

        Damage(int seed) {
            SplittableRandom random = new SplittableRandom(seed);
            stock = STOCKS.get(seed % STOCKS.size());
            symbol = stock + "." + seed;
            String date = SPLIT_DATES.get(random.nextInt(SPLIT_DATES.size()));
            int hole = 0;
            for (Row adjusted : clean.getOrDefault(stock, List.of())) {
                Row row = adjusted.time.compareTo(date) < 0 ? adjusted.times(4, "0.25") : adjusted;
                hole = random.nextInt(500) == 0 ? random.nextInt(60) : hole - 1;
                if (hole <= 0 && random.nextInt(100) > 0) {
                    first.addAll(Collections.nCopies(random.nextInt(50) == 0 ? 2 : 1, row.json(symbol)));
                    continue;
                }
                if (hole <= 0) {
                    superseded.add(row.times(1 + random.nextInt(10), "3").json(symbol));
                    first.add(superseded.getLast());
                }
                if (random.nextBoolean()) {
                    imported.add(row);
                } else {
                    corrections.add(row.json(symbol));
                }
            }
            addActions(random, date);
            int window = List.of(1, 1, 20, first.size()).get(random.nextInt(4));
            for (int at = 0; at < first.size(); at += window) {
                Collections.shuffle(first.subList(at, Math.min(first.size(), at + window)), random);
            }
            Collections.shuffle(corrections, random);
        }

        private void addActions(SplittableRandom random, String date) {
            corrections.add(line("split", symbol, date, "'newShares':4,'oldShares':1"));
            Row sample = clean.getOrDefault(stock, List.of()).getLast();
            new TreeMap<>(Map.of(
                            line("split", symbol, date, "'newShares':3,'oldShares':2"), "",
                            line("split", symbol, "2013-10-09", "'newShares':1,'oldShares':10"),
                                    line("delete", symbol, "2013-10-09", "'of':'split'"),
                            line("dividend", symbol, "2013-10-11", "'amount':1"),
                                    line("delete", symbol, "2013-10-11", "'of':'dividend'"),
                            new Row("2013-10-10", sample.values).json(symbol),
                                    line("delete", symbol, "2013-10-10", "'of':'bar','period':'1d'"),
                            new Row("2013-10-11T18:07:00Z", sample.values).json(symbol),
                                    line("delete", symbol, "2013-10-11T18:07:00Z", "'of':'bar','period':'1m'")))
                    .forEach((wrong, repair) -> {
                        if (random.nextBoolean()) {
                            first.add(random.nextInt(first.size()), wrong);
                            superseded.add(wrong);
                            corrections.add(repair);
                        }
                    });
        }
    }

    @BeforeEach
    void readFiles() throws IOException {
        service = new SignalProcesses(folder, List.of(), List.of(INDICATORS));
        String days = Files.readString(SharedData.file("bars/us_days_20120601_20131003.csv"));
        try (InputStream in = new GZIPInputStream(
                Files.newInputStream(SharedData.file("bars/us_minutes_20131004_20131011.csv.gz")))) {
            Stream.of(days, new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .flatMap(file -> file.lines().skip(1))
                    .filter(line -> line.compareTo(END) < 0)
                    .map(line -> line.split(",", -1))
                    .forEach(cells -> clean.computeIfAbsent(cells[1], stock -> new ArrayList<>())
                            .add(new Row(
                                    cells[0],
                                    Stream.of(cells)
                                            .skip(2)
                                            .map(BigDecimal::new)
                                            .toList())));
        }
    }

    @AfterEach
    void stop() {
        service.killAll();
    }

    @Test
    void inOneProcess() throws IOException {
        damageAndCorrect(false, 0, 24);
    }

    @Test
    void acrossTheFatJars() throws IOException {
        damageAndCorrect(true, 100, 4);
    }

    private void damageAndCorrect(boolean jars, int firstSeed, int seeds) throws IOException {
        List<Damage> damages = IntStream.range(firstSeed, firstSeed + seeds)
                .mapToObj(Damage::new)
                .toList();
        restart(jars);
        clean.forEach((stock, rows) -> send(rows.stream().map(row -> row.json(stock))));
        for (int step = 0; step < STEPS; step++) {
            int part = step;
            send(damages.stream()
                    .flatMap(
                            each -> each
                                    .first
                                    .subList(each.first.size() * part / STEPS, each.first.size() * (part + 1) / STEPS)
                                    .stream()));
            if (step == STEPS / 2) {
                restart(jars);
            }
        }
        for (boolean daily : List.of(true, false)) {
            String rows = damages.stream()
                    .flatMap(each -> each.imported.stream()
                            .filter(row -> row.isDaily() == daily)
                            .map(row -> row.csv(each.symbol)))
                    .collect(Collectors.joining());
            Path file = Files.writeString(
                    folder.resolve("corrections.csv"), "timestamp,symbol,open,high,low,close,volume\n" + rows);
            Command.bourse("history", "import", file.toString(), CALENDAR, "--folder=" + service.history());
        }
        send(damages.stream().flatMap(each -> each.corrections.stream()));
        restart(jars);

        JsonObject receipt = service.post(
                damages.stream().flatMap(each -> each.superseded.stream()).collect(Collectors.joining()));
        assertThat(receipt.getLong("accepted"))
                .as("resent versions: %s", receipt)
                .isZero();
        for (Damage damage : damages) {
            await().pollInterval(Polling.SLOW).untilAsserted(() -> assertSameState(damage));
            // A chart has only the latest bars while the history is busy with warm-ups.
            await().pollInterval(Polling.SLOW).untilAsserted(() -> assertSameBars(damage));
        }
    }

    private void assertSameState(Damage damage) {
        JsonObject expected = service.api().get("analysis/states/" + damage.stock);
        JsonObject actual = service.api().get("analysis/states/" + damage.symbol);
        assertThat(expected.getJsonObject("indicators").size()).isEqualTo(11);
        for (String part : List.of("session", "premarket")) {
            assertThat(actual.getJsonObject(part)).as(damage.symbol).isEqualTo(expected.getJsonObject(part));
        }
        expected.getJsonObject("indicators")
                .forEach(value -> assertThat(new BigDecimal(
                                actual.getJsonObject("indicators").getString(value.getKey(), "-1")))
                        .as("%s of %s", value.getKey(), damage.symbol)
                        .isCloseTo(new BigDecimal((String) value.getValue()), within(new BigDecimal("0.000001"))));
    }

    private void assertSameBars(Damage damage) {
        assertThat(candles(damage.symbol, "1m"))
                .as(damage.symbol)
                .isEqualTo(clean.getOrDefault(damage.stock, List.of()).stream()
                        .filter(row -> !row.isDaily())
                        .map(row -> row.values.stream()
                                .map(BigDecimal::stripTrailingZeros)
                                .toList())
                        .toList());
        for (String period : List.of("5m", "1h", "1d", "1w", "1mo")) {
            assertThat(candles(damage.symbol, period))
                    .as("%s of %s", period, damage.symbol)
                    .isNotEmpty()
                    .isEqualTo(candles(damage.stock, period));
        }
    }

    private List<List<BigDecimal>> candles(String symbol, String period) {
        return service
                .api()
                .rows("analysis/candles?limit=5000&symbol=" + symbol + "&period=" + period, "candles")
                .stream()
                .map(bar -> Stream.of("open", "high", "low", "close", "volume")
                        .map(name -> new BigDecimal(bar.getString(name)).stripTrailingZeros())
                        .toList())
                .toList();
    }

    private void restart(boolean jars) throws IOException {
        service.killAll();
        if (jars) {
            service.startJars();
        } else {
            service.startOneProcess();
        }
    }

    private void send(Stream<String> lines) {
        lines.gather(Gatherers.windowFixed(REQUEST_LINES)).forEach(part -> service.post(String.join("", part)));
    }

    private static String line(String kind, String symbol, String time, String fields) {
        return "{'kind':'" + kind + "','symbol':'" + symbol + "','timestamp':'" + time + "'," + fields + "}\n";
    }
}
