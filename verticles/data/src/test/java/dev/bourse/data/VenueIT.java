package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.chaos.venue.ReplayVenue;
import dev.bourse.chaos.venue.Tape;
import dev.bourse.chaos.venue.VenueApi;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.SharedData;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Data processes follow venues that fail in many ways. The log must have each trade and quote once, and the book must
 * be the venue's.
 */
final class VenueIT {
    private final TestNode.TestCluster cluster = TestNode.cluster().with("cluster.partitions", "2");

    @Test
    void allVenuesStayExactThroughFaultsAndAFailover() {
        try (TestNode victim = cluster.start("data");
                TestNode survivor = cluster.start("data")) {
            Node node = survivor.node();
            List<Tape> tapes = Stream.of(VenueApi.values())
                    .map(dialect -> Tape.generated(dialect, 2_000, 1_723_161_255_000L))
                    .toList();
            List<ReplayVenue> venues = tapes.stream()
                    .map(tape -> ReplayVenue.start(node.vertx(), tape).await())
                    .toList();
            venues.forEach(venue -> venue.refuse(1));
            follow(victim, venues);
            venues.forEach(VenueIT::playWithFaults);
            tapes.forEach(tape -> assertExact(node, tape, 3_000));

            await().until(() -> node.hazelcast().getPartitionService().isClusterSafe());
            follow(survivor, venues);
            venues.forEach(venue -> await().until(venue::subscribers, equalTo(2)));
            venues.forEach(venue -> venue.play(200));
            victim.kill();
            venues.forEach(venue -> venue.play(200));
            tapes.forEach(tape -> assertExact(node, tape, 3_400));
            // The test cannot see when the survivor has its snapshot of Binance.
            tapes.stream()
                    .filter(tape -> tape.dialect() != VenueApi.BINANCE)
                    .forEach(tape -> assertQuotes(node, tape, 3_004, 3_400));

            venues.forEach(venue -> venue.disconnect(400));
            tapes.forEach(tape -> assertExact(node, tape, 3_800));
            venues.forEach(venue -> venue.play(200));
            tapes.forEach(tape -> assertExact(node, tape, 4_000));
        }
    }

    @Test
    @Tag("long")
    void aRecordingOfBinanceStaysExactThroughFaults() throws IOException {
        Tape tape = Tape.recorded(SharedData.file("crypto/btcusdt_spot_20240808.gz"));
        try (TestNode data = cluster.start("data")) {
            ReplayVenue venue = ReplayVenue.start(data.node().vertx(), tape).await();
            follow(data, List.of(venue));
            playWithFaults(venue);
            venue.play(Integer.MAX_VALUE);

            assertExact(data.node(), tape, tape.entries().size());
        }
    }

    @Test
    void aVenueNeedsSymbols() {
        Settings settings = Settings.of(Map.of("data.feed", "kraken"));
        DataOptions.from(settings);

        assertThat(settings.faults()).singleElement().asString().contains("such as kraken:BTC/USD");
    }

    /** Plays 3,000 messages. The first outage needs more than one page of the history. */
    private static void playWithFaults(ReplayVenue venue) {
        venue.play(100, entry -> entry.fill() == null ? 1 : 2);
        venue.refuse(2);
        venue.disconnect(2_400);
        venue.play(100, entry -> entry.fill() != null && entry.fill().id() % 3 == 0 ? 0 : 1);
        venue.garble(100);
        venue.play(100);
        // Coinbase guarantees the changes of the book, and has nothing to detect a loss with.
        venue.play(20, entry -> entry.text().contains("l2update") ? 1 : 0);
        venue.play(180);
    }

    private static void follow(TestNode node, List<ReplayVenue> venues) {
        Settings settings = Settings.of(ReplayVenue.settings(venues));
        DataOptions options = DataOptions.from(settings);
        assertThat(settings.faults()).isEmpty();
        node.node()
                .vertx()
                .deployVerticle(new DataVerticle(node.node(), options))
                .await();
    }

    private static void assertExact(Node node, Tape tape, int messages) {
        Supplier<Optional<Instrument>> listed =
                () -> node.instruments().universe().bySymbol(tape.dialect().symbol);
        await().until(() -> listed.get().isPresent());
        Instrument instrument = listed.get().orElseThrow();
        List<String> trades = tape.fills(messages).stream()
                .map(fill -> fill.time() + " " + fill.buy() + " " + text(fill.price(), fill.size()))
                .toList();
        await().until(() -> logged(node, instrument, TickFlags.TRADE).size(), equalTo(trades.size()));
        assertThat(logged(node, instrument, TickFlags.TRADE)).isEqualTo(trades);

        Tape.Change book = tape.bookAfter(messages);
        List<String> levels = Stream.of(book.bids(), book.asks())
                .flatMap(side -> side.entrySet().stream().limit(100))
                .map(level -> text(level.getKey(), level.getValue()))
                .toList();
        await().until(() -> servedLevels(node, instrument), equalTo(levels));
    }

    /** The log must end with the ask of each change of the best levels in these messages. */
    private static void assertQuotes(Node node, Tape tape, int from, int to) {
        Instrument instrument =
                node.instruments().universe().bySymbol(tape.dialect().symbol).orElseThrow();
        List<String> asks = new ArrayList<>();
        Tape.Change book = tape.bookAfter(from);
        for (Tape.Entry entry : tape.entries().subList(from, to)) {
            Tape.Change before = book;
            book = book.then(Stream.ofNullable(entry.change()).toList());
            Map.Entry<BigDecimal, BigDecimal> ask = book.asks().firstEntry();
            if (!ask.equals(before.asks().firstEntry())
                    || !book.bids().firstEntry().equals(before.bids().firstEntry())) {
                asks.add(text(ask.getKey(), ask.getValue()));
            }
        }
        assertThat(asks).isNotEmpty();
        await().until(
                        () -> logged(node, instrument, TickFlags.ASK).reversed().stream()
                                .limit(asks.size())
                                .map(tick -> tick.split(" ", 3)[2])
                                .toList(),
                        equalTo(asks.reversed()));
    }

    private static List<String> logged(Node node, Instrument instrument, int kind) {
        List<String> ticks = new ArrayList<>();
        for (TickBatch batch : new LoggedTicks(node).batches(node.partitions().of(instrument.id()))) {
            for (int i = 0; i < batch.size(); i++) {
                int flags = batch.flags(i);
                if (batch.instrument(i) == instrument.id() && TickFlags.kind(flags) == kind) {
                    BigDecimal price = BigDecimal.valueOf(batch.price(i), instrument.priceDecimals());
                    BigDecimal size = BigDecimal.valueOf(
                            batch.size(i), instrument.sizeDecimals() + TickFlags.extraSizeDecimals(flags));
                    ticks.add(batch.time(i) + " " + TickFlags.isBuy(flags) + " " + text(price, size));
                }
            }
        }
        return ticks;
    }

    private static List<String> servedLevels(Node node, Instrument instrument) {
        JsonArray books = node.vertx()
                .eventBus()
                .<JsonArray>request(Stage.venueBook(instrument.id()), 100, new DeliveryOptions().setSendTimeout(2_000))
                .map(answer -> answer.body())
                .otherwise(JsonArray.of())
                .await();
        return books.isEmpty() || !books.getJsonObject(0).containsKey("latencyMicros")
                ? List.of()
                : Stream.of("bids", "asks")
                        .flatMap(side -> books.getJsonObject(0).getJsonArray(side).stream())
                        .map(JsonObject.class::cast)
                        .map(level -> text(
                                new BigDecimal(level.getString("price")), new BigDecimal(level.getString("quantity"))))
                        .toList();
    }

    private static String text(BigDecimal price, BigDecimal size) {
        return size.stripTrailingZeros() + " at " + price.stripTrailingZeros();
    }
}
