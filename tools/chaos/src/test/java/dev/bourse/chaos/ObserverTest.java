package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.cli.analyse.SignalRow;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.log.LogEntry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The observer counts each signal once, and detects repeated, stale and missing batches. */
class ObserverTest {
    private static final int PARTITION = 3;

    @Test
    void repeatedAndStaleBatchesAreCountedAndMissingOnesAreReadFromTheLog() {
        try (TestNode node = TestNode.alone()) {
            node.node().logs().signals().open(PARTITION, 5).await();
            for (long sequence = 1; sequence <= 4; sequence++) {
                SignalBatch batch = batch(5, sequence);
                node.node()
                        .logs()
                        .signals()
                        .append(
                                PARTITION,
                                5,
                                List.of(new LogEntry(sequence, BatchCodec.encode(batch), new byte[0])),
                                Optional.empty())
                        .await();
            }
            Observer observer = Observer.on(node.node()).await();
            await().until(() -> observer.count().signals(), equalTo(4L));

            publish(node, batch(5, 4));
            publish(node, batch(4, 5));
            publish(node, batch(5, 5));
            publish(node, batch(5, 5));

            await().until(observer::count, equalTo(new Observer.Count(5, 1, 1, 0, 0)));
            LongList hashes = new LongList();
            for (long sequence = 1; sequence <= 5; sequence++) {
                hashes.addHash(SignalRow.of(signal(sequence)));
            }
            assertThat(observer.rows().keySet()).containsExactly("AAA");
            assertThat(LongList.mismatch(observer.rows().getOrDefault("AAA", new LongList()), hashes))
                    .isEqualTo(-1);
        }
    }

    private static void publish(TestNode node, SignalBatch batch) {
        node.node().vertx().eventBus().publish(Stage.SIGNALS.address(PARTITION), batch);
    }

    private static SignalBatch batch(long epoch, long sequence) {
        return new SignalBatch(new BatchHeader(PARTITION, epoch, sequence, 0, 0, 0), List.of(signal(sequence)));
    }

    private static Signal signal(long sequence) {
        return new Signal(
                7,
                "AAA",
                new Signal.Source("range", "1"),
                "NEW_HIGH",
                10_000,
                new Signal.Cause(sequence, 1_700_000_000_000L),
                List.of());
    }
}
