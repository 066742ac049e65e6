package dev.bourse.state;

import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.Jitter;
import dev.bourse.state.checkpoint.CheckpointSchedule;
import dev.bourse.state.checkpoint.StateCheckpoint;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the checkpoints of one partition. A checkpoint is written in steps, so that the event loop stays free, and
 * stored in the cluster. Then classification stores its own checkpoint and confirms. Only after that, the log drops the
 * ticks and the next checkpoint can start. The store keeps the new checkpoint and the newest confirmed one, so one of
 * the two is never newer than classification's. Used on the partition's context.
 */
final class StateCheckpointer {
    private static final Logger LOG = LoggerFactory.getLogger(StateCheckpointer.class);
    /** Bytes written in one step, which takes about a millisecond. */
    private static final int STEP_BYTES = 1 << 19;

    /** Checkpoints above this size take {@link CheckpointTurns}. */
    private static final int LARGE_BYTES = 4 << 20;

    private static final long TIMEOUT_MILLIS = 10_000;

    /** The data group sends a batch each second, so a longer silence can mean that the log is full. */
    private static final long SILENCE_MILLIS = 2_000;

    private final Backoff pauses = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(1), Jitter.random());
    private final Vertx vertx;
    private final Context context;
    private final int partition;
    private final long epoch;
    private final CheckpointStore store;
    private final ReplayLog ticks;
    private final Clock clock;
    private final StateMetrics metrics;
    private final Actions actions;
    private final CheckpointSchedule schedule;
    /** The last batch of states that a checkpoint of classification includes. */
    private long confirmed;

    private Future<?> storing = Future.succeededFuture();
    private Future<?> trimming = Future.succeededFuture();
    private Promise<Void> attempt = Promise.promise();
    private boolean large;
    private boolean writing;
    private boolean inProgress;
    private boolean stopped;
    private boolean hurried;
    private long lastApplied;
    private long appliedAtLastCheck;

    /** Callbacks of the partition. */
    interface Actions {
        /** Starts a checkpoint of the current state. */
        StateCheckpoint begin();

        /** The checkpoint is written, so the partition may change again. */
        void written();

        /** Classification has stored a checkpoint that includes the states up to {@code sequence}. */
        void confirmed(long sequence);

        /** The partition belongs to another process now. */
        void fenced();
    }

    StateCheckpointer(
            Vertx vertx,
            Context context,
            Node node,
            int partition,
            long epoch,
            long intervalMillis,
            StateMetrics metrics,
            Actions actions) {
        this.vertx = vertx;
        this.context = context;
        this.partition = partition;
        this.epoch = epoch;
        this.store = node.logs().checkpoints("state");
        this.ticks = node.logs().ticks();
        this.clock = node.clock();
        this.metrics = metrics;
        this.actions = actions;
        this.schedule = new CheckpointSchedule(intervalMillis, ticks.maxBytes(), clock.monotonicMillis());
        vertx.setPeriodic(SILENCE_MILLIS, timer -> checkSilence());
    }

    /** Continues after a restored checkpoint. Classification may not have confirmed it yet. */
    void restored(Checkpoint checkpoint) {
        large = checkpoint.bytes().length > LARGE_BYTES;
        schedule.taken(checkpoint.bytes().length, clock.monotonicMillis());
        inProgress = true;
        confirmed = checkpoint.sequence();
        lastApplied = confirmed;
        requestConfirmation(checkpoint.sequence());
    }

    /** Whether a checkpoint is being written. The partition must not change meanwhile. */
    boolean writing() {
        return writing;
    }

    /** A batch was applied, and its states were sent. */
    void applied(TickBatch batch) {
        lastApplied = batch.header().sequence();
        schedule.applied(batch);
        if (!inProgress && (hurried || schedule.due(clock.monotonicMillis()))) {
            begin();
        }
    }

    /** Begins the next checkpoint as soon as that is possible. */
    void checkpointSoon() {
        hurried = true;
    }

    /**
     * Makes room in the log if no batch comes. Otherwise a full log would wait for a checkpoint, and the checkpoint for
     * the next batch.
     */
    private void checkSilence() {
        boolean silent = lastApplied == appliedAtLastCheck;
        appliedAtLastCheck = lastApplied;
        if (!silent || stopped || inProgress) {
            return;
        }
        if (lastApplied > confirmed) {
            begin();
        } else if (confirmed > 0 && trimming.isComplete()) {
            trim(confirmed);
        }
    }

    private void begin() {
        assert !inProgress && lastApplied > confirmed : "a checkpoint follows the confirmation of the one before";
        inProgress = true;
        if (large) {
            CheckpointTurns.take(vertx, partition, this::write);
        } else {
            write();
        }
    }

    /** Completes after the first attempt to store the checkpoint. */
    private Future<Void> write() {
        if (stopped) {
            return Future.succeededFuture();
        }
        attempt = Promise.promise();
        writing = true;
        hurried = false;
        step(actions.begin(), lastApplied, clock.monotonicNanos());
        return attempt.future();
    }

    /** Stores no further checkpoint. Completes when no write is in flight. */
    Future<?> stop() {
        stopped = true;
        attempt.tryComplete();
        return Future.join(storing.otherwiseEmpty(), trimming.otherwiseEmpty());
    }

    private void step(StateCheckpoint checkpoint, long sequence, long startedNanos) {
        if (stopped) {
            return;
        }
        if (!checkpoint.step(STEP_BYTES)) {
            context.runOnContext(next -> step(checkpoint, sequence, startedNanos));
            return;
        }
        byte[] bytes = checkpoint.bytes();
        large = bytes.length > LARGE_BYTES;
        schedule.taken(bytes.length, clock.monotonicMillis());
        writing = false;
        store(new Checkpoint(sequence, bytes), startedNanos);
        context.runOnContext(next -> actions.written());
    }

    /** Runs on a worker, because the store copies the bytes. */
    private void store(Checkpoint checkpoint, long startedNanos) {
        long before = confirmed;
        storing = vertx.executeBlocking(() -> store.store(partition, epoch, checkpoint, before), false)
                .compose(stored -> stored)
                .andThen(done -> attempt.tryComplete())
                .onComplete(
                        stored -> {
                            metrics.checkpointed(checkpoint.bytes().length, clock.monotonicNanos() - startedNanos);
                            requestConfirmation(checkpoint.sequence());
                        },
                        failure -> failed(failure, "checkpoint not stored", () -> store(checkpoint, startedNanos)));
    }

    private void requestConfirmation(long sequence) {
        if (stopped) {
            return;
        }
        vertx.eventBus()
                .<JsonObject>request(
                        Stage.STATES.safe(partition),
                        new JsonObject().put("sequence", sequence),
                        new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS))
                .onComplete(
                        answered -> {
                            // After a stop, the next owner relies on the ticks that the log has now.
                            if (!stopped) {
                                pauses.reset();
                                // Set before the log is trimmed: the next checkpoint need not wait for that.
                                inProgress = false;
                                confirmed = sequence;
                                actions.confirmed(sequence);
                                trim(sequence);
                            }
                        },
                        failure -> retryLater(() -> requestConfirmation(sequence)));
    }

    private void trim(long sequence) {
        assert sequence <= confirmed : "the log drops only ticks that both checkpoints include";
        trimming = ticks.trim(partition, sequence)
                .onFailure(failure ->
                        LOG.warn("state: partition {}: cannot trim the log, retrying later", partition, failure));
    }

    private void failed(Throwable failure, String what, Runnable retry) {
        if (stopped) {
            return;
        }
        if (failure instanceof ReplayLog.Fenced) {
            actions.fenced();
            return;
        }
        LOG.warn("state: partition {}: {}, retrying", partition, what, failure);
        retryLater(retry);
    }

    private void retryLater(Runnable action) {
        vertx.setTimer(pauses.nextMillis(), timer -> {
            if (!stopped) {
                action.run();
            }
        });
    }
}
