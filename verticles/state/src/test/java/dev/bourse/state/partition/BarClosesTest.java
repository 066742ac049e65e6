package dev.bourse.state.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.checkpoint.StateCheckpoint;
import dev.bourse.state.instrument.StateRules;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** In a running system, a bar closes when time has passed its end, and other partitions can read that close. */
class BarClosesTest {
    private static final long START = 1_700_000_040_000L;
    private static final StateRules RULES =
            StateRules.DEFAULT.with(StateRules.DEFAULT.bars().with(List.of(BarIndicator.parse("sma:1@1m"))));
    private static final int A = 0;
    private static final int B = 1;

    private StatePartition partition = withInstruments();
    private long sequence;

    private record Tick(int instrument, long millis, long price, int flags) {
        Tick(int instrument, long millis, long price) {
            this(instrument, millis, price, TickFlags.TRADE);
        }
    }

    @Test
    void theWatermarkClosesTheBarsOfAllInstrumentsWithoutAFurtherTick() {
        assertThat(apply(59_999, new Tick(A, 1_000, 10), new Tick(B, 2_000, 20)))
                .containsExactly("A at 1000: 10, no average", "B at 2000: 20, no average");
        assertThat(apply(60_000)).containsExactly("A closes at 59999: 10, 10", "B closes at 59999: 20, 20");
        assertThat(apply(180_000)).isEmpty();
    }

    @Test
    void aLaterTickClosesTheBarOfItsInstrumentFirst() {
        assertThat(apply(0, new Tick(A, 1_000, 10), new Tick(A, 61_000, 11)))
                .containsExactly("A at 1000: 10, no average", "A closes at 59999: 10, 10", "A at 61000: 11, 10");
        assertThat(apply(62_000)).isEmpty();
    }

    @Test
    void aLateTickCorrectsABarThatHasClosed() {
        apply(60_000, new Tick(A, 58_000, 10));

        assertThat(apply(60_500, new Tick(A, 59_000, 12))).containsExactly("A at 59000: 12, 12");
    }

    @Test
    void theBarsOfADelayedFeedCloseWithItsDelayAlsoAfterARestart() {
        apply(901_000);
        assertThat(apply(902_000, new Tick(A, 1_000, 10))).containsExactly("A at 1000: 10, no average");
        restart();

        assertThat(apply(959_999)).isEmpty();
        assertThat(apply(960_000)).containsExactly("A closes at 59999: 10, 10");
    }

    @Test
    void theBarOfADerivedTopicWaitsForItsLastValue() {
        makeTopic(B);
        apply(59_100, new Tick(B, 58_999, 10));

        assertThat(apply(60_100)).isEmpty();
        assertThat(apply(60_200, new Tick(B, 59_999, 11))).containsExactly("B closes at 59999: 11, 11");
    }

    @Test
    void theBarOfADerivedTopicClosesByItsOwnWatermarkHoweverFarTheFeedsAreAhead() {
        makeTopic(B);
        assertThat(apply(900_000, new Tick(B, 58_999, 10))).containsExactly("B closes at 58999: 10, no average");
        assertThat(apply(900_000)).isEmpty();
        assertThat(apply(900_000)).isEmpty();

        assertThat(apply(900_000, new Tick(B, 59_999, 0, TickFlags.TOPIC_WATERMARK)))
                .containsExactly("B closes at 59999: 10, 10");
    }

    @Test
    void aPauseClosesNoBarThatHasNotEndedAndDoesNotShortenALaterWait() {
        makeTopic(B);
        apply(61_000);
        apply(119_000, new Tick(A, 1_000, 10), new Tick(B, 118_999, 20));
        apply(119_000);
        assertThat(apply(119_000)).isEmpty();
        assertThat(partition.hasReached(B, START + 120_000, START + 119_000)).isFalse();

        assertThat(apply(120_000)).containsExactly("A closes at 59999: 10, 10");
        assertThat(apply(120_000)).isEmpty();
    }

    @Test
    void aBarOfAFileGivesOneStateWithItsClose() {
        int part = TickFlags.BAR_PART | TickFlags.NO_VOLUME;

        assertThat(apply(
                        59_999,
                        new Tick(A, 59_999, 10, part),
                        new Tick(A, 59_999, 14, part | TickFlags.NO_LAST),
                        new Tick(A, 59_999, 12, TickFlags.BAR_CLOSE)))
                .containsExactly("A closes at 59999: 12, 12");
        assertThat(partition.hasReached(A, START + 60_000, START + 59_999)).isTrue();
        assertThat(apply(60_000)).isEmpty();
    }

    @Test
    void othersReadAnInstrumentAsItWasAtACloseOnceItHasReachedIt() {
        apply(59_000, new Tick(A, 1_000, 10), new Tick(B, 2_000, 20));
        assertThat(partition.hasReached(A, START + 60_000, START + 59_000)).isFalse();

        apply(130_000, new Tick(A, 61_000, 11), new Tick(A, 121_000, 12));

        assertThat(partition.hasReached(A, START + 60_000, START + 130_000)).isTrue();
        assertThat(describe(partition.before(START + 60_000, List.of(A, B, 7))))
                .containsExactly("A at 59999: 10, 10", "B at 59999: 20, 20");
    }

    private void makeTopic(int instrument) {
        partition.remove(instrument);
        partition.add(new Instrument(instrument, "^TOPIC", 0, 0, 1, 1, 0));
    }

    private void restart() {
        StateCheckpoint checkpoint = new StateCheckpoint(partition, 0);
        checkpoint.step(Integer.MAX_VALUE);
        partition = new StatePartition(0, new Partitions(1), RULES);
        StateCheckpoint.restore(checkpoint.bytes(), partition);
    }

    private static StatePartition withInstruments() {
        StatePartition partition = new StatePartition(0, new Partitions(1), RULES);
        partition.add(new Instrument(A, "A", 0, 0, 1, 1, 0));
        partition.add(new Instrument(B, "B", 0, 0, 1, 1, 0));
        return partition;
    }

    private List<String> apply(long watermark, Tick... ticks) {
        TickBatchBuilder builder = new TickBatchBuilder(8);
        for (Tick tick : ticks) {
            builder.add(tick.instrument, ++sequence, START + tick.millis, tick.price, 1, tick.flags, 0);
        }
        TickBatch batch = builder.build(new BatchHeader(0, 1, ++sequence, START + watermark, 0, 0));
        return describe(partition.apply(batch));
    }

    private static List<String> describe(StatePartition.Applied applied) {
        StateBatch states = applied.batch(new BatchHeader(0, 1, 1, 0, 0, 0));
        return IntStream.range(0, states.size())
                .mapToObj(row -> {
                    long average = states.value(row, states.layout().firstIndicatorColumn());
                    return (states.instrument(row) == A ? "A" : "B")
                            + (StateDecimals.isClose(states.value(row, StateField.DECIMALS)) ? " closes at " : " at ")
                            + (states.value(row, StateField.TIME) - START) + ": " + states.value(row, StateField.LAST)
                            + ", " + (average == StateField.ABSENT ? "no average" : average / 10_000);
                })
                .toList();
    }
}
