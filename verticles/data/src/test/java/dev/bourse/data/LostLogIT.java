package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.BatchReceiver;
import dev.bourse.platform.bus.BatchSource;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.flow.InboundSequence;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LostLog;
import io.vertx.core.Context;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that was lost with all copies because several processes have failed. Its reader has processed more batches. */
final class LostLogIT {
    private static final int ROWS = 400;
    private static final long CHECKPOINT = 50;
    /** The last batch that the reader has processed, after its checkpoint. */
    private static final long SEEN = 57;

    private final List<Long> applied = new CopyOnWriteArrayList<>();
    private final List<BatchReceiver<TickBatch>> receivers = new CopyOnWriteArrayList<>();

    @Test
    void aNewLogContinuesAfterAllBatchesThatReadersCanHaveProcessed(@TempDir Path folder) throws Exception {
        try (TestNode test = TestNode.cluster().with("cluster.partitions", "1").start("data")) {
            Node node = test.node();
            node.logs().checkpoints("state").open(0, 1).await();
            node.logs()
                    .checkpoints("state")
                    .store(0, 1, new Checkpoint(CHECKPOINT, new byte[0]), CHECKPOINT)
                    .await();
            Context context = node.vertx().getOrCreateContext();
            context.runOnContext(run -> read(node));

            new DataGroup()
                    .deploy(
                            node,
                            Settings.of(Map.of(
                                    "data.feed",
                                    CountedFile.write(folder, 1, ROWS).toString(),
                                    "data.file.speed",
                                    "max")))
                    .mapEmpty()
                    .await();

            long first = LostLog.beginAfter(CHECKPOINT, node.logs().ticks().maxBytes()) + 1;
            assertThat(first).isGreaterThan(SEEN);
            await().until(() -> !applied.isEmpty());
            LogHead head = node.logs().ticks().head(0).await();
            assertThat(List.of(head.first(), applied.getFirst())).containsExactly(first, first);
            await().until(() -> test.telemetry()
                    .scrape()
                    .contains("bourse_batches_lost_total{stage=\"ticks\"} " + (double) (first - 1 - SEEN)));
            assertThat(test.telemetry().scrape()).contains("bourse_data_log_gone_total 1.0");
        }
    }

    private void read(Node node) {
        BatchSource<TickBatch> log = after -> node.logs()
                .ticks()
                .read(0, after)
                .map(slice -> new BatchSource.Slice<>(
                        slice.first(),
                        slice.last(),
                        slice.entries().stream()
                                .map(entry -> (TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())))
                                .toList()));
        receivers.add(new BatchReceiver<>(
                node.vertx(),
                Stage.TICKS,
                0,
                new InboundSequence(0, SEEN),
                log,
                node.telemetry().flow(),
                batch -> {
                    applied.add(batch.header().sequence());
                    receivers.getFirst().acknowledge(batch);
                }));
    }
}
