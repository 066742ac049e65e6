package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.journal.TermEvent;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.VersionFile;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import java.nio.file.Path;
import java.util.Optional;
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
    private static final int MAX_POSTPONED_SNAPSHOTS = 3;
    private static final long MIN_WAIT_MICROS = 1_000;
    /** The first data version whose builds skip incomplete snapshots. Before the switch, a rollback must find none. */
    private static final int BACKGROUND_SNAPSHOTS_SINCE = 4;

    private final OutputSink.Opening opening;
    private final int node;
    private final Path directory;
    private final long unverifiedUntil;
    private final long answerTimeoutNanos;
    private final SnapshotSchedule snapshotSchedule;
    private final Snapshots snapshots;
    private final BooleanSupplier isServing;
    private final SequencedExchange exchange;
    private final SequencerCounts counts;
    private final LogTime logTime;
    private @Nullable Cluster cluster;
    private @Nullable ClientSession session;
    private HeldOutputs outputs = new HeldOutputs(OutputSink.none(), 0);
    /** The build of this term's leader, unknown until its first checksums. */
    private @Nullable Boolean sameBuild;

    private int postponedSnapshots;
    private @Nullable AgentTerminationException stopped;
    private long planChanges = -1;
    private long term = -1;

    /** The node's part in taking snapshots. */
    @FunctionalInterface
    public interface Snapshots {
        /** Requests a snapshot from the cluster. Called on the leader, must not block. */
        void request();

        /** Returns whether to request a snapshot now, given whether the schedule calls for one. */
        default boolean shouldStart(boolean due) {
            return due;
        }

        /**
         * Returns true if the node appends the state to the recording later, and false if the service must write it.
         */
        default boolean completeLater(SnapshotPoint point, ExclusivePublication publication, Aeron aeron) {
            return false;
        }
    }

    /** Receives the times in the log, so that the node can continue from them as the leader. */
    public interface LogTime {
        /** For a service whose times come from elsewhere. */
        LogTime IGNORED = new LogTime() {
            @Override
            public void onLogged(long micros, long term) {}

            @Override
            public void lead(boolean leader) {}
        };

        /** Receives a time in microseconds, and the leadership term in which it was applied. */
        void onLogged(long micros, long term);

        /** Called when the node becomes the leader, or ceases to be. */
        void lead(boolean leader);

        /** Called when the service has set its timer, with the microseconds until it is due. */
        default void onTimerIn(long micros) {}
    }

    /**
     * Creates a service that is not started.
     *
     * @param options answer timeout, snapshot interval, expected orders
     * @param opening opens the sink of the outputs
     * @param isServing whether the node has applied its journal and serves clients
     * @param counts receives the counters and the state of the service
     */
    public SequencerService(
            NodeOptions options,
            OutputSink.Opening opening,
            Snapshots snapshots,
            BooleanSupplier isServing,
            SequencerCounts counts,
            LogTime logTime) {
        this.logTime = logTime;
        this.opening = opening;
        this.snapshots = snapshots;
        this.isServing = isServing;
        this.counts = counts;
        node = options.node();
        directory = options.directory();
        unverifiedUntil = options.journal().unverifiedUntil();
        answerTimeoutNanos = options.sessions().answerTimeout().toNanos();
        snapshotSchedule = new SnapshotSchedule(options.journal());
        exchange = new SequencedExchange(options.resources().expectedOrders(), this);
        exchange.reserveClientOrderIds(options.resources().expectedIds());
    }

    @Override
    public void onStart(Cluster started, @Nullable Image snapshotImage) {
        start(started, snapshotImage == null ? null : new SnapshotInput(snapshotImage, started.idleStrategy()));
    }

    /** Starts with a snapshot from any source, or without one. */
    public void start(Cluster started, SnapshotReader.@Nullable BlockInput snapshot) {
        cluster = started;
        exchange.view().capacities().watch(this::compareHeap);
        if (snapshot != null) {
            SnapshotReader reader = new SnapshotReader(snapshot);
            exchange.transfer(reader);
            reader.finish();
            snapshotSchedule.restart(0, exchange.commandNumber());
            counts.snapshotOutput.lazySet(exchange.outputNumber());
        }
        outputs = new HeldOutputs(opening.open(started, exchange.outputNumber() + 1), exchange.outputNumber());
        updateCounts();
        LOG.info(
                "node {} is starting at command {} and output {}, outputs up to {} are recorded",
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
            @Nullable ClientSession from, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        requireRunning();
        try {
            if (from == null) {
                exchange.apply(buffer, offset, length, Aeron.NULL_VALUE, timestamp);
                updateCounts();
            } else {
                onBatch(from, timestamp, buffer, offset, length);
            }
        } catch (DivergenceException | VersionException refused) {
            throw stop(refused);
        }
    }

    private void onBatch(ClientSession from, long timestamp, DirectBuffer buffer, int offset, int length) {
        LeaderLatency latency = counts.latency();
        long began = latency == null ? 0 : latency.now();
        boolean hadBacklog = exchange.view().hasBacklog();
        long before = exchange.commandNumber();
        session = from;
        if (!exchange.apply(buffer, offset, length, from.id(), timestamp)) {
            SequencerCounts.add(counts.refusedBatches);
        }
        session = null;
        if (!hadBacklog && exchange.view().hasBacklog()) {
            // Set the timer, so that the backlog is worked off even if no further command arrives.
            schedule(timestamp + MIN_WAIT_MICROS);
        }
        if (latency != null) {
            latency.applied(timestamp, began, (int) (exchange.commandNumber() - before), exchange.outputNumber());
        }
        if (exchange.takeSnapshotMark() && startedCluster().role() == Cluster.Role.LEADER) {
            snapshots.request();
        }
        SequencerCounts.add(counts.batches);
        updateCounts();
    }

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {
        applying(() -> exchange.passTime(timestamp));
        logTime.onLogged(timestamp, term);
        long next = Math.max(timestamp + MIN_WAIT_MICROS, exchange.view().nextMoment());
        schedule(Math.min(timestamp + SECOND_MICROS, next));
        boolean due = snapshots.shouldStart(snapshotSchedule.isDue(timestamp, exchange.commandNumber()));
        if (due && startedCluster().role() == Cluster.Role.LEADER) {
            snapshots.request();
        }
        updateCounts();
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {
        SnapshotPoint point = beginSnapshot();
        if (exchange.view().version() < BACKGROUND_SNAPSHOTS_SINCE
                || !snapshots.completeLater(point, publication, startedCluster().aeron())) {
            saveLiveState(
                    point, new SnapshotOutput(publication, startedCluster().idleStrategy()));
        }
    }

    /** Takes a snapshot on the calling thread, and writes it to any destination. */
    public void saveSnapshot(SnapshotWriter.BlockOutput output) {
        saveLiveState(beginSnapshot(), output);
    }

    private SnapshotPoint beginSnapshot() {
        requireRunning();
        requireVerified();
        outputs.settle();
        snapshotSchedule.restart(startedCluster().time(), exchange.commandNumber());
        counts.position.lazySet(startedCluster().logPosition());
        return new SnapshotPoint(startedCluster().logPosition(), exchange.commandNumber(), exchange.outputNumber());
    }

    /** Trading pauses meanwhile, but this needs none of the node's files, so it can replace damaged ones. */
    private void saveLiveState(SnapshotPoint point, SnapshotWriter.BlockOutput output) {
        long began = System.nanoTime();
        requireInvariants();
        SnapshotWriter writer = new SnapshotWriter(output);
        exchange.transfer(writer);
        writer.finish();
        long nanos = System.nanoTime() - began;
        counts.onSnapshot(point, nanos);
        LOG.info(
                "snapshot of command {} taken in {} ms, with trading paused",
                point.command(),
                TimeUnit.NANOSECONDS.toMillis(nanos));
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
        Timelines before = exchange.view().timelines();
        sameBuild = null;
        trust();
        applying(() -> TermEvent.apply(exchange, appVersion, logSessionId, timestamp));
        Timelines now = exchange.view().timelines();
        if (!now.equals(before)) {
            LOG.info("{} begins after output {}", now.describe(), now.current().fork());
        }
        updateCounts();
        term = leadershipTermId;
        // Use the log's last time: Aeron takes this event's timestamp from its timeout clock, so only a new timeline
        // uses that.
        logTime.onLogged(lastTime(), -1);
        schedule(lastTime());
    }

    @Override
    public void onRoleChange(Cluster.Role role) {
        LOG.info("node {} has role {}", node, role);
        counts.role = role;
        logTime.onLogged(lastTime(), -1);
        logTime.lead(role == Cluster.Role.LEADER);
        trust();
        if (role == Cluster.Role.LEADER && exchange.outputNumber() < outputs.recordedBefore()) {
            throw new RecordedOutputs.NodeFailure("outputs up to " + outputs.recordedBefore()
                    + " were already published, but the journal ends at output " + exchange.outputNumber()
                    + ". The end of the journal was lost, for example in a power failure with sync level 0."
                    + " Move the directory aside so that the node fetches a copy from its peers."
                    + " If this is the only node, restore it from a backup");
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
        snapshotSchedule.onOutputs(length);
    }

    @Override
    public void onChecksums(DirectBuffer buffer, int length) {
        while (startedCluster().offer(buffer, 0, length) < 0) {
            startedCluster().idleStrategy().idle();
        }
    }

    @Override
    public void onVerified(long number, long build) {
        sameBuild = build == Build.ID;
        trust();
        counts.verified.lazySet(number);
    }

    @Override
    public long build() {
        return Build.ID;
    }

    @Override
    public boolean waivesChecksum(long number) {
        if (number <= unverifiedUntil) {
            LOG.warn("output {} does not match its checksum, continuing because of exchange.unverified-until", number);
        }
        return number <= unverifiedUntil;
    }

    /**
     * A follower with a different build than the leader cannot know yet whether its state is correct. It skips the
     * snapshot, unless it has skipped so many that its journal would fill the disk.
     */
    private void requireVerified() {
        if (Boolean.FALSE.equals(sameBuild) && outputs.isHolding() && postponedSnapshots++ < MAX_POSTPONED_SNAPSHOTS) {
            throw new AeronEvent(
                    "skipping the snapshot, because the leader is running a different build",
                    AeronException.Category.WARN);
        }
        postponedSnapshots = 0;
    }

    private void trust() {
        outputs.verified(exchange.verified(), Boolean.TRUE.equals(sameBuild) || counts.isLeader());
    }

    private void applying(Runnable event) {
        requireRunning();
        try {
            event.run();
        } catch (DivergenceException | VersionException refused) {
            throw stop(refused);
        }
    }

    /** Ends the node. Until then it must not apply, publish or save anything more. */
    private AgentTerminationException stop(RuntimeException reason) {
        AgentTerminationException end = new AgentTerminationException(reason);
        stopped = end;
        // Report the reason before the service ends, so that it is known by then.
        startedCluster().context().errorHandler().onError(reason);
        return end;
    }

    private void requireRunning() {
        if (stopped != null) {
            throw stopped;
        }
    }

    /**
     * A corrupt state must not replace the last good snapshot and the journal after it, which are the only way to
     * repair it. The cluster drops a snapshot that fails. The node goes on, because a fault of the code would end all
     * nodes at once, and no operator could stop the market or freeze withdrawals.
     */
    private void requireInvariants() {
        Optional<String> violation = exchange.view().violation();
        counts.violated = violation.isPresent();
        if (violation.isPresent()) {
            throw new IllegalStateException("skipping the snapshot, because an invariant is violated after command "
                    + exchange.commandNumber() + ": " + violation.get());
        }
    }

    private long lastTime() {
        return Math.max(exchange.time(), exchange.view().time());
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
        LOG.warn("closing session {}, because its client is not reading responses", to.id());
        return false;
    }

    /** The consensus module accepts nothing during an election, which can wait for other nodes indefinitely. */
    private void schedule(long deadline) {
        while (!startedCluster().scheduleTimer(SECOND, deadline)) {
            startedCluster().idleStrategy().idle();
        }
        logTime.onTimerIn(deadline - lastTime());
    }

    /**
     * A starting node must have enough heap for the capacities in its journal. A running node continues and logs an
     * error.
     */
    private void compareHeap(Capacities capacities) {
        counts.maxOrders.lazySet(capacities.orders());
        long heap = Heap.maxBytes();
        if (capacities.neededHeap() <= heap) {
            long atPeak = capacities.neededHeap() + capacities.heapForIds();
            if (atPeak > heap) {
                LOG.warn(
                        "node {} has a heap of {} MB, but needs {} MB at full"
                                + " capacity with {} client order IDs per second",
                        node,
                        heap >> 20,
                        atPeak >> 20,
                        capacities.idsPerSecond());
            }
            return;
        }
        String why = "a heap of " + (heap >> 20) + " MB is too small for the " + capacities.orders()
                + " open orders that this exchange allows. A node needs " + (capacities.neededHeap() >> 20)
                + " MB, start it with BOURSE_HEAP=" + ((capacities.neededHeap() >> 20) + 1) + "m or more";
        if (!isServing.getAsBoolean()) {
            throw new RecordedOutputs.NodeFailure(why);
        }
        LOG.error("node {} is still running, but cannot be restarted: {}", node, why);
    }

    private void updateCounts() {
        if (counts.version != exchange.view().version() && exchange.commandNumber() > 0) {
            counts.version = exchange.view().version();
            VersionFile.raise(directory, counts.version);
            LOG.info("version {} is active at command {}", counts.version, exchange.commandNumber());
        }
        if (counts.simulated != exchange.view().simulated()) {
            counts.simulated = exchange.view().simulated();
        }
        counts.timelines = exchange.view().timelines();
        counts.position.lazySet(startedCluster().logPosition());
        counts.time.lazySet(exchange.time());
        if (counts.needsSeed != exchange.view().needsSeed()) {
            counts.needsSeed = exchange.view().needsSeed();
        }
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
