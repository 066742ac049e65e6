package dev.bourse.web.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalReason;
import dev.bourse.market.message.StateField;
import dev.bourse.web.StateBatches;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All instruments have a tick of a cent, and cost 10.00 five minutes ago. */
class SignalRankingTest {
    private final MarketView market = new MarketView();
    private final SignalLog log = new SignalLog();
    private final ConflatingBuffer updates = new ConflatingBuffer();
    private long sequence;
    private long now;

    @BeforeEach
    void instruments() {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(100)), market, log);
    }

    private void state(int id, long cents) {
        updates.live(new StateBatches().state(id, ++sequence, now, cents).batch(), now);
        updates.drainTo(market, log);
        long[] state = Objects.requireNonNull(market.state(id)).record();
        state[StateField.CHANGE_5M.ordinal()] = (cents - 1_000) * 1_000;
        state[StateField.SPREAD.ordinal()] = StateField.ABSENT;
        state[StateField.RELATIVE_VOLUME.ordinal()] = id == 99 ? 400_0000 : StateField.ABSENT;
    }

    private void signal(int id, String engine, long cents, long strength, Signal.Input... inputs) {
        state(id, cents);
        Signal.Source source = new Signal.Source(engine, "1");
        Signal.Cause cause = new Signal.Cause(sequence, now);
        log.append(new Signal(id, "S" + id, source, "NEW_HIGH", strength, cause, List.of(inputs)), market);
    }

    private List<String> after(long millis) {
        now += millis;
        log.ranking().refresh(now, market);
        return log.ranking().rows().stream().map(row -> row.signal().symbol()).toList();
    }

    @Test
    void signalsOfAllEnginesAreRankedByMoveVolumeAndNewsAndNotByTheirOwnStrength() {
        log.ranking().explainBy((symbol, time) -> Optional.of("A takeover").filter(_ -> symbol.equals("S3")));
        signal(1, "reversion", 1_010, 1_000_000);
        signal(2, "own", 970, 0);
        signal(3, "model", 1_025, 5_000);
        signal(99, "range", 1_020, 1);

        assertThat(after(0)).containsExactly("S3", "S99", "S2", "S1");
        assertThat(log.ranking().rows().getFirst().headline()).contains("A takeover");
    }

    @Test
    void aMoveOfTwoTicksIsNotRankedButStaysInTheLog() {
        signal(1, "own", 1_002, 0);
        signal(2, "reversion", 1_050, 48_000, new Signal.Input("mean", 1_051, 2));
        signal(3, "crossover", 1_050, 1, new Signal.Input("long", 1_049, 2));
        Signal.Input breakout = new Signal.Input(SignalReason.BREAKOUT, 5, 0);
        Signal.Input high = new Signal.Input("maximum", 1_049, 2);
        signal(4, "range", 1_050, 1, high, new Signal.Input("minimum", 1_048, 2), breakout);
        signal(5, "own", 1_003, 0);
        signal(6, "range", 1_050, 1, high, new Signal.Input("minimum", 1_000, 2));
        signal(7, "range", 1_050, 1, high, new Signal.Input("minimum", 1_000, 2), breakout);

        assertThat(after(0)).containsExactly("S7", "S5");
        assertThat(log.next()).isEqualTo(7);
    }

    @Test
    void aSignalAgainstTheMoveOfFiveMinutesIsNotRanked() {
        signal(1, "reversion", 1_050, 48_000, new Signal.Input("mean", 1_060, 2));
        signal(2, "reversion", 1_050, 48_000, new Signal.Input("mean", 1_040, 2));

        assertThat(after(0)).containsExactly("S2");
    }

    @Test
    void aHeadlineAboutASectorIsOneRow() {
        log.ranking().explainBy((symbol, time) -> Optional.of("Costs fall").filter(_ -> !symbol.equals("S4")));
        IntStream.rangeClosed(1, 4).forEach(id -> signal(id, "own", 1_010 + id, 0));
        assertThat(after(0)).containsExactly("S3", "S4");

        signal(5, "own", 1_015, 0);
        assertThat(after(SignalRanking.REFRESH_MILLIS)).containsExactly("S3", "S4");
    }

    @Test
    void theSignalsOfOneMoveAreOneRow() {
        signal(1, "range", 1_020, 0);
        signal(1, "reversion", 1_020, 0);
        signal(1, "own", 1_040, 0);

        assertThat(after(0)).containsExactly("S1");
        assertThat(log.ranking().rows().getFirst().change()).isEqualTo(400);
        assertThat(log.ranking().rows().getFirst().engines()).containsExactly("own", "range", "reversion");
    }

    @Test
    void rowsStayLongEnoughToBeReadAndAreReplacedAFewAtATime() {
        IntStream.range(0, 10).forEach(id -> signal(id, "own", 1_010, 0));
        List<String> first = after(0);
        IntStream.range(10, 90).forEach(id -> signal(id, "own", 1_100, 0));

        assertThat(after(SignalRanking.READING_MILLIS - SignalRanking.REFRESH_MILLIS))
                .isEqualTo(first);
        List<String> second = after(SignalRanking.REFRESH_MILLIS);
        assertThat(second).filteredOn(first::contains).hasSize(SignalRanking.ROWS - SignalRanking.MAX_REPLACED);
        assertThat(after(SignalRanking.REFRESH_MILLIS - 1)).isEqualTo(second);
    }

    /** Replaces the minute bars of all instruments. Each bar has one price, and the first starts at time 0. */
    private void bars(long... cents) {
        List<Bar> bars = IntStream.range(0, cents.length)
                .mapToObj(minute -> {
                    Bar bar = StateBatches.bar(minute, "100.00", 1);
                    BigDecimal price = BigDecimal.valueOf(cents[minute], 2);
                    return new Bar(
                            bar.start(),
                            bar.end(),
                            Optional.of(new Bar.Prices(price, price, price, price)),
                            bar.totals());
                })
                .toList();
        log.ranking().verifyBy((instrument, period, limit, reply) -> reply.accept(bars));
    }

    @Test
    void aCancelledPrintIsDroppedFromTheRankingButStaysInTheLog() {
        after(60_000);
        signal(1, "own", 10_000, 0);
        bars(1_000, 10_000);
        assertThat(after(60_000)).containsExactly("S1");
        state(1, 1_000);
        bars(1_000, 10_000, 1_000);
        assertThat(after(60_000)).as("a spike that reverted is a real move").containsExactly("S1");

        state(1, 1_000);
        bars(1_000, 1_000, 1_000);

        assertThat(after(SignalRanking.REFRESH_MILLIS)).isEmpty();
        assertThat(log.next()).isEqualTo(1);
        signal(1, "own", 1_020, 0);
        bars(1_000, 1_000, 1_000, 1_020);
        assertThat(after(SignalRanking.REFRESH_MILLIS)).containsExactly("S1");
    }

    @Test
    void aMoveWithoutMinuteBarsIsRankedButADerivedTopicIsNot() {
        bars();
        signal(1, "own", 1_100, 0);
        state(2, 1_500);
        Signal.Source source = new Signal.Source("own", "1");
        log.append(new Signal(2, "^INDEX", source, "UP", 0, new Signal.Cause(2, now), List.of()), market);

        assertThat(after(0)).containsExactly("S1");
    }

    @Test
    void aMoveThatBeganAtACancelledPrintIsDropped() {
        after(60_000);
        signal(1, "own", 100, 0);
        bars(100, 100);

        assertThat(after(SignalRanking.REFRESH_MILLIS)).isEmpty();
    }

    @Test
    void aSignalThatOvertakesItsStateIsMeasuredByThatState() {
        state(1, 1_000);
        after(61_000);
        log.append(
                new Signal(1, "S1", new Signal.Source("own", "1"), "UP", 0, new Signal.Cause(2, now), List.of()),
                market);
        state(1, 1_050);

        assertThat(after(SignalRanking.REFRESH_MILLIS)).containsExactly("S1");
        assertThat(log.ranking().rows().getFirst().change()).isEqualTo(500);
    }

    @Test
    void anOldEventGivesWayAndIsThenForgotten() {
        signal(1, "own", 1_100, 0);
        after(600_000);
        signal(2, "own", 1_010, 0);
        assertThat(after(400_000)).containsExactly("S2", "S1");

        signal(2, "own", 1_010, 0);
        assertThat(after(5_000)).containsExactly("S2");
    }

    @Test
    void aDailyBarMovesFromThePreviousClose() {
        long day = 86_400_000;
        updates.live(
                new StateBatches()
                        .state(1, 1, day - 1, 10_320)
                        .previousClose(8_000)
                        .session(day, day)
                        .batch(),
                0);
        updates.drainTo(market, log);
        log.append(
                new Signal(1, "S1", new Signal.Source("own", "1"), "UP", 0, new Signal.Cause(1, day - 1), List.of()),
                market);

        assertThat(after(0)).containsExactly("S1");
        assertThat(log.ranking().rows().getFirst().change()).isEqualTo(2_900);
    }
}
