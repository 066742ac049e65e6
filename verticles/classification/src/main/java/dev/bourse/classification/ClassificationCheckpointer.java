package dev.bourse.classification;

import dev.bourse.classification.checkpoint.ClassificationCheckpoint;
import dev.bourse.classification.partition.RegistryClasses;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores checkpoints of one partition's classes when the state group requests them. A checkpoint has the classes after
 * a batch of states. It is stored after all signals up to that batch are published. Stores one checkpoint at a time.
 * Used on the partition's context.
 */
final class ClassificationCheckpointer {
    private static final Logger LOG = LoggerFactory.getLogger(ClassificationCheckpointer.class);

    private final Vertx vertx;
    private final int partition;
    /** Time limit for the last checkpoint. The next owner can start without it. */
    private static final long HAND_OVER_MILLIS = 2_000;

    private final Backoff pauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1), Jitter.random());
    private final CheckpointRequests requests;
    private final Consumer<ClassesConsumer> classes;
    private final BiFunction<Long, ClassificationCheckpoint, Future<Void>> store;
    private final SignalPublisher signalPublisher;
    private final ClassificationMetrics metrics;
    private final Runnable fenced;
    private long classified;
    private long latestSequence;
    private ClassificationCheckpoint latest;
    private boolean inProgress;
    private boolean changing;
    private boolean stopped;
    private Future<Void> storing = Future.succeededFuture();

    /** Receives the current classes. */
    interface ClassesConsumer {
        /** Receives the classes after the batch of states with that sequence. */
        void accept(long sequence, ClassificationCheckpoint classes);
    }

    /**
     * @param restored has the stored checkpoint
     * @param classes requests the current classes
     * @param store stores a checkpoint in the cluster
     * @param fenced called if the partition belongs to another process now
     */
    ClassificationCheckpointer(
            Vertx vertx,
            int partition,
            ClassificationHistory.Restored restored,
            Consumer<ClassesConsumer> classes,
            BiFunction<Long, ClassificationCheckpoint, Future<Void>> store,
            SignalPublisher signalPublisher,
            ClassificationMetrics metrics,
            Runnable fenced) {
        this.vertx = vertx;
        this.partition = partition;
        this.classes = classes;
        this.store = store;
        this.signalPublisher = signalPublisher;
        this.metrics = metrics;
        this.fenced = fenced;
        this.classified = restored.sequence();
        this.latestSequence = restored.sequence();
        this.latest = restored.classes();
        this.requests = new CheckpointRequests(vertx, partition, restored.sequence(), this::storeIfRequested);
    }

    Future<Void> registered() {
        return requests.registered();
    }

    /** The cheap engines have evaluated a batch of states, and the heavy ones have received it. */
    void classified(long sequence) {
        classified = sequence;
        storeIfRequested();
    }

    /**
     * Stores a checkpoint with other engines of the registry, which the supplier returns after all earlier results. The
     * partition must not classify until the future completes, and uses the new engines from then on. The future does
     * not complete if the partition stops.
     */
    Future<RegistryClasses.Checkpoint> change(Supplier<RegistryClasses.Checkpoint> change) {
        changing = true;
        Promise<RegistryClasses.Checkpoint> result = Promise.promise();
        classes.accept((sequence, checkpoint) -> signalPublisher.after(() -> {
            RegistryClasses.Checkpoint next = change.get();
            storeChange(sequence, checkpoint.with(next), () -> {
                changing = false;
                result.complete(next);
            });
        }));
        return result.future();
    }

    /**
     * Adds new suspensions to the latest checkpoint, once all earlier signals are published. A new checkpoint is not
     * possible here, because the cheap engines are ahead of the batch on which the engine hangs. The partition must not
     * handle further results until {@code stored} runs.
     */
    void suspend(RegistryClasses.Checkpoint current, Runnable stored) {
        signalPublisher.after(
                () -> storeChange(latestSequence, latest.with(latest.registry().withSuspensionsOf(current)), stored));
    }

    private void storeChange(long sequence, ClassificationCheckpoint checkpoint, Runnable action) {
        if (stopped) {
            return;
        }
        latestSequence = sequence;
        latest = checkpoint;
        storing = storing.transform(before -> store.apply(sequence, checkpoint));
        storing.onComplete(
                stored -> {
                    pauses.reset();
                    requests.stored(sequence);
                    action.run();
                    storeIfRequested();
                },
                failure -> {
                    if (failure instanceof ReplayLog.Fenced) {
                        fenced.run();
                    } else {
                        LOG.warn("classification: partition {}: cannot store the engine change, retrying", partition);
                        vertx.setTimer(pauses.nextMillis(), due -> storeChange(sequence, checkpoint, action));
                    }
                });
    }

    /** Stores the current classes for the next owner, so that it does not need earlier states again. */
    Future<Void> handOver() {
        stopped = true;
        Promise<Void> result = Promise.promise();
        classes.accept((sequence, checkpoint) ->
                signalPublisher.after(() -> storing.transform(before -> store.apply(sequence, checkpoint))
                        .onComplete(result::tryComplete, result::tryFail)));
        long timer = vertx.setTimer(
                HAND_OVER_MILLIS, late -> result.tryFail("no response within " + HAND_OVER_MILLIS + " ms"));
        return result.future().onComplete(ended -> vertx.cancelTimer(timer));
    }

    Future<Void> stop() {
        stopped = true;
        return requests.stop();
    }

    private void storeIfRequested() {
        if (!inProgress && !changing && !stopped && requests.isDue(classified)) {
            inProgress = true;
            classes.accept((sequence, checkpoint) -> signalPublisher.after(() -> store(sequence, checkpoint)));
        }
    }

    private void store(long sequence, ClassificationCheckpoint checkpoint) {
        latestSequence = sequence;
        latest = checkpoint;
        storing = store.apply(sequence, checkpoint);
        storing.onComplete(
                stored -> {
                    inProgress = false;
                    metrics.checkpointed();
                    requests.stored(sequence);
                    storeIfRequested();
                },
                this::failed);
    }

    private void failed(Throwable failure) {
        inProgress = false;
        requests.failed(failure);
        if (failure instanceof ReplayLog.Fenced) {
            fenced.run();
        } else {
            LOG.warn(
                    "classification: partition {}: cannot store the checkpoint, retrying on the next request",
                    partition,
                    failure);
        }
    }
}
