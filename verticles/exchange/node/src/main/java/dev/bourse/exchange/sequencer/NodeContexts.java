package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.ArchiveRights;
import dev.bourse.exchange.access.ChallengeAuthenticator;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SharedMemory;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.Relay;
import dev.bourse.exchange.client.RunningTime;
import dev.bourse.exchange.journal.TermEvent;
import dev.bourse.market.snapshot.DataVersion;
import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.ClusterClock;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.security.AuthorisationService;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

/** Creates the configurations of Aeron's components from a node's options. */
final class NodeContexts {
    private static final String LOCAL_CONTROL = "aeron:ipc?term-length=64k";
    private static final int CONTROL_TERM = 64 << 10;
    private static final int CLIENT_TERM = 4 << 20;
    private static final int LOG_MTU = 32 << 10;

    /**
     * The heartbeat timeout of the only node. It has nobody to send heartbeats to, and with a short timeout it would
     * count itself as absent after a long replay or a pause.
     */
    private static final Duration ALONE = Duration.ofDays(3_650);

    /** A starting node waits this long for the others, or for two heartbeat timeouts if that is longer. */
    private static final long STARTUP_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * A follower that stalls while it catches up asks again at once, but the leader cannot answer until its driver has
     * removed the last replay. That takes three rounds of this timer, and with Aeron's default of 1 s each retry ran
     * into the heartbeat timeout.
     */
    private static final long DRIVER_TIMER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * Aeron refuses a journal with another major version, so this must never change again. Builds before the first
     * release had lower ones.
     */
    private static final int VERSION = SemanticVersion.compose(11, 0, 0);

    private final NodeOptions options;
    private final Keyring keys;
    private final ErrorHandler errors;
    private final NodeThreads pauses;
    private ThreadFactory threads = Thread::new;

    NodeContexts(NodeOptions options, Keyring keys, ErrorHandler errors, NodeThreads pauses) {
        this.pauses = pauses;
        this.options = options;
        this.keys = keys;
        this.errors = errors;
    }

    /** Sets what creates the threads of the components. */
    NodeContexts withThreads(ThreadFactory factory) {
        threads = factory;
        return this;
    }

    MediaDriver.Context driver(SignedTransport transport) {
        SharedMemory.open();
        return transport
                .on(AeronContexts.driver())
                .aeronDirectoryName(options.driverDirectory().toString())
                .threadingMode(hasDriverThread() ? ThreadingMode.SHARED : ThreadingMode.INVOKER)
                .sharedIdleStrategy(pauses.polling())
                .asyncExecutorIdleStrategy(pauses.ofResolver())
                .sharedThreadFactory(threads)
                // The lock on the node's directory ensures that no running process uses these files.
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .spiesSimulateConnection(true)
                .timerIntervalNs(DRIVER_TIMER_NANOS)
                .termBufferSparseFile(true)
                .publicationTermBufferLength(CLIENT_TERM)
                .ipcTermBufferLength(CLIENT_TERM)
                .errorHandler(errors);
    }

    Archive.Context archive(MediaDriver driver) {
        String host = options.host();
        AeronArchive.Context replication = new AeronArchive.Context()
                .credentialsSupplier(keys.credentials())
                .controlResponseChannel("aeron:udp?endpoint=" + host + ":0");
        return new Archive.Context()
                .aeronDirectoryName(options.driverDirectory().toString())
                .archiveDir(options.archiveDirectory().toFile())
                .epochClock(RunningTime.PROCESS)
                .nanoClock(RunningTime.PROCESS)
                .mediaDriverAgentInvoker(
                        hasDriverThread()
                                ? null
                                : new PacedDriver(driver.sharedAgentInvoker(), errors, SystemNanoClock.INSTANCE))
                .threadingMode(ArchiveThreadingMode.INVOKER)
                .controlChannel("aeron:udp?endpoint=" + options.ports().archive(options.node()))
                .localControlChannel(LOCAL_CONTROL)
                .replicationChannel("aeron:udp?endpoint=" + host + ":0")
                .archiveClientContext(replication)
                .authenticatorSupplier(() -> new ChallengeAuthenticator(keys, ProcessRole.values()))
                .authorisationServiceSupplier(ArchiveRights::new)
                .recordingEventsEnabled(false)
                .controlTermBufferLength(CONTROL_TERM)
                .segmentFileLength(options.journal().segmentBytes())
                .fileSyncLevel(options.journal().syncLevel())
                .catalogFileSyncLevel(options.journal().syncLevel())
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c())
                .maxConcurrentReplays(100)
                .errorHandler(errors);
    }

    ConsensusModule.Context consensus(ClusterClock clock) {
        String host = options.host();
        long heartbeat = (options.isAlone() ? ALONE : options.timeouts().heartbeat()).toNanos();
        String log = options.isAlone()
                ? "aeron:ipc?" + logMtu() + "term-length=" + options.resources().logTermBytes()
                : "aeron:udp?term-length=" + options.resources().logTermBytes() + "|control-mode=manual|control="
                        + options.ports().logControl(options.node());
        JournalHead head = JournalHead.ofNode(options.directory());
        int timeline = Math.max(NextTimeline.of(options.directory()), head.timeline());
        return new ConsensusModule.Context()
                .consensusStreamId(consensusStream(head))
                .aeronDirectoryName(options.driverDirectory().toString())
                .clusterDir(options.clusterDirectory().toFile())
                .clusterMemberId(options.node())
                .clusterMembers(options.ports().members())
                .clusterClock(clock)
                .epochClock(RunningTime.PROCESS)
                // The default, a wheel, steps through all ticks between two times, and expects them from one clock.
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .threadFactory(threads)
                .ingressChannel("aeron:udp?term-length=" + CLIENT_TERM)
                .isIpcIngressAllowed(true)
                .logChannel(log)
                .snapshotChannel("aeron:ipc?alias=snapshot|term-length=" + CLIENT_TERM)
                .replicationChannel("aeron:udp?endpoint=" + host + ":0")
                // The waiting thread may be the one that runs the archive, so it must keep running it while it waits.
                .archiveContext(archiveClient(keys).idleStrategy(pauses.ofConsensus()))
                .authenticatorSupplier(() -> new ChallengeAuthenticator(keys, ProcessRole.GATEWAY))
                // For requests to take snapshots or backups. Nodes do this without requests.
                .authorisationServiceSupplier(() -> AuthorisationService.DENY_ALL)
                .fileSyncLevel(options.journal().syncLevel())
                .leaderHeartbeatTimeoutNs(heartbeat)
                .leaderHeartbeatIntervalNs(heartbeat / 10)
                .electionTimeoutNs(options.timeouts().election().toNanos())
                .electionStatusIntervalNs(options.timeouts().election().toNanos() / 10)
                .clusterTimeConsumerSupplier(ElectionBackoff::of)
                .startupCanvassTimeoutNs(multiple(Math.max(STARTUP_NANOS, 2 * heartbeat), heartbeat))
                .sessionTimeoutNs(options.sessions().timeout().toNanos())
                .maxConcurrentSessions(options.sessions().max())
                .appVersion(VERSION | TermEvent.field(timeline, DataVersion.ofBuild()))
                .idleStrategySupplier(pauses::ofConsensus)
                .errorHandler(errors);
    }

    /**
     * Each restore gets its own stream for votes. A node from before the restore has the longer journal, so it would
     * otherwise win an election and bring the abandoned branch back.
     */
    private static int consensusStream(JournalHead head) {
        return ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT + (int) (head.origin() % 1_000_000_007);
    }

    ClusteredServiceContainer.Context service(ClusteredService service, CpuPin pin) {
        // The client that the container would create for itself never stops polling.
        Aeron aeron =
                Aeron.connect(AeronContexts.client(options.driverDirectory().toString(), errors)
                        .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                        .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE));
        return new ClusteredServiceContainer.Context()
                .aeron(aeron)
                .ownsAeronClient(true)
                .aeronDirectoryName(options.driverDirectory().toString())
                .clusterDir(options.clusterDirectory().toFile())
                .snapshotChannel("aeron:ipc?alias=snapshot|term-length=" + CLIENT_TERM)
                .archiveContext(archiveClient(keys))
                .clusteredService(service)
                .epochClock(RunningTime.PROCESS)
                .threadFactory(pin.threads(threads, errors))
                .appVersion(VERSION)
                .idleStrategySupplier(pauses::ofService)
                .errorHandler(errors);
    }

    Relay startRelay() {
        return Relay.start(
                AeronContexts.client(options.driverDirectory().toString(), errors),
                ClientOptions.remote(options.ingressEndpoints(), options.host(), keys.only(ProcessRole.GATEWAY)),
                options.node(),
                threads);
    }

    /** The archive waits for the disk. On the driver's thread that would delay heartbeats, and cause elections. */
    private boolean hasDriverThread() {
        return !options.isAlone() && options.journal().syncLevel() > 0;
    }

    /** A batch of commands fits into one fragment if the terms are long enough. */
    private String logMtu() {
        return options.resources().logTermBytes() >= 8 * LOG_MTU ? "mtu=" + LOG_MTU + "|" : "";
    }

    /** Returns the configuration of the node's own archive client. */
    static AeronArchive.Context archiveClient(Keyring keys) {
        return new AeronArchive.Context()
                .credentialsSupplier(keys.credentials())
                .controlRequestChannel(LOCAL_CONTROL)
                .controlResponseChannel(LOCAL_CONTROL);
    }

    private static long multiple(long atLeast, long of) {
        return (atLeast + of - 1) / of * of;
    }
}
