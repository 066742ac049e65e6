package dev.bourse.chaos.outputs;

import dev.bourse.chaos.outputs.CommittedLog.Saved;
import dev.bourse.chaos.seed.PartialStub;
import dev.bourse.chaos.seed.SimulatedDisk;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.journal.TermEvent;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.OutputSink;
import dev.bourse.exchange.sequencer.SequencerCounts;
import dev.bourse.exchange.sequencer.SequencerService;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.Header;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A machine with a node of the exchange. The production {@link SequencerService} applies the committed entries, and
 * this class stands for Aeron around it: it keeps the snapshots and the recorded outputs from one start to the next.
 * Everything that the service records or saves must match the {@link CommittedLog}.
 */
final class NodeModel {
    private static final int RETAINED_SNAPSHOTS = 2;
    private static final Duration OFFER_INTERVAL = Duration.ofSeconds(4);
    private static final int QUEUE_BYTES = 1 << 12;

    final int number;
    /** Whether the next start runs the next build. */
    boolean upgraded;

    private final World world;
    private final RaftModel raft;
    private final Builds builds;
    private final Duration snapshotInterval;
    private final List<Kept> snapshots = new ArrayList<>();
    private Recording recording = new Recording();
    /** How many entries the journal on the disk has. */
    private int stored;

    private Running running;

    /** A snapshot of the service, and the messages of the service that had not entered the log by then. */
    record Kept(Saved saved, long offered, TreeMap<Long, DirectBuffer> pending) {}

    /** A batch of outputs, or a heartbeat. */
    record RecordedBatch(long first, long next, DirectBuffer bytes) {}

    /**
     * The recorded outputs. A running replay continues after a purge, because Aeron deletes nothing that is being
     * replayed.
     */
    static final class Recording {
        final List<RecordedBatch> batches = new ArrayList<>();
        /** The batches before this one are purged. */
        int start;
    }

    NodeModel(World world, RaftModel raft, Builds builds, int number, Duration snapshotInterval) {
        this.world = world;
        this.raft = raft;
        this.builds = builds;
        this.number = number;
        this.snapshotInterval = snapshotInterval;
        running = new Running();
    }

    /** Starts a process if none is alive. */
    void start() {
        if (!process().isAlive()) {
            running = new Running();
        }
    }

    SimulatedProcess process() {
        return running.process;
    }

    SequencerCounts counts() {
        return running.counts;
    }

    Recording recording() {
        return recording;
    }

    /** The snapshots in the node's own folder, oldest first. */
    List<Saved> snapshots() {
        return snapshots.stream().map(Kept::saved).toList();
    }

    int applied() {
        return running.applied;
    }

    boolean hasTerm(long term) {
        return running.term == term;
    }

    boolean isLeading() {
        return running.role == Cluster.Role.LEADER;
    }

    int appVersion(int timeline) {
        return TermEvent.field(timeline, DataVersion.ofBuild());
    }

    /** Deletes the outputs before some point up to the newest snapshot. */
    void purge() {
        long kept = snapshots.isEmpty() ? 0 : snapshots.getLast().saved().output();
        long before = world.chance(0.7) ? kept : world.random().nextLong(kept + 1);
        while (recording.start < recording.batches.size() - 1
                && recording.batches.get(recording.start).next() <= before + 1
                && recording.batches.get(recording.start).first() <= before) {
            recording.start++;
        }
        world.note("node " + number + " purges its outputs up to " + before);
    }

    /**
     * Gives a dead node a new disk with the journal but no outputs, as a restore or a repair from a peer does.
     *
     * @param snapshot the node starts from the n-th snapshot of the log, or from the beginning for 0
     */
    void replaceDisk(int snapshot) {
        snapshots.clear();
        raft.taken.stream()
                .filter(kept ->
                        snapshot > 0 && kept.saved().equals(raft.log.snapshots().get(snapshot - 1)))
                .findFirst()
                .ifPresent(snapshots::add);
        recording = new Recording();
        stored = raft.log.entries().size();
    }

    /** Applies the entries of the log up to a number. Like the methods below, it must run in the node's process. */
    void applyUpTo(int entries) {
        running.applyUpTo(entries);
    }

    /** Returns false if the node has ended instead. */
    boolean takeLead() {
        running.applyUpTo(raft.log.entries().size());
        if (process().isAlive()) {
            running.become(Cluster.Role.LEADER);
        }
        return process().isAlive();
    }

    List<Long> takeExpired(long time) {
        List<Long> expired = running.timers.keySet().stream()
                .filter(timer -> running.timers.getOrDefault(timer, Long.MAX_VALUE) <= time)
                .toList();
        expired.forEach(running.timers::remove);
        return expired;
    }

    /** Offers the service's messages that have not entered the log, as a new leader must. */
    void offerAgain() {
        running.pending.forEach((count, message) -> raft.onServiceMessage(this, count, message));
    }

    /** One run of the node's process. The methods of {@link Cluster} are called through a proxy. */
    @SuppressWarnings({"UnusedMethod", "UnusedVariable", "EffectivelyPrivate"})
    private final class Running implements AnswerListener {
        final SimulatedProcess process = builds.start("node-" + number, upgraded);
        final SequencerCounts counts = new SequencerCounts();
        final TreeMap<Long, Long> timers = new TreeMap<>();
        final TreeMap<Long, DirectBuffer> pending = new TreeMap<>();
        Cluster.Role role = Cluster.Role.FOLLOWER;
        int applied;
        long term;

        private @Nullable SequencerService service;
        private @Nullable ExchangeClient offers;
        private long offered;
        private long time;

        Running() {
            process.onDeath(() -> raft.depose(NodeModel.this));
            process.after(Duration.ZERO, () -> unlessRefused(this::launch));
        }

        private void launch() {
            NodeOptions options = NodeOptions.local(new SimulatedDisk(world, process.name()).path("/"), number, 3, 1)
                    .withSnapshotInterval(snapshotInterval)
                    .withExpectedOrders(CommittedLog.EXPECTED_ORDERS);
            SequencerService started = new SequencerService(
                    options,
                    (cluster, next) -> new Recorder(next),
                    () -> raft.onSnapshotRequest(NodeModel.this),
                    () -> true,
                    counts,
                    SequencerService.LogTime.IGNORED);
            service = started;
            // A damaged snapshot makes a node start from the one before it.
            Kept from = snapshots.isEmpty() ? null : world.chance(0.8) ? snapshots.getLast() : snapshots.getFirst();
            if (from != null) {
                applied = from.saved().entries();
                offered = from.offered();
                pending.putAll(from.pending());
            }
            started.start(
                    PartialStub.of(Cluster.class, this),
                    from == null ? null : from.saved().input());
            applyUpTo(stored);
            process.after(world.millis(0, OFFER_INTERVAL.toMillis()), this::offerVersion);
        }

        void applyUpTo(int entries) {
            if (service == null) {
                return;
            }
            if (role == Cluster.Role.LEADER && !raft.leads(NodeModel.this)) {
                become(Cluster.Role.FOLLOWER);
            }
            unlessRefused(() -> {
                while (applied < entries) {
                    ClusterEntry entry = raft.log.entries().get(applied++);
                    stored = Math.max(stored, applied);
                    time = entry.time();
                    apply(entry);
                }
            });
        }

        void become(Cluster.Role next) {
            if (role != next) {
                role = next;
                service().onRoleChange(next);
            }
        }

        /** A node of the earlier build exits when it meets data of the next build. Any other exit is a failure. */
        private void unlessRefused(Runnable work) {
            try {
                work.run();
            } catch (AgentTerminationException | VersionException end) {
                if (!(end instanceof VersionException || end.getCause() instanceof VersionException)) {
                    throw end;
                }
                world.count("node of the earlier build refuses newer data");
                upgraded = true;
                process.kill();
            }
        }

        private void apply(ClusterEntry entry) {
            switch (entry) {
                case ClusterEntry.Term began -> {
                    term = began.term();
                    service()
                            .onNewLeadershipTermEvent(
                                    term,
                                    applied,
                                    time,
                                    0,
                                    began.leader(),
                                    began.logSession(),
                                    TimeUnit.MICROSECONDS,
                                    began.appVersion());
                }
                case ClusterEntry.Offered(long _, long session, DirectBuffer content) -> {
                    pending.remove(-session);
                    ClientSession from = session < 0 ? null : PartialStub.of(ClientSession.class, new Client(session));
                    service().onSessionMessage(from, time, content, 0, content.capacity(), new Header(0, 0));
                }
                case ClusterEntry.Expired(long _, long timer) -> {
                    timers.remove(timer);
                    service().onTimerEvent(timer, time);
                }
                case ClusterEntry.SnapshotAction _ -> takeSnapshot();
            }
        }

        private void takeSnapshot() {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            service().saveSnapshot((block, length) -> bytes.write(block, 0, length));
            Saved taken = new Saved(applied, counts.outputNumber(), new UnsafeBuffer(bytes.toByteArray()));
            int index = raft.log.snapshots().indexOf(taken);
            world.check(index >= 0, () -> process + " has another snapshot after output " + taken.output());
            if (index >= 0
                    && (snapshots.isEmpty() || snapshots.getLast().saved().entries() < applied)) {
                snapshots.add(new Kept(raft.log.snapshots().get(index), offered, new TreeMap<>(pending)));
                raft.taken.add(snapshots.getLast());
                snapshots
                        .subList(0, Math.max(0, snapshots.size() - RETAINED_SNAPSHOTS))
                        .clear();
            }
        }

        private void offerVersion() {
            process.after(OFFER_INTERVAL, this::offerVersion);
            if (counts.version() == 0 || counts.version() >= DataVersion.ofBuild()) {
                if (offers != null) {
                    offers.close();
                    offers = null;
                }
                return;
            }
            if (offers == null) {
                offers = ExchangeClient.start(
                        new SessionModel(world, raft, process),
                        SessionModel.options(4),
                        QUEUE_BYTES,
                        this,
                        new VirtualRuntime(world, process));
            }
            UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
            offers.send(command, 0, new CommandWriter(command).offerVersion(0, number, 3, DataVersion.ofBuild()));
        }

        @Override
        public void onAnswer(long correlationId, ExchangeAnswer answer) {
            // The offer is repeated anyway.
        }

        @Override
        public void onUnknown(long correlationId, String why) {
            // The offer is repeated anyway.
        }

        private SequencerService service() {
            return Objects.requireNonNull(service);
        }

        Cluster.Role role() {
            return role;
        }

        long time() {
            return time;
        }

        long logPosition() {
            return applied;
        }

        boolean scheduleTimer(long timer, long deadline) {
            timers.put(timer, deadline);
            return true;
        }

        long offer(DirectBuffer buffer, int offset, int length) {
            DirectBuffer message = ClusterEntry.copy(buffer, offset, length);
            pending.put(++offered, message);
            raft.onServiceMessage(NodeModel.this, offered, message);
            return 1;
        }

        ClusteredServiceContainer.Context context() {
            return new ClusteredServiceContainer.Context().errorHandler(error -> world.print(error::toString));
        }

        /** A session as the service sees it. Only the leader's answers reach the client. */
        private final class Client {
            private final long id;

            Client(long id) {
                this.id = id;
            }

            long id() {
                return id;
            }

            boolean isClosing() {
                return false;
            }

            long offer(DirectBuffer buffer, int offset, int length) {
                if (role == Cluster.Role.LEADER) {
                    raft.session(id).ifPresent(session -> session.answer(ClusterEntry.copy(buffer, offset, length)));
                }
                return 1;
            }

            void close() {
                world.count("batch of commands refused");
                raft.close(id);
            }
        }
    }

    /** Skips the outputs that an earlier process has recorded, as the production class on Aeron's archive does. */
    private final class Recorder implements OutputSink {
        private final long firstNew;
        private long last;

        Recorder(long next) {
            firstNew = Math.max(
                    next,
                    recording.batches.isEmpty()
                            ? 1
                            : recording.batches.getLast().next());
            last = firstNew - 1;
        }

        @Override
        public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {
            long next = first + outputs;
            if (next < firstNew || (next == firstNew && outputs > 0)) {
                return;
            }
            world.check(first == last + 1, () -> "node " + number + " records output " + first + " after " + last);
            long output = first;
            for (DirectBuffer each : CommittedLog.outputsOf(buffer, length)) {
                if (!each.equals(raft.log.output(output++))) {
                    throw new AssertionError("node " + number + " has another output " + (output - 1));
                }
            }
            recording.batches.add(new RecordedBatch(first, next, ClusterEntry.copy(buffer, 0, length)));
            last = next - 1;
        }

        @Override
        public long recorded() {
            return last;
        }

        @Override
        public long recordedBefore() {
            return firstNew - 1;
        }

        @Override
        public void settle() {
            // A batch is stored at once.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
