package dev.bourse.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.data.format.ItchMessages;
import dev.bourse.data.replay.ReplayFiles;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.replay.ReplayFlow;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Compares replays of real recordings with what a simple reading of the same files gives. */
class RealRecordingsTest {
    private static Path data(String path) {
        Path beside = Path.of(System.getProperty("bourse.root", ".")).resolve("../shared/data");
        Path file = Path.of(System.getenv().getOrDefault("BOURSE_DATA", beside.toString()), path);
        assumeTrue(Files.exists(file), "needs " + file + ", set BOURSE_DATA to the folder of the data");
        return file;
    }

    private static SimulatedExchange exchange(ReplayFlow flow, MarketRecording recording) {
        return new SimulatedExchange(flow, recording.calendar(), recording.firstTime(), 1);
    }

    /** The sizes by price, which is negative for bids. */
    private static Map<Long, Long> levels(SimulatedExchange exchange, long tick, long lot) {
        OrderBook book = exchange.view().book(1);
        Map<Long, Long> levels = new HashMap<>();
        for (Side side : List.of(Side.BUY, Side.SELL)) {
            int count = book.levelCount(side);
            long[] prices = new long[count];
            long[] sizes = new long[count];
            book.depth(side, prices, sizes, new int[count]);
            for (int level = 0; level < count; level++) {
                levels.put((side == Side.BUY ? -tick : tick) * prices[level], lot * sizes[level]);
            }
        }
        return levels;
    }

    private static long scaled(Object number, int decimals) {
        return new BigDecimal(number.toString()).movePointRight(decimals).longValueExact();
    }

    @Test
    void matchingTheOrdersOfBitstampMakesItsTradesWithoutKnowingTheirList() throws IOException {
        List<String> recorded = Files.readAllLines(data("orders/bitstamp-2026/trades.csv")).stream()
                .skip(1)
                .map(line -> line.split(","))
                .map(row -> row[2] + " " + scaled(row[3], 0) + " " + scaled(row[4], 8) + " " + row[7])
                .toList();
        List<String> made = new ArrayList<>();
        try (var recording = ReplayFiles.open(List.of(data("orders/bitstamp-2026/orders.csv.gz")), Set.of())) {
            ReplayFlow flow = new ReplayFlow(recording);
            SimulatedExchange exchange = exchange(flow, recording);
            exchange.observe(new OutputObserver() {
                @Override
                public void onExecuted(ExecutedDecoder trade) {
                    if (trade.liquidity() == Liquidity.TAKER) {
                        made.add(outputTime() / 1_000 + " " + trade.price() + " " + trade.quantity() + " "
                                + trade.side().name().toLowerCase(Locale.ROOT));
                    }
                }
            });
            exchange.runUntil(recording.lastTime());

            assertThat(made).as("time, price, size and side").hasSize(284).isEqualTo(recorded);
            assertThat(flow.score().sentence())
                    .as("one has met an order whose deletion is missing")
                    .isEqualTo("283 of 284 recorded trades were reproduced by matching. Other trades: 1.");
        }
    }

    @Test
    void theBookOfBinanceEqualsTheRecordedOneAfterItsUpdates() throws IOException {
        Path file = data("crypto/btcusdt_spot_20240808.gz");
        List<JsonObject> messages;
        try (InputStream content = new GZIPInputStream(Files.newInputStream(file))) {
            messages = new String(content.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains("lastUpdateId") || line.contains("depthUpdate"))
                    .map(line -> new JsonObject(line.substring(line.indexOf('{'))))
                    .toList();
        }
        JsonObject snapshot = messages.get(3);
        Map<Long, Long> book = new HashMap<>();
        apply(book, snapshot.getJsonArray("bids"), -1);
        apply(book, snapshot.getJsonArray("asks"), 1);
        try (var recording = ReplayFiles.open(List.of(file), Set.of())) {
            ReplayFlow flow = new ReplayFlow(recording);
            SimulatedExchange exchange = exchange(flow, recording);
            for (JsonObject message : messages) {
                JsonObject update = message.getJsonObject("data");
                if (update != null && update.getLong("u") > snapshot.getLong("lastUpdateId")) {
                    apply(book, update.getJsonArray("b"), -1);
                    apply(book, update.getJsonArray("a"), 1);
                    exchange.runUntil(update.getLong("E") * 1_000);
                    // A fault would last, and each comparison takes a millisecond.
                    assertThat(update.getLong("u") % 10 != 0
                                    || levels(exchange, 1, 1).equals(book))
                            .as("after the update %d", update.getLong("u"))
                            .isTrue();
                }
            }
            exchange.runUntil(recording.lastTime());

            assertThat(flow.score().sentence())
                    .isEqualTo("9,756 of 9,756 recorded trades were reproduced by matching. Other trades: 0.");
        }
    }

    private static void apply(Map<Long, Long> book, JsonArray levels, int sign) {
        for (Object each : levels) {
            JsonArray level = (JsonArray) each;
            long size = scaled(level.getString(1), 6);
            book.compute(sign * scaled(level.getString(0), 2), (_, _) -> size == 0 ? null : size);
        }
    }

    @Test
    void theBooksOfItchEqualTheRecordedOnesWheneverTheseAreNotCrossed() throws IOException {
        Path file = data("itch/ex20101224.TEST_ITCH_50");
        int compared = 0;
        for (String symbol : List.of("ALC", "BOB", "CHAR")) {
            try (var recording = ReplayFiles.open(List.of(file), Set.of(symbol))) {
                compared += compareItch(ByteBuffer.wrap(Files.readAllBytes(file)), symbol, recording);
            }
        }
        assertThat(compared).isEqualTo(717);
    }

    /** A crossed book lacks some levels, and has the others in full. */
    private static int compareItch(ByteBuffer bytes, String symbol, MarketRecording recording) {
        long midnight = 1_293_166_800_000_000L;
        long tick = scaled(recording.listings().getFirst().tick(), 4);
        SimulatedExchange exchange = exchange(new ReplayFlow(recording), recording);
        Map<Long, long[]> orders = new HashMap<>();
        Map<Long, Long> book = new HashMap<>();
        int compared = 0;
        long time = 0;
        for (int at = 2; at < bytes.limit(); at += 2 + ItchMessages.length(bytes.get(at))) {
            long next = midnight + (bytes.getLong(at + 3) & 0xffff_ffff_ffffL) / 1_000;
            if (next > time && time >= recording.firstTime()) {
                exchange.runUntil(time);
                Map<Long, Long> played = levels(exchange, tick, 1);
                long bid = book.keySet().stream().reduce(0L, Math::min);
                boolean crossed = book.keySet().stream().anyMatch(price -> price > 0 && price <= -bid);
                assertThat(crossed ? book.entrySet().containsAll(played.entrySet()) : book.equals(played))
                        .as("%s before byte %d", symbol, at)
                        .isTrue();
                compared += crossed ? 0 : 1;
            }
            time = next;
            applyItch(bytes.slice(at, bytes.limit() - at), symbol, orders, book);
        }
        return compared;
    }

    private static void applyItch(ByteBuffer message, String symbol, Map<Long, long[]> orders, Map<Long, Long> book) {
        char type = (char) message.get(0);
        long[] order = "ECXDU".indexOf(type) < 0 ? null : orders.get(message.getLong(11));
        long[] added = null;
        if (order != null) {
            long less = type == 'D' || type == 'U' ? order[1] : message.getInt(19);
            order[1] -= less;
            book.compute(order[0], (_, size) -> size == less ? null : size - less);
            orders.compute(message.getLong(11), (_, _) -> order[1] == 0 ? null : order);
            added = type == 'U'
                    ? new long[] {Long.signum(order[0]) * (long) message.getInt(31), message.getInt(27)}
                    : null;
        } else if ((type == 'A' || type == 'F')
                && StandardCharsets.UTF_8
                        .decode(message.slice(24, 8))
                        .toString()
                        .strip()
                        .equals(symbol)) {
            added = new long[] {(message.get(19) == 'B' ? -1L : 1L) * message.getInt(32), message.getInt(20)};
        }
        if (added != null) {
            orders.put(message.getLong(type == 'U' ? 19 : 11), added);
            book.merge(added[0], added[1], Long::sum);
        }
    }
}
