package dev.bourse.state.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Engines can ask for indicators and bars while a partition runs, and the states of ticks stay the same. */
class RequestedInputsTest {
    private static final int BATCHES = 80;
    private static final List<BarInput> INPUTS = Stream.of("ema_3_2m", "sma_1_1m", "bars_3_1m", "bars_2_4t")
            .map(name -> BarInput.named(name).orElseThrow())
            .toList();

    @Property(tries = 20)
    void anIndicatorThatIsRequestedLaterHasTheValuesOfADeclaredOne(
            @ForAll @IntRange(max = BATCHES) int point, @ForAll long seed) {
        StateRules rules =
                StateRules.DEFAULT.with(StateRules.DEFAULT.bars().with(List.of(BarIndicator.parse("ema:3@2m"))));
        StatePartition declared = partition(rules);
        StatePartition requesting = partition(StateRules.DEFAULT);
        StatePartition plain = partition(StateRules.DEFAULT);
        for (TickBatch ticks : ticks(seed)) {
            requesting.request(ticks.header().sequence() > point ? INPUTS : List.of());
            StateBatch expected = apply(declared, ticks);
            StateBatch states = apply(requesting, ticks);

            StateBatch unchanged = apply(plain, ticks);
            assertThat(rowsOfTicks(states)).hasSize(unchanged.size());
            for (int tick = 0; tick < unchanged.size(); tick++) {
                int row = rowsOfTicks(states)[tick];
                assertThat(record(states, row)).isEqualTo(record(unchanged, tick));
                if (ticks.header().sequence() > point + 1) {
                    int column = rules.layout().firstIndicatorColumn();
                    assertThat(states.bars().of(row, 0))
                            .containsExactly(expected.value(rowsOfTicks(expected)[tick], column));
                }
            }
        }
    }

    private static int[] rowsOfTicks(StateBatch states) {
        return IntStream.range(0, states.size())
                .filter(row -> !StateDecimals.isClose(states.value(row, StateField.DECIMALS)))
                .toArray();
    }

    private static long[] record(StateBatch states, int row) {
        long[] record = new long[states.layout().stride()];
        states.copyRecord(row, record, 0);
        return record;
    }

    @Property(tries = 20)
    void aWindowEndsWithTheBarOfTheIndicatorsWhichHasEnded(@ForAll long seed) {
        StatePartition partition = partition(StateRules.DEFAULT);
        partition.request(INPUTS);
        long newest = 0;
        for (TickBatch ticks : ticks(seed)) {
            StateBatch states = apply(partition, ticks);
            for (int row = 0; row < states.size(); row++) {
                newest = Math.max(newest, states.value(row, StateField.TIME));
                long[] window = states.bars().of(row, 2);
                if (window.length > 0) {
                    assertThat(window[2] + 60_000).isLessThanOrEqualTo(newest + 1);
                    assertThat(Double.longBitsToDouble(window[4 * 3 + 2]))
                            .isEqualTo(states.bars().of(row, 1)[0] / 1e6);
                }
            }
        }
    }

    @Property(tries = 20)
    void aRestoredPartitionSendsTheSameValues(@ForAll @IntRange(max = BATCHES) int point, @ForAll long seed) {
        List<TickBatch> ticks = ticks(seed);
        StatePartition original = partition(StateRules.DEFAULT);
        original.request(INPUTS);
        ticks.subList(0, point).forEach(original::apply);
        StateCheckpoint checkpoint = new StateCheckpoint(original, 0);
        checkpoint.step(Integer.MAX_VALUE);
        StatePartition successor = new StatePartition(0, new Partitions(1), StateRules.DEFAULT);
        StateCheckpoint.restore(checkpoint.bytes(), successor);

        for (TickBatch batch : ticks.subList(point, BATCHES)) {
            byte[] sent = BatchCodec.encode(apply(successor, batch));
            assertThat(BatchCodec.decode(ByteBuffer.wrap(sent))).isEqualTo(apply(original, batch));
        }
    }

    private static StatePartition partition(StateRules rules) {
        StatePartition partition = new StatePartition(0, new Partitions(1), rules);
        partition.add(new Instrument(0, "ACME", 2, 0, 1, 1, 0));
        return partition;
    }

    private static StateBatch apply(StatePartition partition, TickBatch ticks) {
        return partition.apply(ticks).batch(ticks.header());
    }

    /** Trades, some of them late, and cancels of earlier ones. */
    private static List<TickBatch> ticks(long seed) {
        Random random = new Random(seed);
        List<TickBatch> batches = new ArrayList<>();
        List<long[]> trades = new ArrayList<>();
        long time = 1_700_000_000_000L;
        long sequence = 0;
        for (int number = 1; number <= BATCHES; number++) {
            TickBatchBuilder builder = new TickBatchBuilder(3);
            for (int tick = 0; tick < 3; tick++) {
                time += 1 + random.nextInt(8_000);
                boolean cancels = trades.size() > 10 && random.nextInt(15) == 0;
                long[] trade = cancels
                        ? trades.remove(random.nextInt(trades.size()))
                        : new long[] {time - (random.nextInt(8) == 0 ? 4_000 : 0), random.nextInt(9_900, 10_100)};
                if (!cancels) {
                    trades.add(trade);
                }
                builder.add(0, ++sequence, trade[0], trade[1], 5, cancels ? TickFlags.CANCEL : TickFlags.TRADE, number);
            }
            batches.add(builder.build(new BatchHeader(0, 1, number, time - 5_000, number, 0)));
        }
        return batches;
    }
}
