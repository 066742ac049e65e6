package dev.bourse.classification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.classification.StateStage.State;
import dev.bourse.classification.checkpoint.ClassificationCheckpoint;
import dev.bourse.classification.checkpoint.ClassificationCheckpoint.EngineIdentity;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LostLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The log of signals is lost with all of its copies, but a checkpoint still has the number of its last batch. */
@DisplayName("After the loss of the log of signals, new signals get numbers that no observer has seen")
final class LostSignalsIT {
    private static final long STATES = 70;
    private static final long SIGNALS = 50;

    @Test
    @DisplayName("the next owner counts the loss and skips the numbers that observers may have seen")
    void skipsNumbers() throws Exception {
        assertFirstSignalIs(SIGNALS, 1);
    }

    @Test
    @DisplayName("if there never was a signal, the numbers start at 1")
    void startsAtOne() throws Exception {
        assertFirstSignalIs(0, 0);
    }

    private static void assertFirstSignalIs(long signalsBefore, int lostLogs) throws Exception {
        ClassificationGroup group = new ClassificationGroup();
        try (TestNode test = TestNode.cluster().with("cluster.partitions", "1").start("classification")) {
            Node node = test.node();
            Instrument acme = node.instruments()
                    .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 0))
                    .await();
            byte[] classes = new ClassificationCheckpoint(
                            0, List.of(new EngineIdentity("range", "1", "aa")), Map.of(), signalsBefore)
                    .bytes();
            node.logs().checkpoints("classification").open(0, 1).await();
            node.logs()
                    .checkpoints("classification")
                    .store(0, 1, new Checkpoint(STATES, classes), STATES)
                    .await();
            group.deploy(node, Settings.of(Map.of("classification.engines", "range")))
                    .mapEmpty()
                    .await();

            StateStage stage = new StateStage(node, 0, 4, STATES);
            stage.send(new State(acme, 1, 121));

            long after = signalsBefore == 0
                    ? 0
                    : LostLog.beginAfter(signalsBefore, node.logs().signals().maxBytes());
            assertThat(after).isGreaterThanOrEqualTo(signalsBefore);
            assertThat(stage.signals().header().sequence()).isEqualTo(after + 1);
            assertThat(test.telemetry().scrape()).contains("bourse_classification_log_gone_total " + lostLogs + ".0");
        } finally {
            group.stop().await();
        }
    }
}
