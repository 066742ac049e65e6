package dev.bourse.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.telemetry.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Ticks that are lost with all of their copies. */
class StateLossIT {
    private static final int PARTITION = 3;

    @Test
    void theGroupIsNotReadyAndNamesThePartitionsIfTicksAreLost() {
        try (TestNode alone = TestNode.cluster().start("state")) {
            Node node = alone.node();
            List<LogEntry> entries = new ArrayList<>();
            for (long sequence = 1; sequence <= 4; sequence++) {
                BatchHeader header = new BatchHeader(PARTITION, 1, sequence, 0, 0, 0);
                entries.add(
                        new LogEntry(sequence, BatchCodec.encode(new TickBatchBuilder(1).build(header)), new byte[0]));
            }
            node.logs().ticks().open(PARTITION, 1).await();
            node.logs()
                    .ticks()
                    .append(PARTITION, 1, entries, Optional.of(new LogMark(4, new byte[0])))
                    .await();
            node.logs().ticks().trim(PARTITION, 3).await();

            new StateGroup().deploy(node, Settings.of(Map.of())).await();

            await().until(
                            () -> node.telemetry()
                                    .health()
                                    .readiness()
                                    .getOrDefault("state", Health.Status.up("there is no such check")),
                            equalTo(Health.Status.down(
                                    "the states in partitions [3] are incorrect, because every replica of some"
                                            + " ticks was lost")));
            assertThat(alone.telemetry().scrape()).contains("bourse_batches_lost_total{stage=\"ticks\"");
        }
    }
}
