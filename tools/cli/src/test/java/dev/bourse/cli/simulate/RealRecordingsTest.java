package dev.bourse.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.UsTrades;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.files.format.ItchMessage;
import dev.bourse.files.replay.ReplayFiles;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares replays of invented and of real recordings with what a simple reading of the same files gives. */
class RealRecordingsTest {
    /**
     * The book comes first, with a huge bid and a tiny one. Order 8 crosses it without a trade, order 9 is a market
     * order without a size, and order 1 loses its place with a new price. The recorder has invented the last deletions.
     */
    private static final String BITSTAMP_ORDERS = """
            id,timestamp,exchange_timestamp,price,volume,action,direction
            1,1741100402700,1741100400000,50000.0,0.5,created,bid
            2,1741100402700,1741100400000,50000.0,0.25,created,bid
            3,1741100402700,1741100400000,49990.0,7.51e-06,created,bid
            4,1741100402700,1741100400000,1.0,250000.0,created,bid
            5,1741100402700,1741100400000,50002.0,0.1,created,ask
            6,1741100402700,1741100400000,50003.0,0.3,created,ask
            8,1741100403170,1741100403100,50004.0,0.075,created,bid
            8,1741100403170,1741100403100,50004.0,0.075,deleted,bid
            9,1741100403270,1741100403200,999999999.0,0.0,created,bid
            9,1741100403270,1741100403200,50002.0,0.0,changed,bid
            5,1741100403270,1741100403200,50002.0,0.0,deleted,ask
            9,1741100403270,1741100403200,50003.0,0.0,deleted,bid
            6,1741100403270,1741100403200,50003.0,0.25,changed,ask
            1,1741100403370,1741100403300,49995.0,0.5,changed,bid
            10,1741100403470,1741100403400,49995.0,0.4,created,ask
            10,1741100403470,1741100403400,50000.0,0.15,changed,ask
            2,1741100403470,1741100403400,50000.0,0.0,deleted,bid
            10,1741100403470,1741100403400,49995.0,0.0,deleted,ask
            1,1741100403470,1741100403400,49995.0,0.35,changed,bid
            1,1741100403500,1741100403500,49995.0,0.35,deleted,bid
            3,1741100403500,1741100403500,49990.0,7.51e-06,deleted,bid
            4,1741100403500,1741100403500,1.0,250000.0,deleted,bid
            6,1741100403500,1741100403500,50003.0,0.25,deleted,ask
            """;

    private static final String BITSTAMP_TRADES = """
            trade_id,timestamp,exchange_timestamp,price,amount,buy_order_id,sell_order_id,side
            701,1741100403270,1741100403200,50002.0,0.1,9,5,buy
            702,1741100403270,1741100403200,50003.0,0.05,9,6,buy
            703,1741100403470,1741100403400,50000.0,0.25,2,10,sell
            704,1741100403470,1741100403400,49995.0,0.15,1,10,sell
            """;

    private static final String NO_SCORE =
            "No score, because the files contain no venue trades to compare the matching against.";

    @TempDir
    Path folder;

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
    void matchingInventedOrdersOfBitstampMakesTheirTrades() throws IOException {
        Path orders = Files.writeString(folder.resolve("orders.csv"), BITSTAMP_ORDERS.replace("\n", "\r\n"));

        assertThat(replayBitstamp(orders, BITSTAMP_TRADES)).isEqualTo("Matching reproduced 4 of the venue's 4 trades.");
    }

    @Test
    @Tag("long")
    void matchingTheOrdersOfBitstampMakesItsTrades() throws IOException {
        String trades = Files.readString(UsTrades.shared("orders/bitstamp-2026/trades.csv"));

        assertThat(replayBitstamp(UsTrades.shared("orders/bitstamp-2026/orders.csv.gz"), trades))
                .as("the recording lacks some deletions and changes of price")
                .isEqualTo("Matching reproduced 281 of the venue's 284 trades. Replayed but not"
                        + " scored: 2. Other trades: 1.");
    }

    /** Compares the trades that matching makes with their list, and returns the score. */
    private String replayBitstamp(Path orders, String trades) throws IOException {
        List<String> recorded = trades.lines()
                .skip(1)
                .map(line -> line.split(","))
                .map(row -> row[2] + " " + scaled(row[3], 0) + " " + scaled(row[4], 8) + " " + row[7])
                .toList();
        List<String> made = new ArrayList<>();
        Path list = Files.writeString(folder.resolve("trades.csv"), trades);
        try (var recording = ReplayFiles.open(List.of(orders, list), Set.of())) {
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

            assertThat(made).as("time, price, size and side").isEqualTo(recorded);
            return flow.score().sentence();
        }
    }

    @Test
    void theBookOfBinanceEqualsAnInventedOneAfterEachUpdate() throws IOException {
        Path file = UsTrades.invented("binance.txt");

        assertThat(replayBinance(file, Files.readString(file), 1))
                .as("the first of the five trades is older than the book")
                .isEqualTo(NO_SCORE + " Replayed but not scored: 4.");
    }

    @Test
    @Tag("long")
    void theBookOfBinanceEqualsTheRecordedOneAfterItsUpdates() throws IOException {
        Path file = UsTrades.shared("crypto/btcusdt_spot_20240808.gz");
        try (InputStream content = new GZIPInputStream(Files.newInputStream(file))) {
            // A fault would last, and each comparison takes a millisecond.
            assertThat(replayBinance(file, new String(content.readAllBytes(), StandardCharsets.UTF_8), 10))
                    .isEqualTo(NO_SCORE + " Replayed but not scored: 9,756.");
        }
    }

    /** Compares the books after one of so many updates, and returns the score. */
    private static String replayBinance(Path file, String text, int every) throws IOException {
        List<JsonObject> messages = text.lines()
                .filter(line -> line.contains("lastUpdateId") || line.contains("depthUpdate"))
                .map(line -> new JsonObject(line.substring(line.indexOf('{'))))
                .toList();
        JsonObject snapshot = messages.stream()
                .filter(message -> message.containsKey("lastUpdateId"))
                .findFirst()
                .orElseThrow();
        Map<Long, Long> book = new HashMap<>();
        apply(book, snapshot.getJsonArray("bids"), -1);
        apply(book, snapshot.getJsonArray("asks"), 1);
        try (var recording = ReplayFiles.open(List.of(file), Set.of())) {
            ReplayFlow flow = new ReplayFlow(recording);
            SimulatedExchange exchange = exchange(flow, recording);
            long tick = scaled(recording.listings().getFirst().tick(), 8);
            long lot = scaled(recording.listings().getFirst().lot(), 8);
            for (JsonObject message : messages) {
                JsonObject update = message.getJsonObject("data");
                if (update != null && update.getLong("u") > snapshot.getLong("lastUpdateId")) {
                    apply(book, update.getJsonArray("b"), -1);
                    apply(book, update.getJsonArray("a"), 1);
                    exchange.runUntil(update.getLong("E") * 1_000);
                    assertThat(update.getLong("u") % every != 0
                                    || levels(exchange, tick, lot).equals(book))
                            .as("after the update %d", update.getLong("u"))
                            .isTrue();
                }
            }
            exchange.runUntil(recording.lastTime());

            return flow.score().sentence();
        }
    }

    private static void apply(Map<Long, Long> book, JsonArray levels, int sign) {
        for (Object each : levels) {
            JsonArray level = (JsonArray) each;
            long size = scaled(level.getString(1), 8);
            book.compute(sign * scaled(level.getString(0), 8), (_, _) -> size == 0 ? null : size);
        }
    }

    @Test
    void theBooksOfItchEqualInventedOnesWheneverTheseAreNotCrossed() throws IOException {
        String hex = Files.readString(UsTrades.invented("itch.hex")).replaceAll("#.*|\\s", "");
        Path file = Files.write(
                folder.resolve("ex20250304.TEST_ITCH_50"), HexFormat.of().parseHex(hex));

        assertThat(compareItch(file, "2025-03-04T05:00:00Z", "ACME")).isEqualTo(14);
        assertThat(compareItch(file, "2025-03-04T05:00:00Z", "BOLT")).isEqualTo(10);
    }

    @Test
    @Tag("long")
    void theBooksOfItchEqualTheRecordedOnesWheneverTheseAreNotCrossed() throws IOException {
        Path file = UsTrades.shared("itch/ex20101224.TEST_ITCH_50");

        assertThat(compareItch(file, "2010-12-24T05:00:00Z", "ALC", "BOB", "CHAR"))
                .isEqualTo(717);
    }

    /** Returns the number of moments at which a book was not crossed. */
    private static int compareItch(Path file, String midnight, String... symbols) throws IOException {
        long micros = Instant.parse(midnight).toEpochMilli() * 1_000;
        int compared = 0;
        for (String symbol : symbols) {
            try (var recording = ReplayFiles.open(List.of(file), Set.of(symbol))) {
                compared += compareItch(ByteBuffer.wrap(Files.readAllBytes(file)), micros, symbol, recording);
            }
        }
        return compared;
    }

    /** A crossed book lacks some levels, and has the others in full. */
    private static int compareItch(ByteBuffer bytes, long midnight, String symbol, MarketRecording recording) {
        long tick = scaled(recording.listings().getFirst().tick(), 4);
        SimulatedExchange exchange = exchange(new ReplayFlow(recording), recording);
        Map<Long, long[]> orders = new HashMap<>();
        Map<Long, Long> book = new HashMap<>();
        int compared = 0;
        long time = 0;
        for (int at = 2; at < bytes.limit(); at += 2 + ItchMessage.lengthOf((char) bytes.get(at))) {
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
