package dev.bourse.sandbox.binance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.DataGroup;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.binance.BinanceCaller.Messages;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What readers of the public data see of the crowd. */
class BinanceMarketIT {
    private static final String SNAPSHOT = "depth?symbol=BTCUSDT&limit=5000";

    private static Sandbox sandbox;

    private final BinanceCaller client = BinanceCaller.of(sandbox, 0);

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(SandboxScenario.parse("fast", "rateLimits: false"))
                        .withPaused(true)
                        .withSeed(1))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @Test
    void aBookFromAnySnapshotAndTheDifferencesEqualsTheCores() {
        Messages stream = client.connect("/ws/btcusdt@depth@100ms");
        List<JsonObject> snapshots = new ArrayList<>();
        for (int round = 0; round < 30; round++) {
            Future<Void> moving = round % 10 == 5
                    ? sandbox.market().jump("BTCUSDT", BigDecimal.ONE)
                    : sandbox.market().step(Duration.ofSeconds(2));
            snapshots.add(client.get(SNAPSHOT).json());
            moving.await();
        }
        long last = client.get(SNAPSHOT).json().getLong("lastUpdateId");
        List<JsonObject> events = stream.until(event -> event.getLong("u") == last);

        for (JsonObject snapshot : snapshots) {
            assertThat(follow(snapshot, events, "bids")).isNotEmpty().isEqualTo(ofCore(Side.BUY));
            assertThat(follow(snapshot, events, "asks")).isNotEmpty().isEqualTo(ofCore(Side.SELL));
        }
    }

    @Test
    void messagesHaveTheShapesOfThoseOfBinance() throws IOException {
        Messages stream = client.connect("/stream?streams=btcusdt@trade/btcusdt@bookTicker/btcusdt@depth@100ms");
        Set<String> ours = new HashSet<>(Set.of(shape(client.get(SNAPSHOT).text())));

        sandbox.market().step(Duration.ofSeconds(30)).await();
        stream.until(message -> ours.add(shape(message.encode())) && ours.size() == 4);

        assertThat(ours).isEqualTo(shapesOfTheInventedRecording());
    }

    @Test
    @Tag("long")
    void theInventedRecordingHasTheShapesOfARealOne() throws IOException {
        Path data = Application.root().resolveSibling("shared/data");
        Path file = Path.of(
                System.getenv().getOrDefault("BOURSE_DATA", data.toString()), "crypto/btcusdt_spot_20240808.gz");
        Assumptions.assumeTrue(Files.exists(file), "needs " + file + ", set BOURSE_DATA to the folder of the data");

        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            assertThat(shapesOfTheInventedRecording())
                    .isEqualTo(shapes(lines.lines().limit(500)));
        }
    }

    @Test
    void boursesOwnFeedGetsEachTradeOnceAndTheCoresBookThroughAGapAndALostConnection() {
        Settings settings = Settings.of(Map.of(
                "data.feed",
                "binance:BTCUSDT",
                "data.binance.rest",
                sandbox.url(),
                "data.binance.socket",
                sandbox.url().replace("http", "ws"),
                "data.binance.pace",
                "1ms"));
        try (TestNode data = TestNode.cluster().with("cluster.partitions", "1").start("data")) {
            Node node = data.node();
            new DataGroup().deploy(node, settings).await();
            await().until(() -> followedBids(node), equalTo(ofCore(Side.BUY)));
            long first = client.get("trades?symbol=BTCUSDT&limit=1")
                            .list()
                            .getFirst()
                            .getLong("id")
                    + 1;

            for (List<String> faults : List.of(List.<String>of(), List.of("stream-gap"), List.of("stream-close"))) {
                sandbox.front()
                        .inject(
                                "alice",
                                FaultScript.read(faults.stream()
                                        .map(kind -> Map.of("fault", kind, "on", "update"))
                                        .toList()))
                        .await();
                // A gap only shows in the next message.
                await().untilAsserted(() -> {
                    buy();
                    assertThat(sandbox.front().transcript("alice").await().fired())
                            .hasSameSizeAs(faults);
                });
                sandbox.market().step(Duration.ofSeconds(20)).await();
                buy();

                List<Long> traded =
                        client.get("historicalTrades?symbol=BTCUSDT&limit=1000&fromId=" + first).list().stream()
                                .map(trade -> lots(trade.getString("qty")))
                                .toList();
                await().until(() -> loggedTrades(node), equalTo(traded));
                await().until(() -> followedBids(node), equalTo(ofCore(Side.BUY)));
            }
        }
    }

    private void buy() {
        client.signed("POST", "order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=0.001")
                .json();
    }

    /** The procedure of Binance's documentation. */
    private static Map<Long, Long> follow(JsonObject snapshot, List<JsonObject> events, String side) {
        Map<Long, Long> book = new TreeMap<>();
        apply(book, snapshot.getJsonArray(side));
        long id = snapshot.getLong("lastUpdateId");
        for (JsonObject event : events) {
            if (event.getLong("u") > id) {
                assertThat(event.getLong("U")).isLessThanOrEqualTo(id + 1);
                apply(book, event.getJsonArray(side.substring(0, 1)));
                id = event.getLong("u");
            }
        }
        return book;
    }

    private static void apply(Map<Long, Long> book, JsonArray levels) {
        levels.stream()
                .map(JsonArray.class::cast)
                .forEach(level -> book.put(ticks(level.getString(0)), lots(level.getString(1))));
        book.values().removeIf(lots -> lots == 0);
    }

    private static Map<Long, Long> ofCore(Side side) {
        return sandbox.market()
                .call(market -> {
                    OrderBook book = market.view().book(market.instrument("BTCUSDT"));
                    long[] prices = new long[book.levelCount(side)];
                    long[] lots = new long[prices.length];
                    return IntStream.range(0, book.depth(side, prices, lots, new int[prices.length]))
                            .boxed()
                            .collect(Collectors.toMap(at -> prices[at], at -> lots[at]));
                })
                .await();
    }

    private static Map<Long, Long> followedBids(Node node) {
        return node.instruments().universe().bySymbol("BTCUSDT").stream()
                .map(instrument -> node.vertx()
                        .eventBus()
                        .<JsonArray>request(Stage.venueBook(instrument.id()), 1_000)
                        .map(answer -> answer.body())
                        .otherwise(JsonArray.of())
                        .await())
                .flatMap(books -> BinanceCaller.objects(books).stream())
                .flatMap(book -> BinanceCaller.objects(book.getJsonArray("bids")).stream())
                .collect(Collectors.toMap(
                        level -> ticks(level.getString("price")), level -> lots(level.getString("quantity"))));
    }

    private static List<Long> loggedTrades(Node node) {
        List<Long> sizes = new ArrayList<>();
        List<LogEntry> entries = node.logs().ticks().read(0, 0).await().entries();
        while (!entries.isEmpty()) {
            for (LogEntry entry : entries) {
                TickBatch batch = (TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch()));
                IntStream.range(0, batch.size())
                        .filter(at -> TickFlags.kind(batch.flags(at)) == TickFlags.TRADE)
                        .forEach(at -> sizes.add(batch.size(at)));
            }
            entries = node.logs()
                    .ticks()
                    .read(0, entries.getLast().sequence())
                    .await()
                    .entries();
        }
        return sizes;
    }

    private static Set<String> shapesOfTheInventedRecording() throws IOException {
        Path file = Application.root().resolve("shared/files/src/test/resources/recordings/binance.txt");
        return shapes(Files.readAllLines(file).stream());
    }

    private static Set<String> shapes(Stream<String> lines) {
        return lines.map(line -> shape(line.split(" ", 2)[1])).collect(Collectors.toSet());
    }

    /** Keeps the names of the fields, their order, their types and the eight decimal places. */
    private static String shape(String json) {
        return json.replaceAll("\"\\d+\\.\\d{8}\"", "D")
                .replaceAll("\\[D,D],?", "")
                .replaceAll(":\\d+", ":N")
                .replaceAll("true|false", "B");
    }

    private static long ticks(String price) {
        return new BigDecimal(price).movePointRight(2).longValueExact();
    }

    private static long lots(String quantity) {
        return new BigDecimal(quantity).movePointRight(5).longValueExact();
    }
}
