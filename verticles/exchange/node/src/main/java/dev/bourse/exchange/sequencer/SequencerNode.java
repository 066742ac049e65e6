package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.Relay;
import dev.bourse.exchange.repair.Member;
import dev.bourse.exchange.repair.NodeComponents;
import dev.bourse.exchange.repair.NodeRepair;
import dev.bourse.exchange.repair.RepairCounts;
import dev.bourse.exchange.repair.ScrubOptions;
import dev.bourse.exchange.wake.Wakeups;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.VersionFile;
import dev.bourse.platform.time.Clock;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the exchange's cluster. One thread runs the media driver and the archive, one the consensus and one the
 * service, as {@link NodeThreads} describes. Maintenance threads delete old data and monitor the disk.
 *
 * <p>Starting blocks until the journal is being applied, unless the node must first wait for the others or fetch from
 * them. Its {@link NodeRepair} decides that, and can also stop and launch the components later. The node serves clients
 * after a leader was elected. If it cannot continue, it ends and reports the reason once. Thread-safe.
 */
public final class SequencerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SequencerNode.class);

    private static final long START_POLL_MILLIS = 10;

    private final NodeOptions options;
    private final SequencerCounts counts = new SequencerCounts();
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();
    private final Consumer<String> onEnd;
    private final FolderLock lock;
    private final CpuPin pin;
    private final NodeErrors errors;
    private final Keyring keys;
    private final SignedTransport signedTransport;
    private @Nullable MediaDriver driver;
    private @Nullable Archive archive;
    private @Nullable AgentRunner transport;
    private @Nullable ConsensusModule consensus;
    private @Nullable ClusteredServiceContainer container;
    private @Nullable NodeMaintenance maintenance;
    private @Nullable JournalService readers;
    private volatile @Nullable NodeThreads pauses;
    private volatile @Nullable BackgroundSnapshots snapshots;
    private volatile @Nullable Relay relay;
    private final ExchangeClock time;
    private final ClockWatch clockWatch;
    private final CountDownLatch reported = new CountDownLatch(1);
    private volatile @Nullable ConsensusCounters counters;
    private final NodeRepair nodeRepair;
    /** Signals to the threads of one launch that their end is intended. */
    private AtomicBoolean stopped = new AtomicBoolean();

    private volatile boolean closing;
    private boolean closed;

    private SequencerNode(
            NodeOptions options,
            Keyring keys,
            FolderLock lock,
            CpuPin pin,
            Consumer<String> onEnd,
            ServiceOf service,
            Clock clock,
            ClockOptions trust) {
        this.options = options;
        this.keys = keys;
        signedTransport = SignedTransport.ofNode(
                keys,
                options.ports().ingressPort(options.node()),
                options.ports().archivePort(options.node()));
        this.lock = lock;
        this.pin = pin;
        this.onEnd = onEnd;
        errors = new NodeErrors(options, this::end);
        time = new ExchangeClock(clock, trust);
        clockWatch = new ClockWatch(options.directory(), clock, time, Uptime::ofMachine);
        Member self = new Member(
                options.node(),
                options.ports(),
                options.directory(),
                options.secrets(),
                keys,
                options.journal().archive(),
                options.journal().minimumFreeBytes());
        nodeRepair = new NodeRepair(self, new AeronComponents(service));
        errors.reportDamageTo(nodeRepair::suspect);
    }

    /** Starts a node of the exchange. If the node ends by itself, {@code onEnd} receives the reason once. */
    public static SequencerNode start(NodeOptions options, Consumer<String> onEnd) {
        return start(options, onEnd, Clock.SYSTEM, ClockOptions.DEFAULT);
    }

    /** Starts a node with a clock, and with the rules by which the exchange's time follows it. */
    public static SequencerNode start(NodeOptions options, Consumer<String> onEnd, Clock clock, ClockOptions trust) {
        return start(
                options,
                onEnd,
                node -> new SequencerService(
                        options,
                        (cluster, next) -> RecordedOutputs.start(cluster, next, options),
                        node.new ServiceSnapshots(),
                        node::isServing,
                        node.counts,
                        node.new LoggedTimes()),
                clock,
                trust);
    }

    /**
     * Starts a node with another service, for example an empty one for benchmarks.
     *
     * @throws StartFailure if the directory is in use, the disk is full, the journal is damaged or a port is taken
     */
    public static SequencerNode start(NodeOptions options, Consumer<String> onEnd, ServiceOf service) {
        return start(options, onEnd, service, Clock.SYSTEM, ClockOptions.DEFAULT);
    }

    private static SequencerNode start(
            NodeOptions options, Consumer<String> onEnd, ServiceOf service, Clock clock, ClockOptions trust) {
        CpuPin pin = CpuPin.of(options.resources().matchingCpu());
        VersionFile.require(options.directory());
        DiskSpace.require(options);
        FolderLock lock = NodeLock.acquire(options.directory());
        SequencerNode node = new SequencerNode(options, keys(options, lock), lock, pin, onEnd, service, clock, trust);
        try {
            node.clockWatch.checkStart(trust);
            node.nodeRepair.start();
            return node;
        } catch (RuntimeException failed) {
            if (failed instanceof RejectedExecutionException && node.ended() != null) {
                // A component failed so early that the node is already closed. The reason is passed to onEnd.
                return node;
            }
            node.close();
            throw node.errors.explain(failed);
        }
    }

    /** Creates the service of a node. */
    @FunctionalInterface
    public interface ServiceOf {
        /** @param node the node, not started yet */
        ClusteredService of(SequencerNode node);
    }

    /** Returns the counters of the service. */
    public SequencerCounts counts() {
        return counts;
    }

    /** Returns the node's options. */
    public NodeOptions options() {
        return options;
    }

    /** Returns why the node has stopped by itself, or null if it has not. */
    public @Nullable String ended() {
        return end.get();
    }

    /** Returns how many errors the node's components have reported. The log has each kind of them. */
    public long errors() {
        return errors.count();
    }

    /** Returns whether the cluster has a leader and this node applies the log. */
    public boolean isServing() {
        ConsensusCounters state = counters;
        return state != null && end.get() == null && state.isElected();
    }

    /** Returns why the node neither leads nor follows a leader, or nothing if it does. */
    public Optional<String> blockedBy() {
        String reason = end.get();
        return reason == null ? nodeRepair.blockedBy() : Optional.of("has stopped: " + reason);
    }

    /** Returns whether the node stays out of the cluster, because it waits for the others or fetches from them. */
    public boolean isRepairing() {
        return !nodeRepair.isRunning();
    }

    /** Returns what the node has checked and repaired. */
    public RepairCounts repairs() {
        return nodeRepair.counts();
    }

    /** Changes how the node checks its files in the background. */
    public void change(ScrubOptions scrub) {
        nodeRepair.change(scrub);
    }

    /**
     * Blocks until the node has loaded its snapshot and takes part in elections, or is being repaired. Its components
     * do that on their own threads, and can still fail after {@code start} has returned.
     *
     * @throws StartFailure if the node has ended instead, after {@code onEnd} has received the reason
     */
    public void awaitStarted() throws InterruptedException {
        while (!reported.await(START_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            ConsensusCounters state = counters;
            if (end.get() == null && (closing || isRepairing() || (state != null && state.hasStarted()))) {
                return;
            }
        }
        throw new StartFailure("node " + options.node() + " cannot start: " + end.get());
    }

    /** Returns how many clients reach the leader through this node. */
    public int relayedClients() {
        Relay current = relay;
        return current == null ? 0 : current.clients();
    }

    /** Returns by how many seconds the machine's clock is ahead of the exchange's time. */
    public double clockSkewSeconds() {
        return time.skewNanos() / 1e9;
    }

    /** Returns whether the machine's clock is so far from the exchange's time that it needs a confirmation. */
    public boolean refusesClock() {
        return time.isRefusing();
    }

    /** Changes the rules by which the exchange's time follows the clock, for example to confirm it. */
    public void change(ClockOptions trust) {
        time.change(trust);
    }

    /** Returns the secret of a gateway, for clients and readers in this process. */
    public Keyring keys() {
        return keys.only(ProcessRole.GATEWAY);
    }

    /**
     * Connects this process to the exchange. This must be the only node of its cluster. Blocks.
     *
     * @param errors receives errors, on threads of Aeron
     */
    public ExchangeConnection connect(Duration answerTimeout, Consumer<Throwable> errors) {
        return ExchangeConnection.local(driverDirectory(), keys(), answerTimeout, errors);
    }

    /** Returns how many connections and archive requests were rejected because of a missing secret or right. */
    public long refused() {
        return signedTransport.refused() + nodeRepair.refused();
    }

    /** Returns the directory of the media driver, for clients and readers on this machine. */
    public String driverDirectory() {
        return options.driverDirectory().toString();
    }

    /**
     * Keeps outputs for readers in this process, beyond {@code exchange.retained-output-bytes}, unless there is an
     * archive from which they can get them.
     *
     * @param needed returns the first output to keep, on a thread of the node
     */
    public void keepOutputsFrom(LongSupplier needed) {
        counts.neededOutput = needed;
    }

    /** Requests a snapshot on all nodes of the running exchange. It has no effect on a follower. */
    public void requestSnapshot() {
        Wakeups.of(driverDirectory()).pollForAWhile();
        ConsensusCounters state = counters;
        if (state != null && !state.requestSnapshot()) {
            LOG.debug("a snapshot is already in progress");
        }
    }

    @Override
    public void close() {
        closing = true;
        errors.closing(true);
        nodeRepair.close();
        closeComponents();
    }

    /** Runs only once, even if a node ends by itself while it is being closed. */
    private synchronized void closeComponents() {
        if (closed) {
            return;
        }
        closed = true;
        stopParts();
        CloseHelper.close(error -> LOG.warn("node {}: error while closing", options.node(), error), lock);
    }

    private synchronized void stopParts() {
        stopped.set(true);
        CloseHelper.closeAll(
                error -> LOG.warn("node {}: error while closing", options.node(), error),
                snapshots,
                pauses,
                readers,
                maintenance,
                relay,
                counters,
                container,
                consensus,
                transport,
                closable(archive),
                driver,
                maintenance == null ? null : maintenance::archiveRest);
        time.lead(false);
        maintenance = null;
        pauses = null;
        relay = null;
        counters = null;
        readers = null;
        container = null;
        consensus = null;
        transport = null;
        archive = null;
        driver = null;
    }

    /**
     * Returns null if the archive's client is already closed, as after a failure of the media driver. Closing the
     * archive would then write to unmapped counters and crash the process. Its files stay as after a kill, and the next
     * start recovers them.
     */
    private static @Nullable Archive closable(@Nullable Archive archive) {
        return archive == null || archive.context().aeron().isClosed() ? null : archive;
    }

    private static Keyring keys(NodeOptions options, FolderLock lock) {
        try {
            return options.keys();
        } catch (StartFailure unusable) {
            CloseHelper.quietClose(lock);
            throw unusable;
        }
    }

    /**
     * Holds the lock of {@link #closeComponents}, so that a component that fails early cannot unmap memory that the
     * others are still using.
     */
    private synchronized void launch(ClusteredService service) {
        if (closed) {
            throw new IllegalStateException("the node was closed");
        }
        AtomicBoolean ofThisLaunch = new AtomicBoolean();
        stopped = ofThisLaunch;
        ThreadFactory threads = work -> watched(work, ofThisLaunch);
        NodeThreads launchedPauses = new NodeThreads(options);
        pauses = launchedPauses;
        NodeContexts contexts = new NodeContexts(options, keys, errors, launchedPauses).withThreads(threads);
        MediaDriver launchedDriver = MediaDriver.launch(contexts.driver(signedTransport));
        driver = launchedDriver;
        Archive launchedArchive = Archive.launch(contexts.archive(launchedDriver));
        archive = launchedArchive;
        transport = launchedPauses.transport(launchedDriver, launchedArchive, errors);
        AgentRunner.startOnThread(transport, threads);
        ConsensusModule launchedConsensus = ConsensusModule.launch(contexts.consensus(time));
        consensus = launchedConsensus;
        ConsensusCounters state = new ConsensusCounters(options.driverDirectory(), launchedConsensus.context());
        counters = state;
        launchedPauses.watch(state);
        forceNames();
        snapshots = new BackgroundSnapshots(options, keys, counts, errors);
        container = ClusteredServiceContainer.launch(contexts.service(service, pin));
        relay = options.isAlone() ? null : contexts.startRelay();
        maintenance = new NodeMaintenance(
                options, keys, () -> state.snapshots() + counts.snapshots(), counts, errors, this::end);
        maintenance.start(nodeRepair::isCopied);
        clockWatch.resume();
        maintenance.repeat(() -> clockWatch.check(isServing()));
        int restored = NextTimeline.of(options.directory());
        readers = new JournalService(
                options,
                () -> Optional.of(counts.timelines())
                        .filter(timelines -> isServing() && timelines.current().number() >= restored));
        readers.start();
        LOG.info(
                "started node {} of {} in {}",
                options.node(),
                options.ports().hosts().size(),
                options.directory());
    }

    /** Aeron syncs the content of its files, but not all of their directory entries. No node has voted yet. */
    private void forceNames() {
        if (options.journal().syncLevel() > 0) {
            try {
                for (Path folder :
                        List.of(options.archiveDirectory(), options.clusterDirectory(), options.directory())) {
                    AtomicFiles.force(folder);
                }
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        }
    }

    /** Creates a thread that is essential to the node. Aeron lets a thread end silently if its start fails. */
    private Thread watched(Runnable work, AtomicBoolean expected) {
        return new Thread(() -> {
            try {
                work.run();
            } finally {
                if (!expected.get()) {
                    errors.onEndOfThread();
                }
            }
        });
    }

    private void end(String why) {
        if (!closing && end.compareAndSet(null, errors.reasonFor(why))) {
            String reason = end.get();
            LOG.error("node {} is shutting down: {}", options.node(), reason);
            Thread ender = new Thread(
                    () -> {
                        pin.release();
                        close();
                        onEnd.accept(reason);
                        reported.countDown();
                    },
                    "bourse-sequencer-end");
            ender.setDaemon(true);
            ender.start();
        }
    }

    /** Lets {@link NodeRepair} run the node's components. */
    private final class AeronComponents implements NodeComponents {
        private final ServiceOf service;

        AeronComponents(ServiceOf service) {
            this.service = service;
        }

        @Override
        public void launch() {
            NodeLock.deleteMarks(options.directory());
            SequencerNode.this.launch(service.of(SequencerNode.this));
        }

        @Override
        public void stop() {
            errors.closing(true);
            stopParts();
            errors.closing(closing);
            counts.role = Cluster.Role.FOLLOWER;
            time.lead(false);
        }

        @Override
        public Progress progress() {
            ConsensusCounters state = counters;
            return state == null ? Progress.NONE : state.progress();
        }

        @Override
        public long recorded(long recording) {
            ConsensusCounters state = counters;
            return state == null ? -1 : state.recorded(recording);
        }

        @Override
        public void requestSnapshot() {
            SequencerNode.this.requestSnapshot();
        }

        @Override
        public void end(Throwable why) {
            SequencerNode.this.end(String.valueOf(errors.explain(why).getMessage()));
        }
    }

    /** Connects the service to the background snapshots, which each launch creates before it starts the service. */
    private final class ServiceSnapshots implements SequencerService.Snapshots {
        @Override
        public void request() {
            requestSnapshot();
        }

        @Override
        public boolean shouldStart(boolean due) {
            return Objects.requireNonNull(snapshots).shouldStart(due);
        }

        @Override
        public boolean completeLater(SnapshotPoint point, ExclusivePublication publication, Aeron aeron) {
            return Objects.requireNonNull(snapshots).offer(point, publication, aeron.countersReader());
        }
    }

    /** Passes the times that the service reads in the log to the exchange's clock. */
    private final class LoggedTimes implements SequencerService.LogTime {
        @Override
        public void onLogged(long micros, long term) {
            ConsensusCounters state = counters;
            time.onLogged(micros, state != null && state.isPresent(term));
        }

        @Override
        public void lead(boolean leader) {
            time.lead(leader);
        }

        @Override
        public void onTimerIn(long micros) {
            NodeThreads current = pauses;
            if (current != null) {
                current.onTimerIn(TimeUnit.MICROSECONDS.toNanos(micros));
            }
        }
    }
}
