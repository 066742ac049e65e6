package dev.bourse.data.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.http.ExactJson;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages in the form of Alpaca's documents. Times are those after 15:00 UTC on 7 March 2025. */
class StockSequenceTest {
    private static final Instrument AAPL =
            new Listing("AAPL", new BigDecimal("0.01"), BigDecimal.ONE).draft().withId(1);
    private static final String CANCEL_OF_FIRST =
            "{'T':'x','x':'V','i':1,'p':10,'s':1,'a':'C','t':'2025-03-07T15:01:00Z'}";

    private final List<LiveTick> passed = new ArrayList<>();
    private StockSequence sequence = after(new StockSequence.Place(0, 0));

    @Test
    void conditionsDecideWhatATradeCountsFor() {
        goLive();

        stream("{'T':'t','i':1,'x':'D','p':10.0051,'s':5,'t':'2025-03-07T15:00:00.1Z','c':['@','I']}");
        stream("{'T':'t','i':1,'x':'Q','p':10,'s':900,'t':'2025-03-07T15:00:00.2Z','c':['@','Q']}");

        assertThat(passed)
                .extracting(LiveTick::price, LiveTick::flags)
                .containsExactly(
                        tuple(100_051L, TickFlags.VOLUME_ONLY | TickFlags.extraDecimals(2, 0)),
                        tuple(1_000L, TickFlags.VOLUME_ONLY | TickFlags.NO_VOLUME));
    }

    @Test
    void aTradeOfBothTheHistoryAndTheStreamCountsOnceAndALateOneIsNotLost() {
        goLive();
        stream(trade(1, "00:10"));
        sequence.disconnected();
        sequence.subscribed();
        stream(trade(4, "00:12"));
        stream(trade(5, "00:13"));

        answer("{'bars':null}");
        assertThat(answer(trades("'n+x='", trade(2, "00:09"), trade(1, "00:10"))))
                .endsWith("start=2025-03-07T15:00:05Z");
        assertThat(answer(trades("null", trade(3, "00:11"), trade(4, "00:12")))).endsWith("page_token=n%2bx%3d");

        assertThat(passed).extracting(LiveTick::size).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void theNextOwnerContinuesAmongTradesOfTheSameTime() {
        goLive();
        stream(trade(1, "00:10"));
        stream(trade(2, "00:10"));
        sequence.add(event(trade(3, "00:10")));
        sequence.drain(_ -> false);

        sequence = after(sequence.place());
        sequence.subscribed();
        stream(trade(2, "00:10"));
        answer("{'bars':[]}");
        answer(trades("null", trade(1, "00:10"), trade(2, "00:10"), trade(3, "00:10")));

        assertThat(passed).extracting(LiveTick::size).containsExactly(1L, 2L, 3L);
    }

    @Test
    void theOlderMinutesOfALongGapComeAsBarsBetweenItsTrades() {
        goLive();
        stream(trade(1, "00:10"));
        sequence.subscribed();

        assertThat(answer(bars(1, 17))).contains("start=2025-03-07T15:01:00Z");
        assertThat(answer(trades("null", trade(1, "00:10"), trade(2, "00:59"))))
                .endsWith("end=2025-03-07T15:00:59.999999999Z");
        answer(bars(3, 17));
        assertThat(answer(trades("null", trade(3, "03:00")))).endsWith("start=2025-03-07T15:03:00Z");

        assertThat(passed)
                .filteredOn(tick -> TickFlags.countsVolume(tick.flags()))
                .extracting(tick ->
                        tick.record() == null ? tick.size() : tick.record().volume())
                .containsExactly(1L, 2L, 101L, 102L, 3L);
    }

    @Test
    void aCorrectionReplacesItsTradeOnceAlthoughTheHistoryTellsItToo() {
        goLive();
        stream(trade(1, "00:10"));
        stream("{'T':'c','x':'V','oi':1,'op':10,'os':1,'oc':['@'],"
                + "'ci':9,'cp':10,'cs':9,'cc':['@'],'t':'2025-03-07T15:00:11Z'}");
        sequence.subscribed();
        answer("{'bars':[]}");
        answer(trades("null", trade(1, "00:10").replace("'T':'t'", "'u':'incorrect'"), trade(9, "00:10")));
        stream("{'T':'x','x':'V','i':9,'p':10,'s':9,'a':'C','t':'2025-03-07T15:00:12Z'}");

        assertThat(passed)
                .extracting(LiveTick::size, LiveTick::flags)
                .containsExactly(
                        tuple(1L, TickFlags.TRADE),
                        tuple(1L, TickFlags.CANCEL),
                        tuple(9L, TickFlags.CORRECTION),
                        tuple(9L, TickFlags.CANCEL));
        assertThat(passed)
                .extracting(LiveTick::time)
                .containsOnly(passed.getFirst().time());
    }

    @Test
    void tradesWithTheSameIdCountAndAreCancelledEachByItself() {
        String twin = trade(1, "00:11").replace("'s':1", "'s':7");
        goLive();
        stream(trade(1, "00:10"));
        stream(twin);

        sequence.subscribed();
        answer("{'bars':[]}");
        answer(trades("null", trade(1, "00:10"), twin));
        stream(CANCEL_OF_FIRST);

        assertThat(passed)
                .extracting(LiveTick::size, LiveTick::flags)
                .containsExactly(tuple(1L, TickFlags.TRADE), tuple(7L, TickFlags.TRADE), tuple(1L, TickFlags.CANCEL));
    }

    @Test
    void aCancellationIsNotDroppedWithTheEventsThatFindNoRoom() {
        goLive();
        stream(trade(1, "00:10"));
        stream(trade(2, "01:00"));

        sequence.add(event(CANCEL_OF_FIRST));
        StockEvent third = event(trade(3, "01:01"));
        IntStream.range(0, StockSequence.MAX_WAITING).forEach(_ -> sequence.add(third));
        answer("{'bars':[]}");
        answer(trades("null", trade(2, "01:00"), trade(3, "01:01")));

        assertThat(passed)
                .extracting(LiveTick::size, LiveTick::flags)
                .endsWith(tuple(3L, TickFlags.TRADE), tuple(1L, TickFlags.CANCEL))
                .hasSize(4);
    }

    @Test
    void theStreamGoesOnIfTheHistoryNeverAnswers() {
        sequence.subscribed();
        stream(trade(1, "00:10"));
        for (int attempt = 1; attempt < TradeSequence.ATTEMPTS; attempt++) {
            assertThat(sequence.requestFailed()).isFalse();
        }
        assertThat(passed).isEmpty();

        assertThat(sequence.requestFailed()).isTrue();
        sequence.drain(passed::add);

        assertThat(passed).hasSize(1);
    }

    private static StockSequence after(StockSequence.Place place) {
        return new StockSequence(
                new AlpacaProtocol("iex"),
                AAPL,
                place,
                new RecordCounters(RejectionListener.NONE),
                () -> Long.MAX_VALUE);
    }

    private void goLive() {
        sequence.subscribed();
        answer("{'bars':[]}");
        answer(trades("null"));
    }

    private void stream(String item) {
        sequence.add(event(item));
        sequence.drain(passed::add);
    }

    /** Returns the path that was requested. */
    private String answer(String json) {
        Venue.Request<IntSupplier> request = sequence.request().orElseThrow();
        var _ = request.reader().apply(parse(json)).getAsInt();
        sequence.drain(passed::add);
        return request.path();
    }

    /** Its size is its id. */
    private static String trade(int id, String time) {
        return "{'T':'t','i':%s,'x':'V','p':10,'s':%s,'t':'2025-03-07T15:%sZ','c':['@']}".formatted(id, id, time);
    }

    private static String trades(String token, String... trades) {
        return "{'trades':[" + String.join(",", trades) + "],'next_page_token':" + token + "}";
    }

    /** The volume of a bar is 100 plus its minute. */
    private static String bars(int firstMinute, int lastMinute) {
        return IntStream.rangeClosed(firstMinute, lastMinute)
                .mapToObj(minute -> "{'t':'2025-03-07T15:%02d:00Z','o':10,'h':12,'l':9,'c':11,'v':%s}"
                        .formatted(minute, 100 + minute))
                .collect(Collectors.joining(",", "{'bars':[", "]}"));
    }

    private static StockEvent event(String item) {
        return AlpacaProtocol.read(parse(item)).orElseThrow();
    }

    private static JsonValue parse(String json) {
        return JsonValue.of(ExactJson.parse(Buffer.buffer(json.replace('\'', '"'))));
    }
}
