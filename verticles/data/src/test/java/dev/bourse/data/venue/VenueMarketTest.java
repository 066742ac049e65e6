package dev.bourse.data.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.chaos.venue.Tape;
import dev.bourse.chaos.venue.VenueApi;
import dev.bourse.data.venue.VenueEvent.Heartbeat;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Numbered;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.data.venue.VenueEvent.Unchecked;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.file.SharedData;
import dev.bourse.platform.http.ExactJson;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VenueMarketTest {
    private static final Listing LISTING = new Listing("BTC/USD", new BigDecimal("0.1"), new BigDecimal("1e-8"));

    private static final long LATEST = 1_800_000_000_000L;

    private final List<String> events = new ArrayList<>();
    private final TradeSequence trades =
            new TradeSequence(10, 1_000, (first, last) -> events.add("missed " + first + "-" + last));
    private final QuoteSequence quotes = new QuoteSequence(() -> events.add("missed quotes"));
    private final VenueMarket market = new VenueMarket(
            new Instrument(1, "A", 0, 0, 1, 1, 0),
            trades,
            quotes,
            new RecordCounters(RejectionListener.NONE),
            () -> LATEST);

    @Test
    void tradesAndQuotesWaitUntilAGapIsFilled() {
        receive(trade(10), trade(11), trade(14), levels(true, 5, 7, new Unchecked()));
        assertThat(events).containsExactly("trade 11");

        assertThat(trades.fill(List.of(trade(13), trade(12), trade(11)))).isEqualTo(2);
        receive(trade(13), levels(false, 4, 8, new Unchecked()), levels(false, 6, 8, new Unchecked()));

        assertThat(events).containsExactly("trade 11", "trade 12", "trade 13", "trade 14", "quote 5 7", "quote 6 7");
    }

    @Test
    void aNewOwnerContinuesAfterTheLastTradeAndQuoteInTheLog() {
        LongStream.of(3, 4, 5).forEach(bid -> market.apply(levels(true, bid, 7, new Unchecked())));
        trades.standBy(trade(20));
        trades.standBy(trade(21));
        trades.standBy(new Trade(22, 1_001, BigDecimal.valueOf(22), BigDecimal.ONE, true));

        trades.continueAfter(20, 1_000);
        quotes.continueAfter(new QuoteSequence.Place(1_000, 1, 0));
        receive(new Heartbeat(22));

        assertThat(events).containsExactly("trade 21", "quote 4 7", "quote 5 7", "trade 22");
    }

    @Test
    void aNewOwnerKeepsTheOrderOfTheStream() {
        market.standBy(trade(11));
        market.apply(levels(true, 3, 7, new Unchecked()));
        market.standBy(trade(12));
        market.apply(levels(true, 4, 7, new Unchecked()));

        trades.continueAfter(10, 1_000);
        receive(new Heartbeat(12));

        assertThat(events).containsExactly("trade 11", "quote 3 7", "trade 12", "quote 4 7");
    }

    @Test
    void theFirstQuoteOfANewOwnerIsPassedOnOnlyIfItsLevelsDifferFromThoseInTheLog() {
        receive(levels(true, 3, 7, new Unchecked()));
        QuoteSequence.Place logged =
                new QuoteSequence.Place(999, 1, quotes.last().levels());
        events.clear();

        quotes.continueAfter(logged);
        receive(levels(true, 4, 7, new Unchecked()), levels(true, 3, 7, new Unchecked()));

        assertThat(events).containsExactly("quote 4 7", "quote 3 7");
    }

    @Test
    void quotesThatDidNotReachTheLogArePassedOnAgain() {
        receive(levels(true, 3, 7, new Unchecked()), levels(true, 4, 7, new Unchecked()));

        quotes.continueAfter(new QuoteSequence.Place(1_000, 1, 0));
        receive(new Heartbeat(10));

        assertThat(events).containsExactly("quote 3 7", "quote 4 7", "quote 4 7");
    }

    @Test
    void theOldestQuotesAreReportedAsMissedIfTooManyWait() {
        LongStream.rangeClosed(0, QuoteSequence.KEPT)
                .forEach(bid -> market.apply(levels(true, bid, 9_999, new Unchecked())));

        receive(new Heartbeat(10));

        assertThat(events).startsWith("quote 1 9999", "missed quotes").hasSize(QuoteSequence.KEPT + 1);
    }

    @Test
    void aTradeFromTheFutureIsRejected() {
        receive(new Trade(11, LATEST + 1, BigDecimal.ONE, BigDecimal.ONE, true), trade(12));

        assertThat(events).containsExactly("trade 12");
    }

    @Test
    void gapsThatCannotBeFilledAreReported() {
        receive(trade(13));
        trades.fill(List.of(trade(12)));
        receive(new Heartbeat(15));
        IntStream.range(0, TradeSequence.ATTEMPTS).forEach(attempt -> trades.fillFailed());
        receive(trade(16), trade(200_000));

        assertThat(events)
                .containsExactly(
                        "missed 11-11",
                        "trade 12",
                        "trade 13",
                        "missed 14-15",
                        "trade 16",
                        "missed 17-199999",
                        "trade 200000");
    }

    @Test
    void tradesWithoutRoomAreFetchedAgain() {
        LongStream.rangeClosed(11, 11L + TradeSequence.MAX_WAITING).forEach(id -> market.apply(trade(id)));
        market.drain(tick -> false);
        assertThat(trades.lastId()).isEqualTo(10);
        assertThat(trades.hasGap()).isFalse();

        market.drain(tick -> true);

        assertThat(trades.lastId()).isEqualTo(10L + TradeSequence.MAX_WAITING);
        assertThat(trades.hasGap()).isTrue();
    }

    @Test
    void aMarketThatIsNumberedAnewContinues() {
        receive(new Trade(1, 100_000, BigDecimal.ONE, BigDecimal.ONE, true), trade(2));

        assertThat(events).containsExactly("trade 1", "trade 2");
    }

    @Test
    void aSnapshotMustReachTheChangesThatWaitForIt() {
        receive(
                levels(false, 3, 9, new Numbered(5, 6)),
                levels(false, 2, 8, new Numbered(7, 9)),
                levels(true, 1, 9, new Numbered(0, 3)),
                levels(true, 1, 9, new Numbered(0, 7)),
                levels(false, 4, 8, new Numbered(11, 11)));

        assertThat(events)
                .containsExactly(
                        "order book updates 4 to 4 are missing",
                        "quote 2 8",
                        "order book updates 10 to 10 are missing");
    }

    @Test
    void aBookThatStaysCrossedGivesNoQuoteAndBecomesInvalid() {
        IntStream.range(0, 200).forEach(change -> receive(levels(change == 0, 9, 8, new Unchecked())));

        assertThat(events).containsExactly("the order book is still crossed");
    }

    /** The numbers are those of the example in Kraken's guide, here without trailing zeros. */
    @Test
    void theChecksumIsThatOfKraken() {
        String bids = """
            45283.5:0.1 45283.4:1.54582015 45282.1:0.1 45281:0.1 45280.3:1.54592586 45279:0.0799
            45277.6:0.03310103 45277.5:0.3 45277.3:1.54602737 45276.6:0.15445238\
            """;
        String asks = """
            45285.2:0.001 45286.4:1.54571953 45286.6:1.54571109 45289.6:1.54560911 45290.2:0.1589066
            45291.8:1.54553491 45294.7:0.04454749 45296.1:0.3538 45297.5:0.09945542 45299.5:0.18772827\
            """;
        String levels = ("'bids':[" + bids + "],'asks':[" + asks + "]")
                .replaceAll("([\\d.]+):([\\d.]+)", "{'price':$1,'qty':$2}")
                .replaceAll("\\s", ",");
        String message = "{'channel':'book','type':'snapshot','data':[{" + levels + ",'checksum':?}]}";

        read(new Kraken(), VenueApi.json(message, 3310070434L));
        assertThat(market.book().isValid()).isTrue();
        read(new Kraken(), VenueApi.json(message, 3310070435L));
        assertThat(events).containsExactly("order book checksum mismatch");
    }

    @Test
    void aLevelOfCoinbaseWithAGarbledNegativeSizeIsEmpty() {
        read(
                new Coinbase(),
                VenueApi.json("{'type':'snapshot','bids':[['6','0.-25'],['5','1'],['4','1']],'asks':[['7','1']]}"));
        read(
                new Coinbase(),
                VenueApi.json("{'type':'l2update','time':'2025-03-04T15:00:05Z','changes':[['buy','5','0.-5']]}"));

        assertThat(events).containsExactly("quote 4 7");
    }

    @Test
    void errorsOfVenuesAndAbsurdNumbersAreNamed() {
        assertThatThrownBy(() -> read(new Kraken(), VenueApi.json("{'success':false,'error':'No pair'}")))
                .hasMessage("No pair");
        assertThatThrownBy(() -> read(new Coinbase(), VenueApi.json("{'type':'error','message':'A','reason':'B'}")))
                .hasMessage("A: B");
        assertThatThrownBy(() -> read(new Binance(), VenueApi.json("{'data':{'e':'trade','t':1e999999999}}")))
                .hasMessageMatching("t must be .*, but is '1E\\+999999999'");
    }

    @Test
    void theBookOfAnInventedRecordingAgreesWithItsQuotes(@TempDir Path folder) throws IOException {
        Path file = SharedData.compressed(folder.resolve("binance.gz"), SharedData.invented("binance.txt"));

        assertBookAgreesWithQuotes(Tape.recorded(file), 4);
    }

    @Test
    @Tag("long")
    void theBookOfARecordingAgreesWithTheQuotesThatBinanceSent() throws IOException {
        assertBookAgreesWithQuotes(Tape.recorded(SharedData.file("crypto/btcusdt_spot_20240808.gz")), 2_463);

        assertThat(events).last().isEqualTo("prices have left the range of the snapshot");
    }

    private void assertBookAgreesWithQuotes(Tape tape, int updates) {
        NavigableMap<Long, List<Level>> quoted = new TreeMap<>();
        Map<Long, List<Level>> built = new HashMap<>();
        VenueBook book = market.book();
        receive(new Levels(
                true,
                0,
                side(tape.book().bids()),
                side(tape.book().asks()),
                new Numbered(0, tape.book().number())));
        for (Tape.Entry entry : tape.entries()) {
            if (entry.change() != null) {
                read(new Binance(), entry.text());
                if (book.isValid() && entry.change().number() > tape.book().number()) {
                    built.put(
                            entry.change().number(),
                            List.of(book.bids(1).getFirst(), book.asks(1).getFirst()));
                }
            } else if (entry.fill() == null) {
                JsonValue quote = parse(entry.text()).get("data");
                quoted.put(
                        quote.get("u").whole(),
                        List.of(
                                new Level(
                                        quote.get("b").decimal(), quote.get("B").decimal()),
                                new Level(
                                        quote.get("a").decimal(), quote.get("A").decimal())));
            }
        }

        assertThat(built.size()).isEqualTo(updates);
        assertThat(built)
                .allSatisfy((number, best) ->
                        assertThat(best).isEqualTo(quoted.floorEntry(number).getValue()));
    }

    private void read(Venue venue, String message) {
        venue.read(LISTING, parse(message)).forEach(this::receive);
    }

    private static JsonValue parse(String message) {
        return JsonValue.of(ExactJson.parse(Buffer.buffer(message)));
    }

    private void receive(VenueEvent... received) {
        for (VenueEvent event : received) {
            market.apply(event).ifPresent(events::add);
            market.drain(tick -> events.add(
                    tick.next() == null
                            ? "trade " + tick.price()
                            : "quote " + tick.price() + " " + tick.next().price()));
        }
    }

    private static Trade trade(long id) {
        return new Trade(id, 1_000, BigDecimal.valueOf(id), BigDecimal.ONE, true);
    }

    private static Levels levels(boolean snapshot, long bid, long ask, VenueEvent.Check check) {
        return new Levels(
                snapshot,
                1_000,
                side(Map.of(BigDecimal.valueOf(bid), BigDecimal.ONE)),
                side(Map.of(BigDecimal.valueOf(ask), BigDecimal.ONE)),
                check);
    }

    private static List<Level> side(Map<BigDecimal, BigDecimal> sizes) {
        return sizes.entrySet().stream()
                .map(level -> new Level(level.getKey(), level.getValue()))
                .toList();
    }
}
