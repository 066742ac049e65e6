package dev.bourse.classification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.classification.StateStage.State;
import dev.bourse.classification.builtin.RangeEngine;
import dev.bourse.classification.payload.EngineLoader;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A heavy engine delays only its own signals. */
class HeavyEngineIT {
    private static final int WINDOW = 4;
    private static final int MANY = 1_000;

    @TempDir
    Path folder;

    private final GateEngine gate = new GateEngine();
    private final TestNode testNode = TestNode.alone();
    private final Node node = testNode.node();
    private final ClassificationGroup group =
            new ClassificationGroup(() -> EngineLoader.of(List.of(new RangeEngine.Factory(), gate)));

    @BeforeEach
    void start() throws IOException {
        Path payload = Files.createFile(folder.resolve("gate.bin"));
        group.deploy(
                        node,
                        Settings.of(Map.of(
                                "classification.engines",
                                "range,gate",
                                "classification.gate-payload",
                                payload.toString())))
                .await();
    }

    @AfterEach
    void stop() {
        gate.open(MANY);
        testNode.close();
        group.stop().await();
    }

    @Test
    void cheapEnginesContinueInOrderWhileAHeavyEngineFillsTheWindow() throws InterruptedException {
        Instrument acme = node.instruments()
                .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 0))
                .await();
        StateStage stage = new StateStage(node, node.partitions().of(acme.id()), WINDOW);

        stage.send(new State(acme, 1, 120));
        stage.send(new State(acme, 2, 105));
        stage.send();
        stage.send(new State(acme, 3, 90));
        gate.awaitArrivals(1);

        assertThat(List.of(words(stage.signals()), words(stage.signals()), words(stage.signals())))
                .containsExactly("1 range NEW_HIGH 1", "2 range INSIDE 2", "3 range NEW_LOW 3");
        assertThat(stage.query(new JsonObject().put("op", "recent")).size()).isEqualTo(3);
        assertThat(stage.inFlight()).isEqualTo(WINDOW);
        assertThat(stage.ready()).isFalse();
        assertThat(stage.waiting()).isZero();

        gate.open(MANY);
        assertThat(List.of(words(stage.signals()), words(stage.signals())))
                .containsExactly("4 gate HIGH 1", "5 gate LOW 2");
        await().until(stage::inFlight, equalTo(0));
        assertThat(stage.ready()).isTrue();
        assertThat(stage.waiting()).isZero();
    }

    private static String words(SignalBatch batch) {
        Signal signal = batch.signals().getFirst();
        return batch.header().sequence() + " " + signal.source().engine() + " " + signal.signalClass() + " "
                + signal.cause().sequence();
    }
}
