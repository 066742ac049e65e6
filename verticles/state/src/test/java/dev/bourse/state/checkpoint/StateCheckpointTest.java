package dev.bourse.state.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.bar.BarRules;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** A new owner that starts from a checkpoint sends the same bytes as the previous owner would have sent. */
class StateCheckpointTest {
    private static final long START = 1_700_000_000_000L;
    private static final int INSTRUMENTS = 5;
    private static final int BATCHES = 60;

    /** A partition and everything that it sends. */
    static final class Run {
        private final StatePartition partition = new StatePartition(0, new Partitions(1), StateRules.DEFAULT);
        private final List<byte[]> sent = new ArrayList<>();
        private long watermark = Long.MIN_VALUE;

        static Run empty() {
            Run run = new Run();
            for (int id = 0; id < INSTRUMENTS; id++) {
                run.partition.add(new Instrument(id, "S" + id, 2, 0, 1, 1, 0));
            }
            return run;
        }

        static Run restored(byte[] checkpoint) {
            Run run = new Run();
            run.watermark = StateCheckpoint.restore(checkpoint, run.partition);
            return run;
        }

        void apply(TickBatch ticks) {
            partition.closes().interval(60_000);
            BatchHeader header = ticks.header();
            watermark = Math.max(watermark, header.watermark());
            BatchHeader own = new BatchHeader(0, 9, header.sequence(), watermark, header.ingestedNanos(), 0);
            sent.add(BatchCodec.encode(partition.apply(ticks).batch(own)));
        }

        byte[] checkpoint() {
            return checkpoint(Integer.MAX_VALUE);
        }

        byte[] checkpoint(int step) {
            StateCheckpoint checkpoint = new StateCheckpoint(partition, watermark);
            boolean written = checkpoint.step(step);
            while (!written) {
                written = checkpoint.step(step);
            }
            return checkpoint.bytes();
        }
    }

    @Property(tries = 60)
    void aRestoredPartitionSendsTheSameBytesAsTheOriginal(
            @ForAll @IntRange(min = 0, max = BATCHES) int point, @ForAll long seed) {
        List<TickBatch> ticks = ticks(seed);
        Run original = Run.empty();
        ticks.subList(0, point).forEach(original::apply);
        Run successor = Run.restored(original.checkpoint());
        for (TickBatch batch : ticks.subList(point, BATCHES)) {
            original.apply(batch);
            successor.apply(batch);
        }

        assertThat(successor.sent)
                .usingElementComparator(Arrays::compare)
                .isEqualTo(original.sent.subList(point, BATCHES));
        assertThat(successor.checkpoint()).isEqualTo(original.checkpoint());
    }

    @Test
    void statesSurviveARestartWithOtherIndicatorsBarsLookbacksLatenessAndHolidays() {
        TradingCalendar edited =
                TradingCalendar.parse("test", "zone UTC\ndays monday-sunday\nsession 00:00-24:00\nholiday 2030-01-01");
        BarRules bars =
                BarRules.DEFAULT.plus(List.of("2m", "1h:500")).with(List.of(BarIndicator.parse("bollinger:3:2.5@1m")));
        StateRules changed = new StateRules(25, List.of(5, 20), 600_000, 12, 26, 60, edited, bars);
        StatePartition allAlong = new StatePartition(0, new Partitions(1), changed);
        Run before = Run.empty();
        before.partition.forEach(state -> allAlong.add(state.instrument()));
        for (int minute = 0; minute < 30; minute++) {
            TickBatch batch = trade(minute + 1, START + minute * 60_000L, 100 + minute % 7);
            before.apply(batch);
            allAlong.apply(batch);
        }

        StatePartition restarted = new StatePartition(0, new Partitions(1), changed);
        StateCheckpoint.restore(before.checkpoint(), restarted);

        TickBatch late = trade(31, START + 22 * 60_000L + 1, 101);
        assertThat(restarted.apply(late).records())
                .isEqualTo(allAlong.apply(late).records());
        for (BarSize size : bars.kept().keySet()) {
            assertThat(restarted.require(0).bars().newest(size, 100))
                    .isEqualTo(allAlong.require(0).bars().newest(size, 100));
        }
        assertThat(BarRules.parse(bars.toString())).isEqualTo(bars);
    }

    private static TickBatch trade(int sequence, long time, long price) {
        TickBatchBuilder builder = new TickBatchBuilder(1);
        builder.add(0, sequence, time, price, 1, TickFlags.TRADE, 0);
        return builder.build(new BatchHeader(0, 1, sequence, 0, 0, 0));
    }

    @Test
    void theBytesDoNotDependOnTheSizeOfTheSteps() {
        Run run = Run.empty();
        ticks(42).forEach(run::apply);
        assertThat(run.checkpoint(1)).isEqualTo(run.checkpoint());
    }

    @Test
    void aCheckpointOfVersion2IsRejectedWithInstructions() {
        assertThatThrownBy(() -> Run.restored(first("checkpoint"))).hasMessageEndingWith(DataVersion.HOW_TO_UPGRADE);
    }

    private static byte[] first(String name) throws IOException {
        try (InputStream in = StateCheckpointTest.class.getResourceAsStream("/formats/2/" + name + ".bin.gz")) {
            return new GZIPInputStream(Objects.requireNonNull(in, name)).readAllBytes();
        }
    }

    @Test
    void anUnknownVersionIsRejected() {
        byte[] later = Run.empty().checkpoint();
        later[4] = 99;
        assertThatThrownBy(() -> Run.restored(later))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("A newer release wrote it");
    }

    static List<TickBatch> ticks(long seed) {
        Random random = new Random(seed);
        long[] sequences = new long[INSTRUMENTS];
        long time = START;
        List<TickBatch> batches = new ArrayList<>();
        for (int number = 1; number <= BATCHES; number++) {
            time += random.nextInt(20_000);
            int size = random.nextInt(12);
            TickBatchBuilder builder = new TickBatchBuilder(12);
            for (int i = 0; i < size; i++) {
                int instrument = random.nextInt(INSTRUMENTS);
                long late = random.nextInt(8) == 0 ? random.nextInt(7_000) : 0;
                builder.add(
                        instrument,
                        ++sequences[instrument],
                        time - late,
                        10_000 + random.nextInt(-50, 51),
                        1 + random.nextInt(100),
                        TickFlags.TRADE,
                        number);
            }
            batches.add(builder.build(new BatchHeader(0, 1 + number / 20, number, time - 5_000, number, 0)));
        }
        return batches;
    }
}
