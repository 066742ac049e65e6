package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A feed of two ticks, and stand-ins for history and state. A warm-up shows its revision in place of a price. */
final class WarmStartIT {
    private final TestNode test =
            TestNode.cluster().with("cluster.partitions", "1").start("data");
    private volatile long revision = 70;
    private volatile int lostAt;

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
        awaitLog("0:70", "1:1", "2:2");

        revision = 80;
        awaitLog("0:70", "1:1", "2:2", "0:80");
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
        awaitLog("0:70", "1:1", "2:2");

        lostAt = warmUps().size();
        awaitLog("0:70", "1:1", "2:2", "0:70");
    }

    private void startFeed() throws IOException {
        test.node().instruments().add(new InstrumentDraft("S0", 0, 0, 1, 1, 0)).await();
        Settings settings =
                Settings.of(Map.of("data.feed", CountedFile.write(folder, 1, 2).toString(), "data.file.speed", "max"));
        new DataGroup().deploy(test.node(), settings).await();
    }

    private void startHistory(boolean works) {
        EventBus bus = test.node().vertx().eventBus();
        bus.consumer(WarmUpRequest.ADDRESS, request -> {
                    if (works) {
                        request.reply(ByteSnapshot.save(
                                "",
                                new WarmUpRequest.Response(
                                        List.of(WarmUp.of(revision, List.of())), new long[] {Long.MAX_VALUE})));
                    } else {
                        request.fail(500, "damaged");
                    }
                })
                .completion()
                .await();
        bus.consumer(Stage.STATES.query(0), request -> Thread.startVirtualThread(() -> request.reply(state())))
                .completion()
                .await();
        bus.consumer(WarmUpRequest.IMPORTS, request -> request.reply(JsonObject.of("S0", revision)))
                .completion()
                .await();
    }

    /** The response of a state that has applied the log. */
    private JsonObject state() {
        List<TickBatch> warmUps = warmUps();
        long applied = warmUps.size() == lostAt ? WarmUp.STALE : value(warmUps.getLast(), 0);
        return JsonObject.of(
                "batch",
                warmUps.isEmpty() ? 0 : warmUps.getLast().header().sequence(),
                "lookbacks",
                new JsonObject(),
                "revisions",
                JsonArray.of(0, applied));
    }

    private List<TickBatch> warmUps() {
        return log().filter(TickBatch::isSeed).toList();
    }

    private Stream<TickBatch> log() {
        return test.node().logs().ticks().read(0, 0).await().entries().stream()
                .map(entry -> (TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())));
    }

    private static long value(TickBatch batch, int index) {
        return batch.payload(index) instanceof WarmUp warmUp ? warmUp.revision() : batch.price(index);
    }

    /** Waits for ticks with these sequences and prices. */
    private void awaitLog(String... expected) {
        await().untilAsserted(() -> assertThat(log().flatMap(batch ->
                        IntStream.range(0, batch.size()).mapToObj(i -> batch.sequence(i) + ":" + value(batch, i))))
                .containsExactly(expected));
    }
}
