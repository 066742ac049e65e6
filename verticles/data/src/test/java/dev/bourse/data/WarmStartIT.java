package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.SeedRequest;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A feed of two ticks, and a stand-in for the history whose one seed has the revision as its price. */
final class WarmStartIT {
    private final TestNode test =
            TestNode.cluster().with("cluster.partitions", "1").start("data");
    private volatile long revision = 70;

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        test.close();
    }

    @Test
    void seedsPrecedeTheFirstTickAndEachFurtherImportIsBackfilled() throws IOException {
        startHistory(true);
        startFeed();
        awaitLog("1:70", "2:1", "3:2");

        revision = 80;
        awaitLog("1:70", "2:1", "3:2", "0:80");
    }

    @Test
    void ticksFlowWithoutAHistoryAndAreBackfilledWhenItStarts() throws IOException {
        startFeed();
        awaitLog("1:1", "2:2");

        startHistory(true);
        awaitLog("1:1", "2:2", "0:70");
    }

    @Test
    void ticksFlowWhenTheHistoryFails() throws IOException {
        startHistory(false);
        startFeed();
        awaitLog("1:1", "2:2");
    }

    @Test
    void aStateThatLostItsCheckpointIsBackfilledAgain() throws IOException {
        startHistory(true);
        startFeed();
        awaitLog("1:70", "2:1", "3:2");

        test.node().vertx().eventBus().request(SeedRequest.again(0), null).await();
        awaitLog("1:70", "2:1", "3:2", "0:70");
    }

    private void startFeed() throws IOException {
        test.node().instruments().add(new InstrumentDraft("S0", 0, 0, 1, 1, 0)).await();
        Settings settings =
                Settings.of(Map.of("data.feed", CountedFile.write(folder, 1, 2).toString(), "data.file.speed", "max"));
        new DataGroup().deploy(test.node(), settings).await();
    }

    private void startHistory(boolean works) {
        EventBus bus = test.node().vertx().eventBus();
        bus.<JsonArray>consumer(SeedRequest.ADDRESS, works ? this::seed : request -> request.fail(500, "damaged"))
                .completion()
                .await();
        bus.consumer(SeedRequest.REVISION, request -> request.reply(JsonArray.of(revision, 0)))
                .completion()
                .await();
    }

    private void seed(Message<JsonArray> request) {
        SeedRequest.Item item = SeedRequest.of(request.body()).items().getFirst();
        TickBatchBuilder ticks = new TickBatchBuilder(1);
        ticks.add(item.instrument(), 0, item.before() - 1, revision, 1, TickFlags.SEED, 0);
        request.reply(ticks.build(new BatchHeader(0, 0, 1, 0, 0, 0)));
    }

    /** Waits for ticks with these sequences and prices. */
    private void awaitLog(String... expected) {
        await().untilAsserted(() -> assertThat(new LoggedTicks(test.node()).ticks())
                .map(tick -> tick.sequence() + ":" + tick.price())
                .containsExactly(expected));
    }
}
