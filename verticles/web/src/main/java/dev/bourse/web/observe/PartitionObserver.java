package dev.bourse.web.observe;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Observation;
import dev.bourse.platform.bus.OwnerRequest;
import dev.bourse.platform.bus.Stage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the data of one partition of a stage for which only the newest state counts. A slow observer gets conflated
 * data. At the start, after a change of the owner and after a gap, it requests the complete state from the owner. Runs
 * on the context that started it.
 */
final class PartitionObserver<B extends Batch> implements Observation.Listener<B> {
    private final Vertx vertx;
    private final Stage stage;
    private final int partition;
    private final FlowCounters counters;
    private final Consumer<B> live;
    private final Consumer<B> latest;
    private final OwnerRequest<B> request;
    private @Nullable Observation<B> observation;
    private long epoch;
    private long sequence;
    private volatile boolean observed;

    PartitionObserver(
            Vertx vertx,
            Stage stage,
            int partition,
            JsonObject query,
            FlowCounters counters,
            Consumer<B> live,
            Consumer<B> latest) {
        this.vertx = vertx;
        this.stage = stage;
        this.partition = partition;
        this.request = new OwnerRequest<>(
                vertx, stage.query(partition), () -> query, this::received, () -> counters.senderAbsent(stage));
        this.counters = counters;
        this.live = live;
        this.latest = latest;
    }

    /** Completes when batches from all cluster members arrive here. */
    Future<Void> start() {
        Observation<B> started = new Observation<>(vertx, stage, partition, counters, this);
        observation = started;
        return started.registered();
    }

    Future<Void> stop() {
        request.close();
        return observation == null ? Future.succeededFuture() : observation.close();
    }

    /** Whether the owner has sent the complete state. Safe for all threads. */
    boolean observed() {
        return observed;
    }

    @Override
    public void batch(B batch, long since) {
        long number = batch.header().sequence();
        if (number <= sequence) {
            counters.duplicate(stage);
            return;
        }
        boolean gap = since != sequence;
        sequence = number;
        live.accept(batch);
        if (gap) {
            counters.gap(stage);
            requestState();
        }
    }

    @Override
    public void answered(long ownersEpoch, long sent, long last) {
        if (ownersEpoch != epoch || sent != sequence) {
            epoch = ownersEpoch;
            sequence = sent;
            requestState();
        }
    }

    private boolean received(B answer) {
        latest.accept(answer);
        observed = true;
        return true;
    }

    /** Requests the complete state from the owner, until it answers. */
    void requestState() {
        request.ask();
    }
}
