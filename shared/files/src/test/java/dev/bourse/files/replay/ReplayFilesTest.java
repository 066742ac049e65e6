package dev.bourse.files.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.files.format.ItchMessage;
import dev.bourse.market.replay.BookEvent;
import dev.bourse.market.replay.MarketRecording;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayFilesTest {
    private static final String BITSTAMP = "id,timestamp,exchange_timestamp,price,volume,action,direction\r\n";
    private static final String SNAPSHOT = """
            {"lastUpdateId":11,"bids":[["99","5"],["98","6"]],"asks":[["101","7"]]}
            """;

    @TempDir
    Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Path file(String name, byte[]... parts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return Files.write(folder.resolve(name), all.toByteArray());
    }

    private static List<String> events(Path... files) throws IOException {
        try (MarketRecording recording = ReplayFiles.open(List.of(files), Set.of())) {
            List<String> events = new ArrayList<>();
            recording.events().forEachRemaining(event -> events.add(text(event)));
            return events;
        }
    }

    private static String text(BookEvent event) {
        return switch (event) {
            case BookEvent.Resting order ->
                "#%d %s %d at %d %s"
                        .formatted(order.id(), order.buy() ? "bid" : "ask", order.size(), order.price(), order.place())
                        .toLowerCase(Locale.ROOT);
            case BookEvent.Taking taker ->
                "%s %d to %d:".formatted(taker.buy() ? "buy" : "sell", taker.size(), taker.limit())
                        + taker.fills().stream()
                                .map(fill -> " " + fill.size() + " of #" + fill.id())
                                .collect(Collectors.joining(","));
            case BookEvent.StatusChange change -> change.status().name();
        };
    }

    private static void assertRefused(Path file, String message) {
        assertThatThrownBy(() -> events(file)).isInstanceOf(IOException.class).hasMessageStartingWith(file + message);
    }

    @Test
    void aTakerOfBitstampHasItsOwnLimitAndItsRestStays() throws IOException {
        Path orders = file("orders.csv", BITSTAMP + """
                1,0,1000,100.0,2.0,created,ask
                2,0,1000,101.0,3.0,created,ask
                3,0,1001,105.0,1.0,created,bid
                3,0,1001,105.0,1.0,deleted,bid
                4,0,1002,103.0,9.0,created,bid
                4,0,1002,100.0,7.0,changed,bid
                1,0,1002,100.0,0.0,deleted,ask
                4,0,1002,101.0,4.0,changed,bid
                2,0,1002,101.0,0.0,deleted,ask
                5,0,1003,0.0,0.0,created,ask
                5,0,1003,103.0,0.0,deleted,ask
                4,0,1003,103.0,3.0,changed,bid
                """);

        assertThat(events(orders))
                .containsExactly(
                        "#1 ask 2 at 100 last",
                        "#2 ask 3 at 101 last",
                        "buy 5 to 103: 2 of #1, 3 of #2",
                        "#3 bid 4 at 103 last",
                        "sell 1 to 103: 1 of #3");
    }

    @Test
    void anOrderThatWouldCrossWaitsAndOneThatATradeHasPassedIsRemoved() throws IOException {
        Path orders = file("orders.csv", BITSTAMP + """
                1,0,1000,100,2,created,ask
                2,0,1000,102,3,created,ask
                3,0,1001,101,1,created,bid
                4,0,1002,102,1,created,bid
                4,0,1002,102,0,deleted,bid
                2,0,1002,102,2,changed,ask
                """);

        assertThat(events(orders))
                .endsWith(
                        "#3 bid 1 at 101 outside",
                        "#1 ask 0 at 100 kept",
                        "#3 bid 1 at 101 last",
                        "buy 1 to 102: 1 of #2");
    }

    @Test
    void damageIsRefusedWithItsLineAndReason() throws IOException {
        String begin = BITSTAMP + "1,0,5000,100,2,created,ask\n";

        assertRefused(file("a", begin + "2,0,5000,1x0,2,created,ask"), ", line 3: the price must be a number");
        assertRefused(file("b", begin + "2,0,5000,100,2,made,ask"), ", line 3: the action must be one of");
        assertRefused(file("c", begin + "2,0,5000,10"), ", line 3: it must have 7 values, but has 4");
        assertRefused(file("d", begin + "2,0,1000,100,2,created,ask"), ", line 3: the time goes backwards from");
        assertRefused(file("e", begin + "2,0,5000,100,-2,created,ask"), ", line 3: the volume must be a number");
        assertRefused(file("f", "time,price\n1,2\n"), ": it is not an order book recording. Expected ITCH");
        assertRefused(file("g", ""), ": the file is empty");
    }

    @Test
    void aLongCompressedRecordingIsReadWholeOrNotAtAll() throws IOException {
        String rows = IntStream.range(1, 20_001)
                .mapToObj(id -> id + ",0," + id + "," + id + ",1,created,ask\n")
                .collect(Collectors.joining());
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write((BITSTAMP + rows).getBytes(StandardCharsets.UTF_8));
        }
        Path cut = file("cut", Arrays.copyOf(packed.toByteArray(), packed.size() - 100));

        assertThat(events(file("whole", packed.toByteArray()))).hasSize(20_000).endsWith("#20000 ask 1 at 20000 last");
        assertThatThrownBy(() -> events(cut)).hasMessageMatching(".*, line \\d+: the file is damaged or truncated");
    }

    private static String update(long millis, long first, long last, String bids) {
        return "17 {\"stream\":\"x\",\"data\":{\"e\":\"depthUpdate\",\"E\":%d,\"s\":\"ETHBTC\",\"U\":%d,\"u\":%d,"
                        .formatted(millis, first, last)
                + "\"b\":[" + bids + "],\"a\":[]}}\n";
    }

    private static String sale(long millis, long price, long size) {
        return "{\"e\":\"trade\",\"s\":\"ETHBTC\",\"t\":%d,\"T\":%d,\"p\":\"%d\",\"q\":\"%d\",\"m\":true}\n"
                .formatted(millis, millis, price, size);
    }

    @Test
    void binanceBeginsWithTheUpdateOfItsSnapshotAndFollowsTheTimesOfTheVenue() throws IOException {
        Path messages = file(
                "messages",
                update(100, 1, 9, "[\"97\",\"1\"]")
                        + update(200, 10, 12, "[\"99\",\"4\"]")
                        + SNAPSHOT
                        + update(300, 13, 13, "[\"98\",\"4\"]")
                        + sale(250, 98, 2));

        assertThat(events(messages))
                .containsExactly(
                        "#1 bid 5 at 99 last",
                        "#2 bid 6 at 98 last",
                        "#3 ask 7 at 101 last",
                        "#1 bid 4 at 99 kept",
                        "#1 bid 0 at 99 kept",
                        "sell 2 to 98: 2 of #2",
                        "#4 bid 4 at 99 last");
    }

    @Test
    void aGapInTheUpdatesOfBinanceNeedsANewSnapshot() throws IOException {
        String gap = SNAPSHOT + update(200, 10, 12, "") + update(300, 20, 21, "");
        String again = "{\"lastUpdateId\":20,\"bids\":[[\"98\",\"6\"]],\"asks\":[[\"101\",\"7\"]]}";

        assertRefused(file("gap", gap), ", line 3: the updates 13 to 19 are missing, and no order book snapshot");
        assertRefused(file("cut", gap + "{\"e\":\"tra"), ", line 4: invalid JSON");
        assertThat(events(file("mended", gap + again))).endsWith("#3 ask 7 at 101 last", "#1 bid 0 at 99 kept");
    }

    @Test
    void theOrderbookFileOfLobsterSuppliesWhatTheMessagesLack() throws IOException {
        file("ACME_2012-06-21_34200000_57600000_orderbook_1.csv", """
                1010000,50,990000,10
                1010000,30,990000,10
                1010000,30,980000,70
                """);
        Path messages = file("ACME_2012-06-21_34200000_57600000_message_1.csv", """
                34200.1,1,7,10,990000,1
                34200.2,4,3,20,1010000,-1
                34200.3,3,7,10,990000,1
                """);

        assertThat(events(messages))
                .containsExactly(
                        "#1 bid 10 at 9900 last",
                        "#2 ask 50 at 10100 last",
                        "buy 20 to 10100: 20 of #2",
                        "#1 bid 0 at 9900 kept",
                        "#3 bid 70 at 9800 last");
    }

    @Test
    void theFilesOfSeveralInstrumentsAreMergedByTimeAndThoseOfOneMustFollowEachOther() throws IOException {
        Path one = file("ONE_2012-06-21_message_1.csv", "1,1,7,1,100,1\n3,1,8,3,100,1\n");
        Path two = file("TWO_2012-06-21_message_1.csv", "2,1,7,2,100,1\n");

        assertThat(events(one, two)).containsExactly("#1 bid 1 at 1 last", "#3 bid 2 at 1 last", "#2 bid 3 at 1 last");
        assertThatThrownBy(() -> events(one, one)).hasMessageContaining("line 1: an earlier file covers ONE until");
    }

    private static ByteBuffer itch(char type, int length, long reference) {
        return ByteBuffer.allocate(2 + length)
                .putShort((short) length)
                .put((byte) type)
                .putInt(0)
                .putShort((short) 0)
                .putInt(1_000_000_000)
                .put(
                        type == 'S'
                                ? new byte[1]
                                : ByteBuffer.allocate(8).putLong(reference).array());
    }

    private static byte[] offer(long reference, String stock, int shares, int price) {
        return itch('A', 36, reference)
                .put((byte) 'S')
                .putInt(shares)
                .put("%-8s".formatted(stock).getBytes(StandardCharsets.UTF_8))
                .putInt(price)
                .array();
    }

    private Path itchFile(byte[] last) throws IOException {
        return file(
                "01302019.NASDAQ_ITCH50",
                itch('S', 12, 0).array(),
                offer(5, "ACME", 100, 10_000),
                offer(6, "BOLT", 40, 20_050),
                itch('U', 35, 5).putLong(7).putInt(80).putInt(10_100).array(),
                itch('X', 23, 7).putInt(10).array(),
                last);
    }

    @Test
    void aReplacedOrderOfItchStaysTheSameOrder() throws IOException {
        assertThat(events(itchFile(itch('E', 31, 7).putInt(30).array())))
                .containsExactly(
                        "#1 ask 100 at 100 last",
                        "#2 ask 40 at 401 last",
                        "#1 ask 80 at 101 last",
                        "#1 ask 70 at 101 kept",
                        "buy 30 to 101: 30 of #1");
        assertRefused(
                itchFile(itch('E', 31, 7).putInt(71).array()),
                ", message 6: the size must be from 1 to the order's remaining size of 70, but is 71");
        assertRefused(itchFile(offer(6, "BOLT", 1, 100)), ", message 6: the order 6 is already in the book");
        assertRefused(itchFile(new byte[] {0, 36, 'A', 0}), ", message 6: the file is damaged or truncated");
    }

    @Test
    void symbolsChooseFromAFileAndMustBeInIt() throws IOException {
        List<Path> files = List.of(itchFile(new byte[0]));

        try (MarketRecording recording = ReplayFiles.open(files, Set.of("BOLT"))) {
            assertThat(recording.listings()).singleElement().satisfies(listing -> {
                assertThat(listing.symbol()).isEqualTo("BOLT");
                assertThat(listing.tick()).isEqualByComparingTo("0.005");
            });
            assertThat(ShadowMarket.text(recording.firstTime())).isEqualTo(Instant.parse("2019-01-30T05:00:01Z"));
        }
        assertThatThrownBy(() -> ReplayFiles.open(files, Set.of("NUT")))
                .hasMessage("--symbols: the recording has no orders for NUT. Its symbols include ACME, BOLT");
    }

    private static byte[] dbnHeader() {
        ByteBuffer header = ByteBuffer.allocate(128).order(ByteOrder.LITTLE_ENDIAN);
        header.put(new byte[] {'D', 'B', 'N', 2}).putInt(120).putShort(8 + 45, (short) 71);
        return header.array();
    }

    private static byte[] mbo(String actionAndSide, long id, long price, int size, int flags) {
        return ByteBuffer.allocate(56)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(new byte[] {14, (byte) 0xA0, 0, 0})
                .putInt(42)
                .putLong(0)
                .putLong(id)
                .putLong(price * 1_000_000_000)
                .putInt(size)
                .putShort((short) flags)
                .put(actionAndSide.getBytes(StandardCharsets.UTF_8))
                .putLong(1_000_000_000)
                .array();
    }

    @Test
    void aFillOfDbnCountsOnceAndItsSnapshotsKeepTheOrdersThatTheyRepeat() throws IOException {
        Path orders = file(
                "orders",
                dbnHeader(),
                mbo("AA", 1, 100, 10, 0),
                mbo("AA", 2, 101, 5, 0),
                mbo("TB", 9, 100, 4, 0),
                mbo("FA", 1, 100, 4, 0),
                mbo("CA", 1, 100, 4, 128),
                mbo("RN", 0, 0, 0, 32),
                mbo("AA", 1, 100, 6, 32 + 128),
                mbo("MA", 1, 100, 7, 128));

        assertThat(events(orders))
                .containsExactly(
                        "#1 ask 10 at 100 last",
                        "#2 ask 5 at 101 last",
                        "buy 4 to 100: 4 of #1",
                        "#2 ask 0 at 101 kept",
                        "#1 ask 7 at 100 last");
        assertRefused(
                file("twice", dbnHeader(), mbo("AA", 1, 9, 1, 0), mbo("AA", 1, 9, 1, 0)), ", record 2: the order");
    }

    /** Sets both times of a record of DBN. */
    private static byte[] at(int second, byte[] order) {
        ByteBuffer bytes = ByteBuffer.wrap(order).order(ByteOrder.LITTLE_ENDIAN);
        return bytes.putLong(8, second * 1_000_000_000L)
                .putLong(order.length == 56 ? 40 : 16, second * 1_000_000_000L)
                .array();
    }

    private static byte[] status(int second, int action, char isTrading) {
        ByteBuffer bytes = ByteBuffer.allocate(40).order(ByteOrder.LITTLE_ENDIAN);
        bytes.put(new byte[] {10, 0x12, 0, 0}).putInt(42).putShort(24, (short) action);
        return at(second, bytes.put(30, (byte) isTrading).array());
    }

    /** The changes of status, each with its second after the first event. */
    private static List<String> statuses(Path... files) throws IOException {
        try (MarketRecording recording = ReplayFiles.open(List.of(files), Set.of())) {
            List<String> changes = new ArrayList<>();
            recording.events().forEachRemaining(event -> {
                if (event instanceof BookEvent.StatusChange change && change.instrument() == 0) {
                    changes.add((change.time() - recording.firstTime()) / 1_000_000 + " " + change.status());
                }
            });
            return changes;
        }
    }

    /** How many trades test the matching, and how many the venue has reported. */
    private static String scored(Path... files) throws IOException {
        try (MarketRecording recording = ReplayFiles.open(List.of(files), Set.of())) {
            List<BookEvent.Fill> fills = new ArrayList<>();
            recording.events().forEachRemaining(event -> {
                if (event instanceof BookEvent.Taking taker && taker.scored()) {
                    fills.addAll(taker.fills());
                }
            });
            return fills.size() + " of " + recording.venueTrades();
        }
    }

    @Test
    void aTradeOfDbnIsOneTakerAndComesAfterTheCancelsOfItsEvent() throws IOException {
        Path orders = file(
                "orders",
                dbnHeader(),
                mbo("AA", 1, 100, 1, 128),
                mbo("AA", 2, 100, 2, 128),
                mbo("AA", 3, 100, 1, 128),
                mbo("TB", 9, 100, 7, 0),
                mbo("FA", 3, 100, 1, 0),
                mbo("FA", 2, 100, 5, 0),
                mbo("FA", 77, 100, 1, 0),
                mbo("CA", 3, 100, 1, 0),
                mbo("MA", 2, 100, 4, 0),
                mbo("CA", 1, 100, 1, 128));

        assertThat(events(orders))
                .as("1 is the taker's own order, 2 an iceberg, and 77 older than the file")
                .endsWith("#1 ask 0 at 100 kept", "buy 3 to 100: 1 of #3, 2 of #2", "#4 ask 4 at 100 last");
        assertThat(scored(orders)).isEqualTo("2 of 3");
    }

    private Path dbnWithAuction() throws IOException {
        return file(
                "orders",
                dbnHeader(),
                at(10, mbo("AA", 1, 100, 10, 128)),
                at(12, mbo("AB", 2, 101, 4, 128)),
                at(15, mbo("TN", 0, 100, 4, 0)),
                at(15, mbo("FN", 1, 100, 4, 0)),
                at(15, mbo("FN", 2, 100, 4, 0)),
                at(15, mbo("CB", 2, 101, 4, 0)),
                at(15, mbo("MA", 1, 100, 6, 128)),
                at(17, mbo("TB", 9, 100, 1, 0)),
                at(17, mbo("FA", 1, 100, 1, 0)),
                at(17, mbo("MA", 1, 100, 5, 128)),
                at(19, mbo("AB", 3, 101, 4, 128)));
    }

    @Test
    void withoutStatusRecordsAVenueDoesNotTradeBetweenTwoTradesIfItsBookWasCrossed() throws IOException {
        assertThat(statuses(dbnWithAuction())).containsExactly("0 PRE_OPEN", "5 CONTINUOUS", "7 PRE_OPEN");
    }

    @Test
    void theStatusRecordsOfDbnCountInEitherOrderOfTheFiles() throws IOException {
        Path status = file(
                "status",
                dbnHeader(),
                status(1, 12, 'N'),
                status(11, 1, 'N'),
                status(12, 14, '~'),
                status(14, 6, 'Y'),
                status(18, 8, 'N'),
                status(99, 7, 'Y'));

        assertThat(statuses(dbnWithAuction(), status))
                .isEqualTo(statuses(status, dbnWithAuction()))
                .containsExactly("0 CLOSED", "1 PRE_OPEN", "4 CONTINUOUS", "8 HALTED");
    }

    private static byte[] itchStatus(int second, char type, String fields) {
        int length = ItchMessage.lengthOf(type);
        return ByteBuffer.allocate(2 + length)
                .putShort((short) length)
                .put((byte) type)
                .putLong(5, second * 1_000_000_000L)
                .put(13, fields.getBytes(StandardCharsets.UTF_8))
                .array();
    }

    @Test
    void aStockOfItchTradesInSystemHoursUnlessItIsHalted() throws IOException {
        Path day = file(
                "01302019.NASDAQ_ITCH50",
                itchStatus(0, 'S', "O"),
                itchStatus(0, 'H', "ACME    T"),
                offer(5, "ACME", 100, 10_000),
                itchStatus(2, 'S', "S"),
                itchStatus(3, 'H', "ACME    H"),
                itchStatus(4, 'H', "ACME    Q"),
                itchStatus(5, 'H', "ACME    T"),
                itchStatus(6, 'h', "ACME    BH"),
                itchStatus(7, 'h', "ACME    QH"),
                itchStatus(8, 'h', "ACME    QT"),
                itchStatus(9, 'S', "M"),
                itchStatus(10, 'S', "E"),
                itch('D', 19, 5).putLong(5, 11_000_000_000L).array());

        assertThat(String.join(", ", statuses(day)))
                .isEqualTo(
                        "0 CLOSED, 1 CONTINUOUS, 2 HALTED, 3 PRE_OPEN, 4 CONTINUOUS, 6 HALTED, 7 CONTINUOUS, 9 CLOSED");
    }

    @Test
    void lobsterHasItsHaltsAndIsClosedBetweenItsDays() throws IOException {
        Path first = file("ONE_2012-06-21_message_1.csv", """
                1,1,7,5,100,1
                2,7,0,0,-1,-1
                3,7,0,0,0,-1
                4,7,0,0,1,-1
                5,4,7,1,100,1
                """);
        Path second = file("ONE_2012-06-22_message_1.csv", "1,1,8,1,100,1\n");

        assertThat(String.join(", ", statuses(first, second)))
                .isEqualTo("0 CONTINUOUS, 1 HALTED, 2 PRE_OPEN, 3 CONTINUOUS, 4 CLOSED, 86400 CONTINUOUS");
        assertThat(scored(first)).isEqualTo("0 of 0");
    }

    @Test
    void theTradesOfBitstampCountAgainstItsList() throws IOException {
        Path orders = file("orders.csv", BITSTAMP + """
                1,0,1000,100,5,created,ask
                2,0,1001,100,1,created,bid
                2,0,1001,100,0,deleted,bid
                1,0,1001,100,4,changed,ask
                3,0,1002,100,1,created,bid
                3,0,1002,100,0,deleted,bid
                1,0,1002,100,3,changed,ask
                1,0,1003,100,1,changed,ask
                """);
        Path trades = file("trades.csv", """
                trade_id,timestamp,exchange_timestamp,price,amount,buy_order_id,sell_order_id,side
                1,0,1001,100,1,2,1,buy
                2,0,1003,100,1,4,1,buy
                3,0,1003,100,1,5,1,buy
                """);

        assertThat(scored(orders, trades)).isEqualTo("1 of 3");
        assertThat(scored(orders)).isEqualTo("0 of 0");
    }
}
