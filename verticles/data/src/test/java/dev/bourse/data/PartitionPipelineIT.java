package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.batch.BatcherCounters;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.FeedContext;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.resume.PartitionNote;
import dev.bourse.data.resume.PartitionRecovery;
import dev.bourse.files.record.FeedReport;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed positions that an owner leaves in the log when its feeds are not running. */
final class PartitionPipelineIT {
    private static final Map<String, FeedPosition> LEFT =
            Map.of("file", new FeedPosition(Map.of("record", 7L, "part", 1L)));

    @Test
    void batchesWithoutTicksKeepThePositionOfThePreviousOwner(@TempDir Path folder) throws Exception {
        try (TestNode test = TestNode.cluster().with("cluster.partitions", "1").start("data")) {
            Node node = test.node();
            Context context = node.vertx().getOrCreateContext();
            node.logs().ticks().open(0, 1).await();
            node.logs()
                    .ticks()
                    .append(0, 1, List.of(earlier()), Optional.empty())
                    .await();
            LogHead head = node.logs().ticks().open(0, 2).await();
            PartitionRecovery recovery = new PartitionRecovery(node.partitions(), head);
            recovery.take(earlier());
            DataOptions options = DataOptions.from(Settings.of(
                    Map.of("data.feed", CountedFile.write(folder, 1, 9).toString())));

            PartitionPipeline pipeline = on(
                    context,
                    () -> Future.succeededFuture(new PartitionPipeline(
                            node,
                            0,
                            2,
                            options,
                            recovery,
                            BatcherCounters.NONE,
                            new LogMetrics(node.telemetry()),
                            new NoOwner())));
            on(context, () -> heartbeat(pipeline));
            await().until(() -> positions(node, 2), equalTo(LEFT));
            on(context, () -> pipeline.release(0));
            on(context, () -> heartbeat(pipeline));

            assertThat(pipeline.positions()).containsAllEntriesOf(LEFT);
        }
    }

    @Test
    void aFeedThatHasStoppedDoesNotRewindItsLoggedPosition(@TempDir Path folder) {
        try (TestNode test = TestNode.stored(folder)) {
            Node node = test.node();
            new DataGroup(settings -> Optional.of(new ForgetfulFeed(node.vertx())))
                    .deploy(node, Settings.of(Map.of()))
                    .await();
            await().until(() -> positions(node, 1), equalTo(LEFT));

            List.copyOf(node.vertx().deploymentIDs())
                    .forEach(id -> node.vertx().undeploy(id).await());

            assertThat(positions(node, 1)).isEqualTo(LEFT);
        }
    }

    /** Like the exchange's feed, it forgets its position when it begins to stop. Stopping takes several heartbeats. */
    private static final class ForgetfulFeed implements Feed {
        private final Vertx vertx;
        private FeedPosition position = LEFT.getOrDefault("file", FeedPosition.START);

        ForgetfulFeed(Vertx vertx) {
            this.vertx = vertx;
        }

        @Override
        public String name() {
            return "file";
        }

        @Override
        public void configure(Settings settings) {}

        @Override
        public Future<Void> start(FeedContext context) {
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
            return Future.succeededFuture();
        }

        @Override
        public Future<FeedPosition> release(int partition) {
            return Future.succeededFuture(position);
        }

        @Override
        public FeedPosition position(int partition) {
            return position;
        }

        @Override
        public void resume() {}

        @Override
        public FeedReport report() {
            return new FeedReport(0, 0, 0, Map.of(), Map.of(), List.of());
        }

        @Override
        public Future<Void> stop() {
            position = FeedPosition.START;
            return vertx.timer(2_500);
        }
    }

    private static final class NoOwner implements PartitionPipeline.Owner {
        @Override
        public void resumeFeeds() {
            // The feed has no more ticks.
        }

        @Override
        public void fenced(int partition) {
            throw new AssertionError("no other process writes the log of partition " + partition);
        }
    }

    private static Future<Void> heartbeat(PartitionPipeline pipeline) {
        pipeline.batcher().heartbeat(0);
        return Future.succeededFuture();
    }

    private static LogEntry earlier() {
        TickBatch batch = new TickBatch(
                new BatchHeader(0, 1, 1, 0, 0, 0), new int[0], new long[0], new long[0], new long[0], new long[0]);
        return new LogEntry(1, BatchCodec.encode(batch), new PartitionNote(0, LEFT).toBytes());
    }

    /** The positions that the next owner finds with this batch. */
    private static Map<String, FeedPosition> positions(Node node, long batch) {
        LogHead head = node.logs().ticks().head(0).await();
        return head.last() < batch
                ? Map.of()
                : Map.of("file", PartitionNote.of(head.note()).positions().getOrDefault("file", FeedPosition.START));
    }

    private static <T> T on(Context context, Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(now -> action.get().onComplete(promise));
        return promise.future().await();
    }
}
