package dev.bourse.web.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.web.StateBatches;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConflatingBufferTest {
    private final MarketView market = new MarketView();
    private final SignalLog log = new SignalLog();
    private final ConflatingBuffer updates = new ConflatingBuffer();

    @BeforeEach
    void threeInstruments() {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(3)), market, log);
    }

    @Test
    void onlyTheNewestStateOfAnInstrumentIsPassedOn() {
        updates.live(
                new StateBatches()
                        .state(1, 1, 10, 101)
                        .state(1, 2, 11, 102)
                        .state(1, 3, 12, 103)
                        .batch(),
                0);
        updates.drainTo(market, log);
        assertThat(market.value(1, RowColumn.LAST)).isEqualTo(103);
        assertThat(market.version()).isEqualTo(1);
        assertThat(updates.conflated()).isEqualTo(2);
    }

    @Test
    void anAnswerDoesNotReplaceNewerLiveStates() {
        updates.live(new StateBatches().state(1, 5, 15, 105).batch(), 0);
        updates.latest(
                new StateBatches().state(1, 4, 14, 104).state(2, 9, 14, 109).batch());
        updates.drainTo(market, log);
        assertThat(market.value(1, RowColumn.LAST)).isEqualTo(105);
        assertThat(market.value(2, RowColumn.LAST)).isEqualTo(109);
    }

    @Test
    void statesOfALaterEpochReplaceThoseOfAnEarlierOne() {
        updates.live(new StateBatches().state(1, 500, 15, 105).batch(header(7)), 0);
        updates.live(new StateBatches().state(1, 1, 16, 106).batch(header(8)), 0);
        updates.live(new StateBatches().state(1, 501, 17, 107).batch(header(7)), 0);
        updates.drainTo(market, log);
        assertThat(market.value(1, RowColumn.LAST)).isEqualTo(106);
    }

    @Test
    void statesOfUnknownInstrumentsAreCounted() {
        updates.live(new StateBatches().state(17, 1, 10, 101).batch(), 0);
        assertThat(updates.unknownInstruments()).isEqualTo(1);
    }

    @Test
    void instrumentsKeepTheirRowsWhenOthersAreAddedOrRemoved() {
        updates.live(new StateBatches().state(2, 1, 10, 102).batch(), 0);
        updates.signals(List.of(StateBatches.signal(2, 1, "NEW_HIGH")));
        updates.setInstruments(
                InstrumentTable.of(Universe.of(List.of(
                        new Instrument(1, "S00001", 2, 0, 1, 1, 10_000),
                        new Instrument(2, "S00002", 2, 0, 1, 1, 10_000),
                        new Instrument(900, "NEW", 2, 0, 1, 1, 0)))),
                market,
                log);
        int slot = market.instruments().slot(2);
        assertThat(slot).isEqualTo(1);
        assertThat(market.value(slot, RowColumn.LAST)).isEqualTo(102);
        assertThat(market.signalClass(slot)).isEqualTo("NEW_HIGH");
        assertThat(market.hasTick(market.instruments().slot(900))).isFalse();
        updates.signals(List.of(StateBatches.signal(2, 1, "NEW_HIGH")));
        updates.drainTo(market, log);
        assertThat(log.next()).as("the repeated signal is ignored").isEqualTo(1);
    }

    @Test
    void signalsWaitForTheirInstrumentAndKeepTheirOrder() {
        Signal first = StateBatches.signal(2, 1, "NEW_HIGH");
        Signal second = StateBatches.signal(2, 2, "INSIDE");
        MarketView later = new MarketView();
        SignalLog shown = new SignalLog();
        ConflatingBuffer early = new ConflatingBuffer();
        early.signals(List.of(first, second));
        early.drainTo(later, shown);
        assertThat(shown.next()).isZero();

        early.setInstruments(InstrumentTable.of(StateBatches.universe(3)), later, shown);

        assertThat(List.of(shown.get(0), shown.get(1))).containsExactly(first, second);
        assertThat(later.signalClass(2)).as("the newest signal is neutral").isNull();
        early.setInstruments(InstrumentTable.of(StateBatches.universe(4)), later, shown);
        assertThat(shown.next()).isEqualTo(2);
    }

    @Test
    void theOldestSignalsOfUnknownInstrumentsAreDroppedAndCounted() {
        SignalLog shown = new SignalLog();
        ConflatingBuffer early = new ConflatingBuffer();
        for (int sequence = 1; sequence <= 1_030; sequence++) {
            early.signals(List.of(StateBatches.signal(2, sequence, "INSIDE")));
        }
        early.drainTo(new MarketView(), shown);
        assertThat(shown.unknownDropped()).isEqualTo(6);
        early.setInstruments(InstrumentTable.of(StateBatches.universe(3)), new MarketView(), shown);
        assertThat(List.of(shown.next(), shown.get(0).cause().sequence())).containsExactly(1_024L, 7L);
    }

    @Test
    void tooManySignalsReplaceTheOldestAndKeepTheirNumbers() {
        List<Signal> many = new ArrayList<>();
        for (int sequence = 1; sequence <= ConflatingBuffer.SIGNALS + 10; sequence++) {
            many.add(StateBatches.signal(1, sequence, "INSIDE"));
        }
        updates.signals(many);
        updates.drainTo(market, log);
        assertThat(log.next()).isEqualTo(ConflatingBuffer.SIGNALS + 10);
        assertThat(log.oldest()).isEqualTo(10);
        assertThat(log.get(log.oldest()).cause().sequence()).isEqualTo(11);
    }

    @Test
    void aRepeatedSignalIsIgnoredUnlessTheFeedWasRestarted() {
        Signal later = new Signal(
                1, "S00001", new Signal.Source("range", "1"), "INSIDE", 0, new Signal.Cause(1, 99_000), List.of());
        Signal inside = StateBatches.signal(1, 4, "INSIDE");
        Signal high = StateBatches.signal(1, 5, "NEW_HIGH");
        updates.signals(List.of(inside, high, high));
        updates.drainTo(market, log);
        updates.signals(List.of(inside, high, later));
        updates.drainTo(market, log);

        assertThat(log.newest(10, signal -> true)).containsExactly(later, high, inside);
    }

    private static BatchHeader header(long epoch) {
        return new BatchHeader(0, epoch, 1, 0, 1, 1);
    }

    @Test
    void aLaterBatchRestatesAnInstrumentWithTheSameSequenceButAnOlderResponseDoesNot() {
        updates.live(new StateBatches().state(1, 0, 20, 101).numbered(1), 0);
        updates.live(new StateBatches().state(1, 0, 10, 102).numbered(2), 0);
        updates.latest(new StateBatches().state(1, 0, 20, 101).numbered(1));
        updates.drainTo(market, log);
        assertThat(market.value(1, RowColumn.LAST)).isEqualTo(102);
        assertThat(market.cadence().lastTick()).hasValue(10);
    }
}
