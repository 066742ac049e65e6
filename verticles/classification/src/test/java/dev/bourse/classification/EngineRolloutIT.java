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
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Engines are added, replaced and removed while states flow, and no state is missed. */
@ExtendWith(VertxExtension.class)
class EngineRolloutIT {
    private static final int WINDOW = 8;

    @TempDir
    Path folder;

    private TestNode testNode;
    private ClassificationGroup group;
    private TestRegistry registry;
    private Instrument acme;
    private StateStage stage;
    private long sequence;
    private long signalled;

    @BeforeEach
    void start(Vertx vertx) {
        registry = new TestRegistry(vertx, folder);
        startProcess();
    }

    private void startProcess() {
        testNode = TestNode.alone();
        Node node = testNode.node();
        group = new ClassificationGroup(() -> EngineLoader.of(List.of(new RangeEngine.Factory(), new LimitEngine())));
        group.deploy(
                        node,
                        Settings.of(Map.of(
                                "classification.engines",
                                "range",
                                "classification.payload-folder",
                                folder.resolve("payloads").toString(),
                                "classification.shadow-time",
                                "0s",
                                "redis.url",
                                registry.url())))
                .await();
        acme = node.instruments()
                .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 0))
                .await();
        stage = new StateStage(node, node.partitions().of(acme.id()), WINDOW);
    }

    @AfterEach
    void stop() {
        testNode.close();
        group.stop().await();
        registry.close();
    }

    @Test
    void aStoredEngineStartsANewVersionReplacesItAndARemovedOneEnds() throws Exception {
        registry.put(LimitEngine.ID, "100");
        assertThat(sendUntil("limit", "100", 105)).isEqualTo("ABOVE");
        long ofFirstVersion = signalled;
        assertThat(verdict(ofFirstVersion)).isEqualTo("equal");

        // With the limit of 108, the same price is below. Each version continues with the classes of the earlier one.
        registry.put(LimitEngine.ID, "108");
        assertThat(sendUntil("limit", "108", 105)).isEqualTo("BELOW");
        assertThat(List.of(verdict(ofFirstVersion), verdict(signalled))).containsExactly("engine-changed", "equal");

        registry.remove(LimitEngine.ID);
        await().until(() -> {
            send(109);
            send(105);
            await().until(stage::inFlight, equalTo(0));
            return takeSignals().isEmpty();
        });
    }

    @Test
    void aPayloadThatCannotBeUsedIsRefusedAndTheEarlierVersionStays() throws Exception {
        registry.put(LimitEngine.ID, "100");
        assertThat(sendUntil("limit", "100", 105)).isEqualTo("ABOVE");

        registry.put(LimitEngine.ID, "no price");
        await().until(() -> registry.report(LimitEngine.ID).contains("refused: "));

        assertThat(sendUntil("limit", "100", 95)).isEqualTo("BELOW");
    }

    @Test
    void aRestartedProcessRunsTheEnginesThatItKnewBefore() throws Exception {
        registry.put(LimitEngine.ID, "100");
        assertThat(sendUntil("limit", "100", 105)).isEqualTo("ABOVE");
        testNode.close();
        group.stop().await();

        startProcess();

        assertThat(sendUntil("limit", "100", 95)).isEqualTo("BELOW");
    }

    @Test
    void engineAndPartitionsContinueWithoutRedis() throws Exception {
        registry.put(LimitEngine.ID, "100");
        assertThat(sendUntil("limit", "100", 105)).isEqualTo("ABOVE");

        registry.server().kill();

        assertThat(sendUntil("limit", "100", 95)).isEqualTo("BELOW");
    }

    @Test
    void anEngineOutlivesAnEmptiedRedisAndARestartOfItsProcess() throws Exception {
        registry.put(LimitEngine.ID, "100");
        assertThat(sendUntil("limit", "100", 105)).isEqualTo("ABOVE");

        registry.restartEmpty();

        await().until(() -> testNode.telemetry().scrape().contains("bourse_redis_outdated{content=\"engines\"} 1"));
        assertThat(sendUntil("limit", "100", 95)).isEqualTo("BELOW");
        testNode.close();
        group.stop().await();
        startProcess();
        assertThat(sendUntil("limit", "100", 105)).isEqualTo("ABOVE");
    }

    /** Sends states with this price until a signal of this version comes, and returns its class. */
    private String sendUntil(String engine, String version, long price) {
        List<Signal> found = new ArrayList<>();
        await().until(() -> {
            send(price);
            await().until(stage::inFlight, equalTo(0));
            takeSignals().stream()
                    .filter(signal -> signal.source().equals(new Signal.Source(engine, version)))
                    .forEach(found::add);
            return !found.isEmpty();
        });
        signalled = found.getFirst().cause().sequence();
        return found.getFirst().signalClass();
    }

    private String verdict(long tick) {
        return stage.explain(acme, LimitEngine.ID, tick).getString("verdict");
    }

    private void send(long price) {
        stage.send(new State(acme, ++sequence, price));
    }

    private List<Signal> takeSignals() {
        List<Signal> taken = new ArrayList<>();
        while (stage.waiting() > 0) {
            try {
                taken.addAll(stage.signals().signals());
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
        return taken;
    }
}
