package dev.bourse.data.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class PartitionBatcherTest {
    private final List<String> sent = new ArrayList<>();
    private final List<TickBatch> batches = new ArrayList<>();
    private int credit = Integer.MAX_VALUE;
    private int shed;
    private int conflated;
    private long offered;
    /** Position of the feed in each batch, which is the number of offered ticks. */
    private final List<Long> passed = new ArrayList<>();

    private final BatchOutput output = new BatchOutput() {
        @Override
        public boolean ready() {
            return credit > 0;
        }

        @Override
        public Map<String, FeedPosition> positions() {
            return Map.of("feed", new FeedPosition(Map.of("offered", offered)));
        }

        @Override
        public void send(
                long watermark,
                long ingestedNanos,
                Map<String, FeedPosition> positions,
                Function<BatchHeader, TickBatch> build) {
            credit--;
            passed.add(Objects.requireNonNull(positions.get("feed")).mark("offered"));
            TickBatch batch = build.apply(new BatchHeader(0, 1, batches.size() + 1, watermark, ingestedNanos, 0));
            batches.add(batch);
            List<String> ticks = new ArrayList<>();
            for (int i = 0; i < batch.size(); i++) {
                ticks.add(batch.instrument(i) + "#" + batch.sequence(i) + "@" + batch.price(i) + "x" + batch.size(i));
            }
            sent.add(watermark + " " + ticks);
        }
    };
    private final PartitionBatcher batcher =
            new PartitionBatcher(new Partitions(1), output, 2, 1, new BatcherCounters() {
                @Override
                public void sent(int ticks) {}

                @Override
                public void shed() {
                    shed++;
                }

                @Override
                public void conflated() {
                    conflated++;
                }

                @Override
                public void blocked() {}
            });

    private boolean offer(OverflowPolicy policy, int instrument, long price) {
        boolean taken = batcher.offer(policy, instrument, 1, 1_000, price, 10, TickFlags.TRADE, 5);
        offered += taken ? 1 : 0;
        return taken;
    }

    @Test
    void aFirstTickWaitsForItsWarmUp() {
        batcher.warmUps().mode(WarmUpQueue.Mode.LIVE);
        assertThat(batcher.offer(OverflowPolicy.SHED, 1, 1, 1_000, 100, 10, 0, 0))
                .isFalse();

        batcher.warmUps().beginRequest(1);
        batcher.warmUps().add(1, WarmUp.of(0, List.of()), batcher.warmUps().position());
        batcher.flush(0);
        offer(OverflowPolicy.SHED, 1, 100);
        batcher.flush(0);

        assertThat(sent).containsExactly("0 [1#0@0x0]", "0 [1#1@100x10]");
    }

    @Test
    void aWarmUpCarriesExactlyTheTicksThatTheHistoryLacked() {
        batcher.warmUps().beginRequest(1);
        for (int price = 100; price < 102; price++) {
            offer(OverflowPolicy.BLOCK, 1, price);
            offer(OverflowPolicy.BLOCK, 2, price);
        }
        offer(OverflowPolicy.BLOCK, 1, 102);

        batcher.warmUps()
                .add(1, WarmUp.of(0, List.of()), batches.getFirst().header().sequence());
        batcher.flush(0);

        assertThat(sent).endsWith("0 [1#3@102x10]", "0 [1#0@0x0, 1#0@101x10, 1#0@102x10]");
    }

    @Test
    void aBarIsNeverSplitBetweenBatchesOrShed() {
        credit = 0;
        offer(OverflowPolicy.SHED, 1, 100);
        for (BarPrice part : BarPrice.inOrder(true)) {
            assertThat(batcher.offer(OverflowPolicy.SHED, 2, 1, 1_000, 7, 0, part.flags(), 5))
                    .isTrue();
        }
        assertThat(batcher.offer(OverflowPolicy.SHED, 3, 1, 1_000, 7, 0, BarPrice.OPEN.flags(), 5))
                .isFalse();
        credit = 9;
        batcher.flush(9);

        assertThat(sent).containsExactly("0 [1#1@100x10, 2#1@7x0, 2#2@7x0, 2#3@7x0, 2#4@7x0]");
    }

    @Test
    void fullBatchesAreSentAtOnceAndOthersWithTheNextFlush() {
        offer(OverflowPolicy.BLOCK, 1, 100);
        offer(OverflowPolicy.BLOCK, 2, 200);
        offer(OverflowPolicy.BLOCK, 1, 101);
        batcher.watermark(0, 1_000);
        batcher.flush(9);
        batcher.flush(9);

        assertThat(sent).containsExactly("0 [1#1@100x10, 2#1@200x10]", "1000 [1#2@101x10]");
    }

    @Test
    void withBlockATickWithoutRoomIsRefusedAndKeepsItsSequence() {
        credit = 0;
        assertThat(List.of(
                        offer(OverflowPolicy.BLOCK, 1, 100),
                        offer(OverflowPolicy.BLOCK, 1, 101),
                        offer(OverflowPolicy.BLOCK, 1, 102)))
                .containsExactly(true, true, false);
        credit = 9;
        assertThat(offer(OverflowPolicy.BLOCK, 1, 102)).isTrue();
        batcher.flush(9);

        assertThat(sent).containsExactly("0 [1#1@100x10, 1#2@101x10]", "0 [1#3@102x10]");
    }

    @Test
    void withShedATickWithoutRoomIsDroppedWithoutAGap() {
        credit = 0;
        for (int price = 100; price < 105; price++) {
            assertThat(offer(OverflowPolicy.SHED, 1, price)).isTrue();
        }
        credit = 9;
        offer(OverflowPolicy.SHED, 1, 105);
        batcher.flush(9);

        assertThat(sent).containsExactly("0 [1#1@100x10, 1#2@101x10]", "0 [1#3@105x10]");
        assertThat(shed).isEqualTo(3);
    }

    @Test
    void withConflateTicksWithoutRoomAreMergedByInstrument() {
        credit = 0;
        for (int price = 100; price < 104; price++) {
            offer(OverflowPolicy.CONFLATE, 1, price);
            offer(OverflowPolicy.CONFLATE, 2, price + 100);
        }
        credit = 9;
        offer(OverflowPolicy.CONFLATE, 1, 104);
        batcher.flush(9);

        assertThat(sent).containsExactly("0 [1#1@100x10, 2#1@200x10]", "0 [1#2@103x30, 2#2@203x30]", "0 [1#3@104x10]");
        assertThat(conflated).isEqualTo(4);
    }

    @Test
    void aBatchWithoutTicksIsSentAfterAMinuteOrTwoHeartbeats() {
        batcher.watermark(0, 59_999);
        batcher.flush(9);
        batcher.watermark(0, 60_000);
        batcher.flush(9);
        batcher.watermark(0, 60_001);
        batcher.flush(9);
        batcher.heartbeat(9);
        batcher.heartbeat(9);

        assertThat(sent).containsExactly("60000 []", "60001 []");
    }

    @Test
    void aNewOwnerContinuesTheSequencesAndTheWatermark() {
        batcher.resume(new long[] {0, 2}, 70_000);
        offer(OverflowPolicy.BLOCK, 1, 100);
        batcher.offer(OverflowPolicy.BLOCK, 2, 77, 1_000, 5, 10, TickFlags.TRADE, 5);
        batcher.flush(9);
        batcher.watermark(0, 60_000);
        batcher.flush(9);

        assertThat(sent).containsExactly("70000 [1#3@100x10, 2#77@5x10]");
    }

    @Test
    void thePositionOfABatchExcludesLaterMergedTicks() {
        credit = 0;
        for (int price = 100; price < 104; price++) {
            offer(OverflowPolicy.CONFLATE, 1, price);
        }
        offer(OverflowPolicy.CONFLATE, 2, 200);
        offer(OverflowPolicy.CONFLATE, 3, 300);
        credit = 1;
        batcher.flush(9);
        offer(OverflowPolicy.CONFLATE, 2, 201);
        offer(OverflowPolicy.CONFLATE, 2, 202);
        credit = 2;
        batcher.flush(9);

        assertThat(sent)
                .containsExactly(
                        "0 [1#1@100x10, 1#2@101x10]", "0 [1#3@103x20, 2#1@200x10, 3#1@300x10]", "0 [2#2@202x20]");
        assertThat(passed).containsExactly(2L, 6L, 8L);
    }

    @Property
    void sequencesHaveNoGapsOrRepetitionsWithAnyPolicy(
            @ForAll List<@IntRange(min = 0, max = 9) Integer> steps, @ForAll OverflowPolicy policy) {
        PartitionBatcherTest fresh = new PartitionBatcherTest();
        for (int step : steps) {
            fresh.credit = step < 3 ? 1 : 0;
            fresh.offer(policy, step % 4, 100 + step);
        }
        fresh.credit = Integer.MAX_VALUE;
        fresh.batcher.flush(9);
        Map<Integer, Long> last = new HashMap<>();
        for (TickBatch batch : fresh.batches) {
            for (int i = 0; i < batch.size(); i++) {
                long before = last.getOrDefault(batch.instrument(i), 0L);
                assertThat(batch.sequence(i)).isEqualTo(before + 1);
                last.put(batch.instrument(i), before + 1);
            }
        }
        assertThat(fresh.batcher.holdsTicks()).isFalse();
    }
}
