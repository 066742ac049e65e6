package dev.bourse.classification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.classification.checkpoint.SignalProgress;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.LogEntry;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A new owner answers queries with the signals of the previous owner")
final class SignalFailoverIT {
    private static final int BEFORE = 10;
    private static final int KEPT = 3;

    @Test
    @DisplayName("up to the configured number, oldest first")
    void newest() throws Exception {
        ClassificationGroup group = new ClassificationGroup();
        try (TestNode test = TestNode.cluster().with("cluster.partitions", "1").start("classification")) {
            Node node = test.node();
            List<LogEntry> entries = new ArrayList<>();
            for (long sequence = 1; sequence <= BEFORE; sequence++) {
                Signal signal = new Signal(
                        1,
                        "ACME",
                        new Signal.Source("range", "1"),
                        "NEW_HIGH",
                        1_000,
                        new Signal.Cause(sequence, StateStage.WATERMARK),
                        List.of());
                SignalBatch batch = new SignalBatch(new BatchHeader(0, 1, sequence, 0, 0, 0), List.of(signal));
                entries.add(new LogEntry(sequence, BatchCodec.encode(batch), SignalProgress.NONE.bytes()));
            }
            node.logs().signals().open(0, 1).await();
            node.logs().signals().append(0, 1, entries, Optional.empty()).await();

            group.deploy(
                            node,
                            Settings.of(Map.of(
                                    "classification.engines", "range", "classification.recent", String.valueOf(KEPT))))
                    .mapEmpty()
                    .await();
            StateStage stage = new StateStage(node, 0, 4);

            SignalBatch answer =
                    stage.query(new JsonObject().put("op", "recent").put("limit", BEFORE));
            assertThat(answer.signals().stream().map(signal -> signal.cause().sequence()))
                    .containsExactly(8L, 9L, 10L);
            assertThat(answer.header().sequence()).isEqualTo(BEFORE);
            assertThat(stage.explain(new Instrument(1, "ACME", 2, 0, 1, 1, 0), "range", BEFORE)
                            .getString("verdict"))
                    .isEqualTo("too-old");
        } finally {
            group.stop().await();
        }
    }
}
