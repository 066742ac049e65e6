package dev.bourse.web.observe;

import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.platform.bus.BatchFollower;
import dev.bourse.platform.bus.BatchSource;
import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.replay.LogReader;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.Health.Status;
import dev.bourse.platform.time.Clock;
import dev.bourse.web.market.ConflatingBuffer;
import dev.bourse.web.stream.RetainedSignals;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Receives the states and signals of all partitions and passes them to the clients' thread. It needs only the newest
 * states, but every signal, starting with the oldest in the log. Owners never wait for it. Runs on one context of the
 * clustered Vert.x.
 */
public final class MarketObserver extends VerticleBase {
    private static final JsonObject LATEST = new JsonObject().put("op", "latest");

    private final Partitions partitions;
    private final ConflatingBuffer updates;
    private final RetainedSignals retained;
    private final Clock clock;
    private final FlowCounters counters;
    private final List<PartitionObserver<StateBatch>> states = new ArrayList<>();
    private final ReplayLog log;
    private final String name;
    private final List<BatchFollower<SignalBatch>> signals = new ArrayList<>();
    private volatile @Nullable Context started;

    /**
     * @param log log of the newest signals
     * @param name of this process, for its slots in the log
     */
    public MarketObserver(
            Partitions partitions,
            ConflatingBuffer updates,
            RetainedSignals retained,
            Clock clock,
            FlowCounters counters,
            ReplayLog log,
            String name) {
        this.name = name;
        this.partitions = partitions;
        this.updates = updates;
        this.retained = retained;
        this.clock = clock;
        this.counters = counters;
        this.log = log;
    }

    @Override
    public Future<?> start() {
        started = context;
        List<Future<Void>> registrations = new ArrayList<>();
        for (int partition = 0; partition < partitions.count(); partition++) {
            PartitionObserver<StateBatch> state = new PartitionObserver<>(
                    vertx, Stage.STATES, partition, LATEST, counters, this::live, updates::latest);
            BatchFollower<SignalBatch> signal =
                    new BatchFollower<>(vertx, Stage.SIGNALS, partition, source(partition), counters, this::signals);
            states.add(state);
            signals.add(signal);
            registrations.add(state.start());
            registrations.add(signal.registered());
        }
        retained.loadedWhen(() -> signals.stream().allMatch(BatchFollower::caughtUp));
        return Future.all(registrations);
    }

    @Override
    public Future<?> stop() {
        List<Future<Void>> ends = new ArrayList<>();
        states.forEach(observer -> ends.add(observer.stop()));
        signals.forEach(follower -> ends.add(follower.close()));
        return Future.join(ends);
    }

    /** The signals that this observer has received. */
    public RetainedSignals retained() {
        return retained;
    }

    /** Requests the newest states from the owners of all partitions again, after instruments were added. */
    public void refresh() {
        Context own = started;
        if (own != null) {
            own.runOnContext(now -> states.forEach(PartitionObserver::requestState));
        }
    }

    /** Ready when the owner of each partition has sent its states and no signals are missing. Safe for all threads. */
    public Status readiness() {
        long observed = IntStream.range(0, states.size())
                .filter(partition -> states.get(partition).observed()
                        && signals.get(partition).caughtUp())
                .count();
        String reason = observed + " of " + partitions.count() + " partitions observed";
        return new Status(observed == partitions.count(), reason);
    }

    private BatchSource<SignalBatch> source(int partition) {
        return new LogReader<>(log, partition, name, SignalBatch.class);
    }

    private void live(StateBatch batch) {
        updates.live(batch, clock.monotonicMillis());
    }

    private void signals(SignalBatch batch) {
        retained.add(batch);
        updates.signals(batch.signals());
    }
}
