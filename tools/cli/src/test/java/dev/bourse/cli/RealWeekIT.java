package dev.bourse.cli;

import static dev.bourse.cli.SignalProcesses.CALENDAR;
import static dev.bourse.cli.SignalProcesses.PARTITIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.file.SharedData;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports real daily bars, sends the following week's minute bars over HTTP, and kills all processes midweek. */
@Tag("long")
class RealWeekIT {
    /** They come from the import, so unlike in the files, they take no sequence numbers. */
    private static final int DAILY_BARS = 337;

    /** Only the live system computes the index unasked. */
    private static final String STOCKS = " WHERE symbol <> '^INDEX'";

    private static final String KILL = "2013-10-08T12:00";
    private static final String CHECK = "2013-10-11T09:35";
    private static final long CHECK_MILLIS =
            Instant.parse("2013-10-11T13:35:00Z").toEpochMilli() - 1;

    /** Previous close, open, last, session volume and relative volume, computed independently from the files. */
    private static final Map<String, String> SESSIONS = Map.of(
            "AIG", "49.58 49.69 49.64 251982 121.1",
            "BAC", "14.23 14.25 14.17 3940805 124.7",
            "IBM", "184.77 185.28 184.89 230102 149.7",
            "SPY", "169.24 168.9 168.88 2775883 88.8");

    private static final List<String> AVERAGES = List.of("AIG,42.8834", "BAC,12.9868", "IBM,198.0664", "SPY,160.145");

    /** The strength of each signal is the 200-day average. */
    private static final String ENGINE = """
            INPUTS = ["sma_200_1d", "previous_close"]
            CLASSES = ["UP", "MIXED", "DOWN"]

            def classify(state):
                below = (state.last < state.sma_200_1d) + (state.last < state.previous_close)
                return CLASSES[below], round(state.sma_200_1d, 4)
            """;

    @TempDir
    private Path folder;

    private SignalProcesses service;
    private final NavigableMap<String, String> minutes = new TreeMap<>();
    private final List<String> signalIds = new ArrayList<>();
    private String cursor = "oldest";
    private EmbeddedRedis redis;
    private Path days;
    private Path week;
    private Path engine;

    @FunctionalInterface
    private interface Deployment {
        void start() throws IOException;
    }

    @BeforeEach
    void prepare() throws IOException {
        redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        service = new SignalProcesses(
                folder, List.of(), List.of("--classification.python-engines=true", "--redis.url=" + redis.url()));
        Assumptions.assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
        days = SharedData.file("bars/us_days_20120601_20131003.csv");
        week = SharedData.file("bars/us_minutes_20131004_20131011.csv.gz");
        engine = Files.writeString(folder.resolve("trend.py"), ENGINE);
        Command.bourse("engine", "put", "trend", engine.toString(), "--redis.url=" + redis.url());
        try (InputStream in = new GZIPInputStream(Files.newInputStream(week))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.split(",", -1))
                    .forEach(row -> minutes.merge(
                            row[0],
                            """
                            {'kind':'bar','period':'1m','timestamp':'%s','symbol':'%s',\
                            'open':%s,'high':%s,'low':%s,'close':%s,'volume':%s}
                            """.formatted(row[0], row[1], row[2], row[3], row[4], row[5], row[6]),
                            String::concat));
        }
    }

    @AfterEach
    void stop() {
        service.killAll();
        redis.close();
    }

    @Test
    void oneProcessGivesTheSignalsOfAnalyse() throws IOException {
        Command.bourse("history", "import", days.toString(), "--folder=" + service.history());
        service.startOneProcess();
        sendWeekAndCompare(service::startOneProcess);
    }

    @Test
    void theFatJarsGiveTheSignalsOfAnalyse() throws IOException {
        service.startJars();
        Command.bourse("history", "import", days.toString(), CALENDAR, "--folder=" + service.history());
        sendWeekAndCompare(service::startJars);
    }

    @Test
    void anImportInTheMiddleOfTheWeekGivesTheSameValues() throws IOException {
        service.startOneProcess();
        awaitEngine();
        send("", KILL);
        Command.bourse("history", "import", days.toString(), "--folder=" + service.history());
        awaitMatches(service.api(), "sma_200_1d > 0", SESSIONS.size());
        service.killAll();
        service.startOneProcess();
        sendRestAndCheckValues();
    }

    /** Nothing computes the scan's indicators before Thursday. */
    @Test
    void aScanThatIsDeployedLateGivesTheSignalsOfOneThatRanAllAlong() throws IOException {
        String scan = "rsi_14_1m < 60 AND last > ema_200_1m or ema_9_15m crosses above sma_120_15m";
        Command.bourse("history", "import", days.toString(), "--folder=" + service.history());
        service.startOneProcess();
        awaitEngine();
        send("", "2013-10-10T10:00");
        MarketApi api = service.api();
        awaitMatches(api, "time = " + (Instant.parse("2013-10-10T14:00:00Z").toEpochMilli() - 1), 4);

        api.operator(folder.resolve(".bourse/gateway"))
                .post("engines", JsonObject.of("id", "scan", "scan", scan).encode());
        await().pollInterval(Polling.SLOW)
                .until(() -> service.process("classification").metric("bourse_classification_registry_changes_total")
                        >= 2 * PARTITIONS);
        send("2013-10-10T10:00", CHECK);

        awaitMatches(api, "abs(sma_200_1d - 42.8834) < 0.0001 or abs(sma_200_1d - 160.145) < 0.0001", 2);
        awaitMatches(api, "sma_300_1d > 0 and sma_1000_1m > 0", 4);
        awaitMatches(api, "class(trend) = MIXED and last < sma_200_1d", 1);
        // The first bar after the deployment gives each instrument its first classification.
        long from = Instant.parse("2013-10-10T14:01:00Z").toEpochMilli() - 1;
        List<String> expected = analysedSignals(scan).stream()
                .filter(row -> Long.parseLong(row.substring(0, row.indexOf(','))) > from)
                .toList();
        send(CHECK, "2014");
        String recorded = "SELECT epoch_ms(time), symbol, sequence, engine, class, strength FROM signals"
                + " WHERE engine = 'scan' AND epoch_ms(time) > "
                + from;
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(service.query(recorded))
                        .hasSizeGreaterThan(100)
                        .containsExactlyInAnyOrderElementsOf(expected));
    }

    private static void awaitMatches(MarketApi api, String scan, int count) {
        String body = "{'conditions':[{'type':'scan','scan':'" + scan + "'}]}";
        await().pollInterval(Polling.SLOW).untilAsserted(() -> {
            JsonObject result =
                    api.post("analysis/checks", body).getJsonArray("results").getJsonObject(0);
            assertThat(result.getJsonArray("symbols")).as(result.encode()).hasSize(count);
        });
    }

    private void sendWeekAndCompare(Deployment deployment) throws IOException {
        awaitEngine();
        send("", KILL);
        readSignals();
        service.killAll();
        deployment.start();
        sendRestAndCheckValues();

        List<String> expected = analysedSignals("range,crossover,reversion," + engine);
        String recorded = "SELECT epoch_ms(time), symbol, sequence, engine, class, strength FROM signals" + STOCKS;
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(service.query(recorded)).containsExactlyInAnyOrderElementsOf(expected));
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(service.query("SELECT count(*) FROM bars" + STOCKS))
                        .containsExactly(String.valueOf(13_429 + 1_348)));
        await().pollInterval(Polling.SLOW).untilAsserted(() -> {
            readSignals();
            assertThat(signalIds)
                    .doesNotHaveDuplicates()
                    .containsExactlyInAnyOrderElementsOf(service.query("SELECT id FROM signals"));
        });
    }

    private void readSignals() {
        JsonObject page = service.api().get("analysis/signals?limit=1000&after=" + cursor);
        page.getJsonArray("signals").forEach(signal -> signalIds.add(((JsonObject) signal).getString("id")));
        cursor = page.getString("cursor");
        if (!page.getJsonArray("signals").isEmpty()) {
            readSignals();
        }
    }

    private void sendRestAndCheckValues() {
        // The vendor resends the minutes before the crash.
        send("2013-10-08T11:55", CHECK);
        MarketApi api = service.api();
        SESSIONS.forEach((symbol, values) -> {
            JsonObject state = await().pollInterval(Polling.SLOW)
                    .until(
                            () -> api.get("analysis/states/" + symbol),
                            found -> found.getLong("time", 0L) == CHECK_MILLIS * 1_000);
            assertThat(values(state.getJsonObject("session"))).as(symbol).isEqualTo(values);
        });
        send(CHECK, "2014");
        String averages = "SELECT DISTINCT symbol, strength FROM signals WHERE engine = 'trend'"
                + " AND time BETWEEN '2013-10-11 08:00' AND '2013-10-11 19:59' ORDER BY symbol";
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(service.query(averages)).isEqualTo(AVERAGES));
    }

    private static String values(JsonObject session) {
        return Stream.of("previousClose", "open", "last", "volume")
                        .map(name -> plain(session.getString(name)))
                        .collect(Collectors.joining(" "))
                + " " + new BigDecimal(session.getString("relativeVolume")).setScale(1, RoundingMode.HALF_EVEN);
    }

    /** The signals from the first minute bar on. Seeds cause none. */
    private List<String> analysedSignals(String engines) throws IOException {
        Path result = folder.resolve("result");
        Command.bourse(
                "analyse",
                days.toString(),
                week.toString(),
                CALENDAR,
                "--engines=" + engines,
                // Averages are rounded relative to the decimals of prices, and a feed registers symbols with eight.
                "--price-decimals=8",
                "--out=" + result);
        long start = Instant.parse(minutes.firstKey()).toEpochMilli();
        return Files.readAllLines(result.resolve("signals.csv")).stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .filter(row -> Long.parseLong(row[0]) >= start)
                .map(row -> String.join(
                        ",",
                        row[0],
                        row[1],
                        String.valueOf(Long.parseLong(row[2]) - DAILY_BARS),
                        row[3],
                        row[5],
                        plain(row[6])))
                .toList();
    }

    /** Sends an hour of bars per request. */
    private void send(String from, String until) {
        Map<String, String> hours = new TreeMap<>();
        minutes.subMap(from, until)
                .forEach((time, bars) -> hours.merge(time.substring(0, time.indexOf(':')), bars, String::concat));
        hours.values().forEach(service::post);
    }

    private void awaitEngine() {
        await().pollInterval(Polling.SLOW)
                .until(() -> service.process("classification").metric("bourse_classification_registry_changes_total")
                        >= PARTITIONS);
    }

    private static String plain(String number) {
        return new BigDecimal(number).stripTrailingZeros().toPlainString();
    }
}
