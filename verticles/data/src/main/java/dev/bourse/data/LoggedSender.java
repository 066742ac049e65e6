package dev.bourse.data;

import dev.bourse.data.resume.AppendDelay;
import dev.bourse.data.resume.AppendState;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.resume.MarkSchedule;
import dev.bourse.data.resume.PartitionMark;
import dev.bourse.data.resume.PartitionNote;
import dev.bourse.data.resume.PublishWindow;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one partition through its log. Appends one batch at a time, then publishes it if the window of
 * the receiver has room. Ticks that arrive during an append go into the next batch. Runs on the context of the data
 * verticle.
 */
final class LoggedSender implements TickSender {
    /**
     * The interval between resends. Without them, the receiver would get no further message if its acknowledgements are
     * lost while the window is full.
     */
    private static final long RESEND_MILLIS = 1_000;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

    /** Callbacks to the partition that owns the sender. */
    interface Owner {
        /** Current positions of the feeds, by name. */
        Map<String, FeedPosition> positions();

        /** What the next owner needs, including the batch that is being sent. */
        PartitionMark mark();

        /** A batch was appended, so all ticks up to these positions are in the log. */
        void logged(Map<String, FeedPosition> positions);

        /** The next batch can be sent. */
        void drained();

        /** Another process writes the log of this partition, so this process must stop. */
        void fenced();
    }

    private record Append(
            TickBatch batch, LogEntry entry, Optional<LogMark> mark, Map<String, FeedPosition> positions) {}

    private final Node node;
    private final ReplayLog log;
    private final int partition;
    private final long epoch;
    private final Owner owner;
    private final LogMetrics metrics;
    private final AppendState appends = new AppendState();
    private final Backoff fullPauses = new Backoff(FIRST_PAUSE, Duration.ofMillis(100), Jitter.random());
    private final Backoff failurePauses = new Backoff(FIRST_PAUSE, Duration.ofSeconds(1), Jitter.random());
    private final PublishWindow window;
    private final MarkSchedule marks;
    private final long timer;
    private final MessageConsumer<JsonObject> control;
    private @Nullable TickBatch newest;
    private boolean delayed;
    private volatile long bytes;
    private volatile long entries;

    /**
     * @param log log to which batches are appended
     * @param window published batches that are not acknowledged
     */
    LoggedSender(
            Node node,
            ReplayLog log,
            int partition,
            long epoch,
            PublishWindow window,
            LogMetrics metrics,
            Owner owner) {
        this.log = log;
        this.marks = new MarkSchedule(log.maxBytes());
        this.node = node;
        this.partition = partition;
        this.epoch = epoch;
        this.owner = owner;
        this.metrics = metrics;
        this.window = window;
        this.timer = node.vertx().setPeriodic(RESEND_MILLIS, late -> resend());
        this.control = node.vertx().eventBus().consumer(Stage.TICKS.control(partition), this::onControl);
        control.completion().onSuccess(registered -> announce());
    }

    @Override
    public Future<Void> registered() {
        return control.completion();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public long entries() {
        return entries;
    }

    @Override
    public void refreshLogSize() {
        log.head(partition)
                .onSuccess(head -> {
                    bytes = head.bytes();
                    entries = head.depth();
                })
                .onFailure(absent -> metrics.failed(partition, absent));
    }

    @Override
    public boolean idle() {
        return !appends.inFlight();
    }

    @Override
    public Future<Void> close() {
        appends.close();
        node.vertx().cancelTimer(timer);
        return control.unregister();
    }

    @Override
    public boolean ready() {
        return appends.ready() && !delayed;
    }

    @Override
    public Map<String, FeedPosition> positions() {
        return owner.positions();
    }

    @Override
    public void send(
            long watermark,
            long ingestedNanos,
            Map<String, FeedPosition> positions,
            Function<BatchHeader, TickBatch> build) {
        appends.begin();
        long now = node.clock().nanos();
        long sequence = window.newest() + 1;
        TickBatch batch = build.apply(new BatchHeader(partition, epoch, sequence, watermark, ingestedNanos, now));
        LogEntry entry =
                new LogEntry(sequence, BatchCodec.encode(batch), new PartitionNote(watermark, positions).toBytes());
        Optional<LogMark> mark = marks.due(node.clock().monotonicNanos(), entry.bytes())
                ? Optional.of(new LogMark(sequence, owner.mark().toBytes()))
                : Optional.empty();
        mark.ifPresent(written -> marks.written(written.bytes().length));
        append(new Append(batch, entry, mark, positions));
    }

    private void append(Append append) {
        long begun = node.clock().monotonicNanos();
        log.append(partition, epoch, List.of(append.entry()), append.mark())
                .onComplete(answer -> answered(append, begun, answer));
    }

    private void answered(Append append, long begun, AsyncResult<AppendResult> answer) {
        AppendState.Decision decision;
        if (answer.succeeded()) {
            bytes = answer.result().bytes();
            decision = appends.answered(answer.result().outcome());
        } else {
            decision = appends.failed();
        }
        switch (decision) {
            case PUBLISH -> {
                assert answer.result().last() == append.entry().sequence() : "only the owner extends the log";
                fullPauses.reset();
                failurePauses.reset();
                long took = node.clock().monotonicNanos() - begun;
                metrics.appended(append.batch(), took);
                newest = append.batch();
                publish(window.appended(append.batch().size()));
                owner.logged(append.positions());
                // Only a stream of ticks gains from larger batches. Bars and warm-ups arrive in bursts.
                boolean isStream = append.batch().size() > 0 && append.batch().payload(0) == null;
                delay(isStream ? AppendDelay.delayMillis(took) : 0);
            }
            case RETRY_FULL -> {
                metrics.full();
                retry(append, fullPauses);
            }
            case RETRY -> {
                metrics.failed(partition, answer.cause());
                retry(append, failurePauses);
            }
            case STOP -> {
                metrics.fenced(partition, epoch, answer.result());
                // Receivers that attach or acknowledge must reach the new owner, not this sender.
                close().onFailure(left -> metrics.notClosed(partition, left));
                owner.fenced();
                if (answer.result().outcome() == AppendResult.Outcome.FENCED) {
                    node.ownership().fenced(DataGroup.NAME, partition, epoch);
                }
            }
            case IGNORE -> {}
        }
    }

    private void delay(long millis) {
        delayed = millis > 0;
        if (delayed) {
            node.vertx().setTimer(millis, elapsed -> {
                delayed = false;
                owner.drained();
            });
        } else {
            // A fast log answers while the batcher is still sending, so the batcher is drained in the next turn.
            node.vertx().runOnContext(sent -> owner.drained());
        }
    }

    private void retry(Append append, Backoff pauses) {
        node.vertx().setTimer(pauses.nextMillis(), due -> {
            if (appends.closed()) {
                appends.failed();
            } else {
                append(append);
            }
        });
    }

    private void publish(boolean now) {
        TickBatch batch = newest;
        if (now && batch != null) {
            node.vertx().eventBus().publish(Stage.TICKS.address(partition), batch);
        }
    }

    private void announce() {
        node.vertx().eventBus().publish(Stage.TICKS.sender(partition), new JsonObject().put("epoch", epoch));
    }

    /** Publishes the newest batch again if the receiver is stalled, or the announcement if no receiver has attached. */
    private void resend() {
        if (window.hasReceiver()) {
            publish(window.checkStalled());
        } else {
            announce();
        }
    }

    private void onControl(Message<JsonObject> message) {
        JsonObject body = message.body();
        long sequence = body.getLong("sequence");
        if ("attach".equals(body.getString("type"))) {
            message.reply(new JsonObject()
                    .put("epoch", epoch)
                    .put("first", window.newest() + 1)
                    .put("last", window.newest())
                    .put("logged", true));
            publish(window.attached(sequence));
        } else {
            publish(window.acknowledged(sequence));
        }
    }
}
