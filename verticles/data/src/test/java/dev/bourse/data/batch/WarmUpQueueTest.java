package dev.bourse.data.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** A logged warm-up and the ticks after it together have each tick of the instrument exactly once. */
final class WarmUpQueueTest {
    private static final int INSTRUMENTS = 6;

    private WarmUpQueue queue = newQueue();
    private final List<TickBatch> log = new ArrayList<>();

    @Property(tries = 500)
    void aWarmUpIsFollowedByExactlyTheTicksThatTheHistoryLacked(@ForAll long seed) {
        Random random = new Random(seed);
        queue = newQueue();
        log.clear();
        long stored = 0;
        for (int request = 0; request < 20; request++) {
            disturb(random);
            int[] instruments = random.ints(3, 0, INSTRUMENTS).distinct().toArray();
            IntStream.of(instruments).forEach(queue::beginRequest);
            disturb(random);
            stored = Math.max(stored, random.nextLong(queue.position(), log.size() + 1L));
            for (int instrument : instruments) {
                queue.add(instrument, WarmUp.of(0, List.of()), stored);
            }
            disturb(random);
            List<TickBatch> lacking = List.copyOf(log.subList((int) stored, log.size()));

            log.add(queue.next(header()));

            for (int instrument : instruments) {
                assertThat(prices(Stream.of(log.getLast()), instrument))
                        .isEqualTo(prices(lacking.stream().filter(batch -> !batch.isSeed()), instrument));
            }
            if (random.nextInt(5) == 0) {
                queue.endRequests();
            }
        }
    }

    @Test
    void theRequestsOfABacklogShareOnePosition() {
        trade(0);
        assertThat(warmUp(0)).isEqualTo(1);
        trade(1);

        assertThat(warmUp(1)).isEqualTo(1);
    }

    @Test
    void theHistoryMustHaveALaterCorrection() {
        warmUp(0);
        queue.corrected(1);
        trade(1);

        assertThat(warmUp(1)).isEqualTo(2);
    }

    @Test
    void aSecondWarmUpOfAnInstrumentNeedsTheLatestTicks() {
        warmUp(0);
        trade(0);

        assertThat(warmUp(0)).isEqualTo(2);
    }

    private static WarmUpQueue newQueue() {
        return new WarmUpQueue(new Sequences(new Partitions(1)));
    }

    /** Returns the batch that the history had to store. */
    private long warmUp(int instrument) {
        queue.beginRequest(instrument);
        long position = queue.position();
        queue.add(instrument, WarmUp.of(0, List.of()), position);
        log.add(queue.next(header()));
        return position;
    }

    private void disturb(Random random) {
        while (random.nextBoolean()) {
            int instrument = random.nextInt(INSTRUMENTS);
            if (random.nextInt(10) == 0) {
                queue.corrected(instrument);
            }
            trade(instrument);
        }
    }

    private void trade(int instrument) {
        TickBatchBuilder ticks = new TickBatchBuilder(1);
        ticks.add(instrument, 1, log.size(), log.size(), 1, TickFlags.TRADE, 0);
        log.add(queue.sent(ticks.build(header())));
    }

    private BatchHeader header() {
        return new BatchHeader(0, 1, log.size() + 1L, 0, 0, 0);
    }

    private static List<Long> prices(Stream<TickBatch> batches, int instrument) {
        return batches.flatMap(batch -> IntStream.range(0, batch.size())
                        .filter(at -> batch.instrument(at) == instrument && batch.payload(at) == null)
                        .mapToObj(batch::price))
                .toList();
    }
}
