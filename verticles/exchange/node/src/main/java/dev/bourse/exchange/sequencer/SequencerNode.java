package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FolderLock;
import io.aeron.archive.Archive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.HighResolutionClock;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the exchange's cluster. One thread runs the media driver and the archive, one the consensus and one the
 * service. Maintenance threads delete old data and monitor the disk.
 *
 * <p>Starting blocks until the journal is being applied. The node serves clients after a leader was elected. If it
 * cannot continue, it ends and reports the reason once. Thread-safe.
 */
public final class SequencerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SequencerNode.class);

    private final NodeOptions options;
    private final SequencerCounts counts = new SequencerCounts();
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();
    private final Consumer<String> onEnd;
    private final FolderLock lock;
    private final NodeErrors errors;
    private final Keyring keys;
    private final SignedTransport signedTransport;
    private @Nullable MediaDriver driver;
    private @Nullable Archive archive;
    private @Nullable AgentRunner transport;
    private @Nullable ConsensusModule consensus;
    private @Nullable ClusteredServiceContainer container;
    private @Nullable NodeMaintenance maintenance;
    private volatile @Nullable AtomicCounter control;
    private volatile boolean closing;
    private boolean closed;

    private SequencerNode(NodeOptions options, Keyring keys, FolderLock lock, Consumer<String> onEnd) {
        this.options = options;
        this.keys = keys;
        signedTransport = SignedTransport.ofNode(
                keys,
                options.ports().ingressPort(options.node()),
                options.ports().archivePort(options.node()));
        this.lock = lock;
        this.onEnd = onEnd;
        errors = new NodeErrors(options, this::end);
    }

    /** Starts a node of the exchange. If the node ends by itself, {@code onEnd} receives the reason once. */
    public static SequencerNode start(NodeOptions options, Consumer<String> onEnd) {
        return start(options, onEnd, HighResolutionClock::epochMicros);
    }

    /**
     * Starts a node with another source of the log's time, in microseconds. It is used while this node is the leader.
     */
    static SequencerNode start(NodeOptions options, Consumer<String> onEnd, LongSupplier time) {
        return start(
                options,
                onEnd,
                node -> new SequencerService(
                        options,
                        (cluster, next) -> RecordedOutputs.start(
                                cluster, next, options.resources().outputTermBytes()),
                        node::requestSnapshot,
                        node::isServing,
                        node.counts),
                time);
    }

    /**
     * Starts a node with another service, for example an empty one for benchmarks.
     *
     * @throws StartFailure if the directory is in use, the disk is full, the journal is damaged or a port is taken
     */
    public static SequencerNode start(NodeOptions options, Consumer<String> onEnd, ServiceOf service) {
        return start(options, onEnd, service, HighResolutionClock::epochMicros);
    }

    private static SequencerNode start(
            NodeOptions options, Consumer<String> onEnd, ServiceOf service, LongSupplier time) {
        DiskSpace.require(options);
        FolderLock lock = NodeLock.acquire(options.directory());
        SequencerNode node = new SequencerNode(options, keys(options, lock), lock, onEnd);
        try {
            node.launch(service.of(node), time);
            return node;
        } catch (RuntimeException failed) {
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

    /** Returns why the node has ended by itself, or null if it has not. */
    public @Nullable String ended() {
        return end.get();
    }

    /** Returns how many errors the node's components have reported. The log has each of them. */
    public long errors() {
        return errors.count();
    }

    /** Returns whether the cluster has a leader and this node applies the log. */
    public boolean isServing() {
        ConsensusModule module = consensus;
        return module != null
                && end.get() == null
                && ElectionState.get(module.context().electionStateCounter()) == ElectionState.CLOSED
                && ConsensusModule.State.get(module.context().moduleStateCounter()) != ConsensusModule.State.CLOSED;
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
        return signedTransport.refused();
    }

    /** Returns the directory of the media driver, for clients and readers on this machine. */
    public String driverDirectory() {
        return options.driverDirectory().toString();
    }

    /** Requests a snapshot on all nodes of the running exchange. It has no effect on a follower. */
    public void requestSnapshot() {
        AtomicCounter toggle = control;
        if (toggle != null && !toggle.isClosed() && !ClusterControl.ToggleState.SNAPSHOT.toggle(toggle)) {
            LOG.debug("a snapshot is already in progress");
        }
    }

    @Override
    public void close() {
        closing = true;
        errors.closing();
        closeComponents();
    }

    /** Runs only once, even if a node ends by itself while it is being closed. */
    private synchronized void closeComponents() {
        if (closed) {
            return;
        }
        closed = true;
        CloseHelper.closeAll(
                error -> LOG.warn("node {}: error while closing", options.node(), error),
                maintenance,
                container,
                consensus,
                transport,
                closable(archive),
                driver,
                lock);
    }

    /**
     * Returns null if the archive's client is already closed, for example after a pause of the process of more than 10
     * s. Closing the archive would then write to unmapped counters and crash the process. Its files stay as after a
     * kill, and the next start recovers them.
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

    private void launch(ClusteredService service, LongSupplier time) {
        NodeContexts contexts = new NodeContexts(
                        options, keys, errors, () -> end("the consensus module or the service has ended"))
                .withTime(time);
        MediaDriver launchedDriver = MediaDriver.launch(contexts.driver(signedTransport));
        driver = launchedDriver;
        Archive launchedArchive = ArchiveRecovery.launch(contexts.archive(launchedDriver));
        archive = launchedArchive;
        transport = new AgentRunner(contexts.idle(), errors, null, new TransportAgent(launchedArchive));
        AgentRunner.startOnThread(transport);
        ConsensusModule launchedConsensus = ConsensusModule.launch(contexts.consensus());
        consensus = launchedConsensus;
        control = launchedConsensus.context().controlToggleCounter();
        container = ClusteredServiceContainer.launch(contexts.service(service));
        maintenance = new NodeMaintenance(
                options, keys, launchedConsensus.context().snapshotCounter(), counts, errors, this::end);
        maintenance.start();
        LOG.info(
                "started node {} of {} in {}",
                options.node(),
                options.ports().hosts().size(),
                options.directory());
    }

    private void end(String why) {
        if (!closing && end.compareAndSet(null, errors.reasonFor(why))) {
            String reason = end.get();
            LOG.error("node {} is ending: {}", options.node(), reason);
            Thread ender = new Thread(
                    () -> {
                        close();
                        onEnd.accept(reason);
                    },
                    "bourse-sequencer-end");
            ender.setDaemon(true);
            ender.start();
        }
    }
}
