package dev.bourse.classification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.classification.StateStage.State;
import dev.bourse.classification.builtin.RangeEngine;
import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.MarketEngine;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.payload.EngineLoader;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** At the close of a bar, an engine sees the same close of another instrument. The test plays the state group. */
@ExtendWith(VertxExtension.class)
class CloseBarrierIT {
    private static final StateLayout LAYOUT = new StateLayout(List.of(20));
    private static final long END = StateStage.WATERMARK + 1;

    private final TestNode testNode = TestNode.alone();
    private final Node node = testNode.node();
    private final AtomicInteger refused = new AtomicInteger();
    private volatile long watermark;
    private Instrument other;

    @BeforeEach
    void addOther() {
        other = add("OTHER");
        node.vertx()
                .eventBus()
                .consumer(Stage.STATES.query(node.partitions().of(other.id())), this::answer)
                .completion()
                .await();
    }

    @AfterEach
    void stop() {
        testNode.close();
    }

    @Test
    void aCloseIsEvaluatedOnlyWhenTheOtherInstrumentHasReachedIt(Vertx vertx, @TempDir Path folder) throws Exception {
        ClassificationGroup group =
                new ClassificationGroup(() -> EngineLoader.of(List.of(new RangeEngine.Factory(), new Follower())));
        try (TestRegistry registry = new TestRegistry(vertx, folder)) {
            Map<String, String> settings = Map.of(
                    "classification.engines",
                    "range",
                    "classification.payload-folder",
                    folder.resolve("payloads").toString(),
                    "classification.close-wait",
                    "5m",
                    "redis.url",
                    registry.url());
            group.deploy(node, Settings.of(settings)).await();
            Instrument acme = add("ACME");
            StateStage stage = new StateStage(node, node.partitions().of(acme.id()), 8);
            registry.put("follower", "1", 1, List.of("OTHER"));
            AtomicInteger sequence = new AtomicInteger();
            await().until(() -> {
                stage.send(new State(acme, sequence.incrementAndGet(), 105));
                await().until(stage::inFlight, equalTo(0));
                return stage.waiting() > 0;
            });
            assertThat(stage.signals().signals()).map(Signal::signalClass).containsExactly("BEFORE");

            stage.sendCloses(new State(acme, sequence.incrementAndGet(), 105));
            await().until(() -> refused.get() >= 2);
            assertThat(stage.inFlight()).isOne();
            watermark = END;

            assertThat(stage.signals().signals())
                    .map(signal -> signal.signalClass() + " " + signal.cause().sequence())
                    .containsExactly("CLOSED " + sequence.get());
            group.stop().await();
        }
    }

    @Test
    void aSilentPartitionIsAwaitedOnceAndAgainOnlyAfterItHasCaughtUp() {
        CloseBarrier barrier = new CloseBarrier(node, LAYOUT, Duration.ofMillis(50));

        assertThat(lastAt(barrier, END)).isEqualTo(50);
        await().until(() -> refused.get() > 0);
        int whileWaiting = refused.get();
        assertThat(lastAt(barrier, END + 1_000)).isEqualTo(50);
        watermark = END + 1_000;
        assertThat(lastAt(barrier, END + 2_000)).isEqualTo(50);
        assertThat(refused).hasValue(whileWaiting);

        lastAt(barrier, END + 3_000);
        await().until(() -> refused.get() > whileWaiting);
    }

    private long lastAt(CloseBarrier barrier, long end) {
        Promise<Map<String, long[]>> states = Promise.promise();
        node.vertx()
                .runOnContext(run -> barrier.statesBefore(end, List.of("OTHER")).onComplete(states));
        return states.future().await().getOrDefault("OTHER", new long[LAYOUT.stride()])[StateField.LAST.ordinal()];
    }

    private Instrument add(String symbol) {
        return node.instruments()
                .add(new InstrumentDraft(symbol, 2, 0, 1, 1, 0))
                .await();
    }

    /** Only the answer for a close that was reached has the price 60. */
    private void answer(Message<JsonObject> message) {
        JsonObject query = message.body();
        long reached = watermark;
        boolean closed = query.getLong("end", Long.MAX_VALUE) <= reached;
        if (query.containsKey("end") && !closed && query.getBoolean("wait", true)) {
            refused.incrementAndGet();
            message.fail(Observers.NOT_READY, "the bar has not ended");
            return;
        }
        long[] record = new long[LAYOUT.stride()];
        record[StateField.TIME.ordinal()] = closed ? END - 1 : END - 60_000;
        record[StateField.LAST.ordinal()] = closed ? 60 : 50;
        message.reply(new StateBatch(new BatchHeader(0, 1, 1, reached, 0, 0), LAYOUT, new int[] {other.id()}, record));
    }

    /** Tells whether it sees the other instrument before its close or at it. */
    private static final class Follower implements EngineFactory, MarketEngine, Rule {
        @Override
        public String id() {
            return "follower";
        }

        @Override
        public Engine create(InputStream payload) {
            return this;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public Cost cost() {
            return Cost.CHEAP;
        }

        @Override
        public List<String> market() {
            return List.of("OTHER");
        }

        @Override
        public List<String> classes() {
            return List.of("BEFORE", "CLOSED");
        }

        @Override
        public int restingClass() {
            return RuleResult.NONE;
        }

        @Override
        public void require(StateLayout layout) {
            // Every state has a last price.
        }

        @Override
        public Rule rule(Instrument instrument, StateLayout layout) {
            return this;
        }

        @Override
        public void evaluate(StateView state, RuleResult result) {
            result.is(state.market().state(0).value(StateField.LAST) == 60 ? 1 : 0, 0);
        }

        @Override
        public void inputs(StateView state, Inputs inputs) {
            // The class says all.
        }
    }
}
