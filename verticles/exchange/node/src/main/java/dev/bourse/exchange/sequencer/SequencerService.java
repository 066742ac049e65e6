package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's service that runs the exchange. It applies the batches of the log with the log's time, on one thread.
 * {@link SequencedExchange} has the logic.
 */
public final class SequencerService implements ClusteredService, SequencedExchange.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(SequencerService.class);
    private static final long SECOND = 1;
    private static final long SECOND_MICROS = 1_000_000;
    private static final long MIN_WAIT_MICROS = 1_000;
    private static final long TIMER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final OutputSink.Opening opening;
    private final int node;
    private final long answerTimeoutNanos;
    private final long snapshotIntervalMicros;
    /**
     * If the outputs since the last snapshot exceed this size, the next snapshot is taken earlier. Outputs after a
     * snapshot are never deleted.
     */
    private final long maxBytes;

    private final Runnable takeSnapshot;
    private final BooleanSupplier isServing;
    private final SequencedExchange exchange;
    private final SequencerCounts counts;
    private @Nullable Cluster cluster;
    private @Nullable ClientSession session;
    private OutputSink outputs = OutputSink.none();
    private long snapshotTime;
    private long snapshotCommands;
    private long bytesSinceSnapshot;
    private long planChanges = -1;

    /**
     * Creates a service that is not started.
     *
     * @param options answer timeout, snapshot interval, expected orders
     * @param opening opens the sink of the outputs
     * @param takeSnapshot requests a snapshot from the cluster. Called on the leader, must not block
     * @param isServing whether the node has applied its journal and serves clients
     * @param counts receives the counters and the state of the service
     */
    public SequencerService(
            NodeOptions options,
            OutputSink.Opening opening,
            Runnable takeSnapshot,
            BooleanSupplier isServing,
            SequencerCounts counts) {
        this.opening = opening;
        this.takeSnapshot = takeSnapshot;
        this.isServing = isServing;
        this.counts = counts;
        node = options.node();
        answerTimeoutNanos = options.sessions().answerTimeout().toNanos();
        snapshotIntervalMicros = options.journal().snapshotInterval().toNanos() / 1_000;
        maxBytes = options.journal().retainedOutputBytes() / 2;
        exchange = new SequencedExchange(options.resources().expectedOrders(), this);
    }

    @Override
    public void onStart(Cluster started, @Nullable Image snapshotImage) {
        cluster = started;
        exchange.view().capacities().watch(this::compareHeap);
        if (snapshotImage != null) {
            SnapshotReader reader = new SnapshotReader(new SnapshotInput(snapshotImage, started.idleStrategy()));
            exchange.transfer(reader);
            reader.finish();
            snapshotCommands = exchange.commandNumber();
            counts.snapshotOutput.lazySet(exchange.outputNumber());
        }
        outputs = opening.open(started, exchange.outputNumber() + 1);
        updateCounts();
        LOG.info(
                "node {} starts at command {} and output {}, outputs up to {} are recorded",
                node,
                exchange.commandNumber(),
                exchange.outputNumber(),
                outputs.recordedBefore());
    }

    @Override
    public void onSessionOpen(ClientSession opened, long timestamp) {
        LOG.info("session {} opened", opened.id());
    }

    @Override
    public void onSessionClose(ClientSession closed, long timestamp, CloseReason reason) {
        LOG.info("session {} closed: {}", closed.id(), reason);
    }

    @Override
    public void onSessionMessage(
            ClientSession from, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        LeaderLatency latency = counts.latency();
        long began = latency == null ? 0 : latency.now();
        long before = exchange.commandNumber();
        session = from;
        if (!exchange.apply(buffer, offset, length, from.id(), timestamp)) {
            SequencerCounts.add(counts.refusedBatches);
        }
        session = null;
        if (latency != null) {
            latency.applied(timestamp, began, (int) (exchange.commandNumber() - before), exchange.outputNumber());
        }
        if (exchange.takeSnapshotMark() && startedCluster().role() == Cluster.Role.LEADER) {
            takeSnapshot.run();
        }
        SequencerCounts.add(counts.batches);
        updateCounts();
    }

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {
        exchange.passTime(timestamp);
        long next = Math.max(timestamp + MIN_WAIT_MICROS, exchange.view().nextMoment());
        schedule(Math.min(timestamp + SECOND_MICROS, next));
        if (snapshotTime == 0) {
            snapshotTime = timestamp;
        }
        boolean intervalOver = timestamp - snapshotTime >= snapshotIntervalMicros || bytesSinceSnapshot > maxBytes;
        boolean due = snapshotIntervalMicros > 0 && intervalOver && exchange.commandNumber() > snapshotCommands;
        if (due && startedCluster().role() == Cluster.Role.LEADER) {
            takeSnapshot.run();
        }
        updateCounts();
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {
        long began = System.nanoTime();
        SnapshotWriter writer = new SnapshotWriter(
                new SnapshotOutput(publication, startedCluster().idleStrategy()));
        exchange.transfer(writer);
        writer.finish();
        outputs.settle();
        snapshotTime = startedCluster().time();
        snapshotCommands = exchange.commandNumber();
        bytesSinceSnapshot = 0;
        long nanos = System.nanoTime() - began;
        counts.snapshotNanos.lazySet(nanos);
        counts.snapshotCommand.lazySet(snapshotCommands);
        counts.snapshotOutput.lazySet(exchange.outputNumber());
        SequencerCounts.add(counts.snapshots);
        LOG.info("snapshot of command {} taken in {} ms", snapshotCommands, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    @Override
    public void onNewLeadershipTermEvent(
            long leadershipTermId,
            long logPosition,
            long timestamp,
            long termBaseLogPosition,
            int leaderMemberId,
            int logSessionId,
            TimeUnit timeUnit,
            int appVersion) {
        LOG.info("node {} is the leader of term {}, log position {}", leaderMemberId, leadershipTermId, logPosition);
        schedule(timestamp + SECOND_MICROS);
    }

    @Override
    public void onRoleChange(Cluster.Role role) {
        LOG.info("node {} has role {}", node, role);
        counts.role = role;
        if (role == Cluster.Role.LEADER && exchange.outputNumber() < outputs.recordedBefore()) {
            throw new RecordedOutputs.NodeFailure("outputs up to " + outputs.recordedBefore()
                    + " were given away before, but the journal ends at output " + exchange.outputNumber()
                    + ". The disk has lost the end of the journal, for example in a power failure with sync level 0."
                    + " Restore the directory from another node");
        }
    }

    @Override
    public void onTerminate(Cluster ending) {
        outputs.close();
    }

    @Override
    public void onAnswers(DirectBuffer buffer, int length, boolean refused) {
        ClientSession to = session;
        if (to == null || to.isClosing()) {
            return;
        }
        LeaderLatency latency = counts.latency();
        DirectBuffer answers = latency == null || refused ? buffer : latency.stamped(buffer, length);
        boolean taken = to.offer(answers, 0, length) > 0 || offerAgain(to, answers, length);
        // On followers, offers do nothing and succeed. Only the leader closes sessions, and the log informs the other
        // nodes.
        if ((!taken || refused) && startedCluster().role() == Cluster.Role.LEADER) {
            to.close();
            SequencerCounts.add(counts.closedSessions);
        }
    }

    @Override
    public void onOutputs(long first, int number, DirectBuffer buffer, int length) {
        outputs.onOutputs(first, number, buffer, length);
        bytesSinceSnapshot += length;
    }

    private boolean offerAgain(ClientSession to, DirectBuffer buffer, int length) {
        long deadline = System.nanoTime() + answerTimeoutNanos;
        while (System.nanoTime() - deadline < 0) {
            startedCluster().idleStrategy().idle();
            if (to.offer(buffer, 0, length) > 0) {
                SequencerCounts.add(counts.waitedAnswers);
                return true;
            }
        }
        LOG.warn("closing session {}, its client does not read answers", to.id());
        return false;
    }

    private void schedule(long deadline) {
        long until = System.nanoTime() + TIMER_TIMEOUT_NANOS;
        while (!startedCluster().scheduleTimer(SECOND, deadline)) {
            if (System.nanoTime() - until > 0) {
                throw new AgentTerminationException("the cluster does not accept the service's timer");
            }
            startedCluster().idleStrategy().idle();
        }
    }

    /**
     * A starting node must have enough heap for the capacities in its journal. A running node continues and logs an
     * error.
     */
    private void compareHeap(Capacities capacities) {
        counts.maxOrders.lazySet(capacities.orders());
        long heap = Heap.maxBytes();
        if (capacities.neededHeap() <= heap) {
            return;
        }
        String why = "a heap of " + (heap >> 20) + " MB is too small for the " + capacities.orders()
                + " open orders that this exchange allows. A node needs " + (capacities.neededHeap() >> 20)
                + " MB, start it with BOURSE_HEAP=" + ((capacities.neededHeap() >> 20) + 1) + "m or more";
        if (!isServing.getAsBoolean()) {
            throw new RecordedOutputs.NodeFailure(why);
        }
        LOG.error("node {} continues, but cannot be restarted: {}", node, why);
    }

    private void updateCounts() {
        counts.time.lazySet(exchange.time());
        if (planChanges != exchange.view().planChanges()) {
            planChanges = exchange.view().planChanges();
            counts.markets = exchange.view().markets();
        }
        counts.commandNumber.lazySet(exchange.commandNumber());
        counts.outputNumber.lazySet(exchange.outputNumber());
        counts.recorded.lazySet(outputs.recorded());
        counts.clients.lazySet(exchange.clients());
        counts.openOrders.lazySet(exchange.view().openOrders());
        counts.fullness = exchange.view().fullness();
    }

    private Cluster startedCluster() {
        Cluster started = cluster;
        if (started == null) {
            throw new IllegalStateException("the service has not started");
        }
        return started;
    }
}
