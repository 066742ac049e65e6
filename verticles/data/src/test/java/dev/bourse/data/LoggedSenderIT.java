package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.resume.PartitionMark;
import dev.bourse.data.resume.PublishWindow;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sender with the real log and event bus. Its appends can be delayed, like those of a paused process. */
final class LoggedSenderIT {
    private static final int WINDOW = 8;
    private static final TestNode test = TestNode.cluster().start("data");
    private static int partitions;

    private final Node node = test.node();
    private final Context context = node.vertx().getOrCreateContext();
    private final HeldLog log = new HeldLog(node.logs().ticks());
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<Long> published = new CopyOnWriteArrayList<>();
    private final int partition = partitions++;

    @AfterAll
    static void end() {
        test.close();
    }

    @BeforeEach
    void listen() {
        node.vertx()
                .eventBus()
                .<TickBatch>consumer(
                        Stage.TICKS.address(partition),
                        message -> published.add(message.body().header().sequence()))
                .completion()
                .await();
    }

    private <T> T onContext(Supplier<T> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(run -> promise.complete(action.get()));
        return promise.future().await();
    }

    /** Creates a sender to which a receiver has attached. */
    private LoggedSender sender(long epoch) {
        LogHead head = node.logs().ticks().open(partition, epoch).await();
        LoggedSender sender = onContext(() -> new LoggedSender(
                node,
                log,
                partition,
                epoch,
                new PublishWindow(head.last(), WINDOW),
                new LogMetrics(node.telemetry()),
                new RecordingOwner("" + epoch)));
        sender.registered().await();
        // A previous sender that is not fenced yet may answer instead.
        await().until(() -> attach(head.last()), equalTo(epoch));
        return sender;
    }

    private long attach(long applied) {
        JsonObject request =
                new JsonObject().put("type", "attach").put("epoch", 0).put("sequence", applied);
        return node.vertx()
                .eventBus()
                .<JsonObject>request(Stage.TICKS.control(partition), request)
                .map(answer -> answer.body().getLong("epoch"))
                .await();
    }

    private void send(LoggedSender sender) {
        onContext(() -> {
            sender.send(0, 0, Map.of("file", new FeedPosition(Map.of("record", 7L))), LoggedSenderIT::empty);
            return true;
        });
    }

    private static TickBatch empty(BatchHeader header) {
        return new TickBatch(header, new int[0], new long[0], new long[0], new long[0], new long[0]);
    }

    /** The newest batch is published again if a receiver attaches, and each second while none acknowledges it. */
    private List<Long> distinctPublished() {
        return published.stream().distinct().toList();
    }

    private List<Long> epochsInLog() {
        return new LoggedTicks(node)
                .batches(partition).stream()
                        .map(batch -> batch.header().epoch())
                        .toList();
    }

    @Test
    void afterLostAcknowledgementsTheNewestBatchIsPublishedAgain() {
        LoggedSender sender = sender(1);
        for (int i = 1; i <= WINDOW + 2; i++) {
            int sent = i;
            send(sender);
            await().until(() -> log.head(partition).await().last(), equalTo((long) sent));
            await().until(() -> onContext(sender::ready));
        }

        await().until(() -> published.contains((long) WINDOW + 2));
        // On a busy machine, earlier batches are published again too.
        assertThat(published.stream().distinct().limit(WINDOW).toList())
                .isEqualTo(LongStream.rangeClosed(1, WINDOW).boxed().toList());
        sender.close().await();
    }

    @Test
    void aBatchIsPublishedAfterItIsInTheLog() {
        LoggedSender sender = sender(1);
        log.hold();
        send(sender);
        log.awaitHeld();

        assertThat(published).isEmpty();
        assertThat(onContext(sender::ready)).isFalse();
        log.release();
        await().until(() -> List.copyOf(events), equalTo(List.of("1 logged 7", "1 drained")));
        await().until(this::distinctPublished, equalTo(List.of(1L)));
    }

    @Test
    void anAppendOfAPausedOwnerIsRefusedAfterAFailover() {
        LoggedSender paused = sender(1);
        send(paused);
        await().until(events::size, equalTo(2));
        log.hold();
        send(paused);
        log.awaitHeld();
        LoggedSender successor = sender(2);
        log.passOthers();
        send(successor);
        await().until(
                        () -> List.copyOf(events),
                        equalTo(List.of("1 logged 7", "1 drained", "2 logged 7", "2 drained")));

        log.release();

        await().until(events::getLast, equalTo("1 fenced"));
        assertThat(onContext(paused::ready)).isFalse();
        assertThat(epochsInLog()).containsExactly(1L, 2L);
        await().until(this::distinctPublished, equalTo(List.of(1L, 2L)));
    }

    @Test
    void theAnswerToAnAppendIsIgnoredAfterTheRelease() {
        LoggedSender sender = sender(1);
        log.hold();
        send(sender);
        log.awaitHeld();
        onContext(sender::close).await();

        log.release();

        await().until(() -> onContext(sender::idle));
        assertThat(epochsInLog()).containsExactly(1L);
        assertThat(published).isEmpty();
        assertThat(events).isEmpty();
    }

    @Test
    void anAppendWhoseAnswerIsLostIsRepeatedAndLoggedOnce() {
        LoggedSender sender = sender(1);
        log.loseAnswer();
        send(sender);

        await().until(() -> List.copyOf(events), equalTo(List.of("1 logged 7", "1 drained")));
        assertThat(epochsInLog()).containsExactly(1L);
        await().until(this::distinctPublished, equalTo(List.of(1L)));
    }

    @Test
    void theBatcherIsDrainedAfterTheBatchWasSent() {
        LoggedSender sender = sender(1);
        log.answerAtOnce(AppendResult.Outcome.APPENDED);

        List<String> whileSending = onContext(() -> {
            sender.send(0, 0, Map.of("file", new FeedPosition(Map.of("record", 7L))), LoggedSenderIT::empty);
            return List.copyOf(events);
        });

        assertThat(whileSending).containsExactly("1 logged 7");
        await().until(() -> List.copyOf(events), equalTo(List.of("1 logged 7", "1 drained")));
    }

    @Test
    void aSenderThatCannotRemoveItsAddressCountsNoRetry() {
        TestNode lost = TestNode.cluster().start("data");
        log.answerAtOnce(AppendResult.Outcome.FENCED);
        Context own = lost.node().vertx().getOrCreateContext();
        Promise<LoggedSender> created = Promise.promise();
        own.runOnContext(run -> created.complete(new LoggedSender(
                lost.node(),
                log,
                partition,
                1,
                new PublishWindow(0, WINDOW),
                new LogMetrics(lost.node().telemetry()),
                new RecordingOwner("1"))));
        LoggedSender sender = created.future().await();
        sender.registered().await();
        lost.node().hazelcast().getLifecycleService().terminate();
        own.runOnContext(run -> sender.send(0, 0, Map.of(), LoggedSenderIT::empty));

        await().until(() -> List.copyOf(events), equalTo(List.of("1 fenced")));
        lost.node().vertx().close().await();
        assertThat(lost.node().telemetry().counter("data.log.retries", "").count())
                .isZero();
    }

    private final class RecordingOwner implements LoggedSender.Owner {
        private final String epoch;

        RecordingOwner(String epoch) {
            this.epoch = epoch;
        }

        @Override
        public Map<String, FeedPosition> positions() {
            return Map.of();
        }

        @Override
        public PartitionMark mark() {
            return new PartitionMark(new long[] {1});
        }

        @Override
        public void logged(Map<String, FeedPosition> upTo) {
            FeedPosition position = upTo.getOrDefault("file", FeedPosition.START);
            events.add(epoch + " logged " + position.mark("record"));
        }

        @Override
        public void drained() {
            events.add(epoch + " drained");
        }

        @Override
        public void fenced() {
            events.add(epoch + " fenced");
        }
    }

    /** A log that can delay appends and lose answers. */
    private static final class HeldLog implements ReplayLog {
        private final ReplayLog whole;
        private final List<Runnable> held = new ArrayList<>();
        private boolean holding;
        private boolean losing;
        private AppendResult.@Nullable Outcome atOnce;

        HeldLog(ReplayLog whole) {
            this.whole = whole;
        }

        synchronized void hold() {
            holding = true;
        }

        synchronized void passOthers() {
            holding = false;
        }

        synchronized void loseAnswer() {
            losing = true;
        }

        synchronized void answerAtOnce(AppendResult.Outcome outcome) {
            atOnce = outcome;
        }

        private synchronized int held() {
            return held.size();
        }

        void awaitHeld() {
            await().until(this::held, equalTo(1));
        }

        synchronized void release() {
            holding = false;
            held.forEach(Runnable::run);
            held.clear();
        }

        @Override
        public synchronized Future<AppendResult> append(
                int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
            if (atOnce != null) {
                return Future.succeededFuture(
                        new AppendResult(atOnce, entries.getLast().sequence(), 0));
            }
            if (losing) {
                losing = false;
                return whole.append(partition, epoch, entries, mark)
                        .compose(lost -> Future.failedFuture("the answer was lost"));
            }
            if (!holding) {
                return whole.append(partition, epoch, entries, mark);
            }
            Promise<AppendResult> answer = Promise.promise();
            held.add(() -> whole.append(partition, epoch, entries, mark).onComplete(answer));
            return answer.future();
        }

        @Override
        public boolean keeps() {
            return true;
        }

        @Override
        public long maxBytes() {
            return whole.maxBytes();
        }

        @Override
        public Future<LogHead> open(int partition, long epoch) {
            return whole.open(partition, epoch);
        }

        @Override
        public Future<LogSlice> read(int partition, long after) {
            return whole.read(partition, after);
        }

        @Override
        public Future<LogHead> trim(int partition, long sequence) {
            return whole.trim(partition, sequence);
        }

        @Override
        public Future<Void> hold(int partition, String reader, long after) {
            return whole.hold(partition, reader, after);
        }

        @Override
        public Future<LogHead> head(int partition) {
            return whole.head(partition);
        }
    }
}
