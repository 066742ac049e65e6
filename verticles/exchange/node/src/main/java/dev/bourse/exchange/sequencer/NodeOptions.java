package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SharedMemory;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.output.OutputSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Options of a node. The defaults are for one or three nodes on one machine.
 *
 * @param directory directory of the journal, the snapshots and the outputs, not shared with other nodes
 * @param node the number of this node, from 0
 * @param ports addresses of all nodes
 * @param secrets folder of the secrets that authenticate nodes and clients, the same for all nodes
 * @param timeouts timeouts between nodes
 * @param journal options of the files
 * @param resources reserved memory, and how threads use the processors
 * @param sessions options of clients' sessions
 */
public record NodeOptions(
        Path directory,
        int node,
        NodePorts ports,
        Path secrets,
        NodeTimeouts timeouts,
        JournalOptions journal,
        NodeResources resources,
        SessionOptions sessions) {

    /**
     * The timeouts between nodes.
     *
     * @param heartbeat silence of the leader after which the followers elect another one. The leader sends ten
     *     heartbeats in this time
     * @param election how long a candidate waits for votes before it tries again
     */
    public record NodeTimeouts(Duration heartbeat, Duration election) {}

    /**
     * The options of the files.
     *
     * @param syncLevel 0: the journal survives the end of the process. 1: it is also forced to the disk before commands
     *     are committed, so it survives a power failure. 2: as 1, with the files' metadata
     * @param segmentBytes size of the journal's files. Only complete files are deleted
     * @param snapshotInterval the log's time between two snapshots; 0 takes them on demand only
     * @param retainedSnapshots number of snapshots to keep, each with the journal after it, 2 or more. If one is
     *     unreadable, the one before it is used. A node that was offline for longer fetches a copy from another node
     * @param retainedOutputBytes size of the recorded outputs to keep for readers, in bytes
     * @param minimumFreeBytes free disk space below which a node does not start, or ends
     * @param archive folder or command to which the journal is archived before it is deleted. Empty for none
     * @param archiveInterval time after which the journal is archived again. It is also archived after each snapshot; 0
     *     for only then
     * @param unverifiedUntil number of the last output that may differ from its record, 0 for none
     * @param archiveFetch command that copies the file {@code %f} of the archive to {@code %p}. Empty for none
     */
    public record JournalOptions(
            int syncLevel,
            int segmentBytes,
            Duration snapshotInterval,
            int retainedSnapshots,
            long retainedOutputBytes,
            long minimumFreeBytes,
            String archive,
            Duration archiveInterval,
            long unverifiedUntil,
            String archiveFetch) {
        /** Creates options by which every output is verified, and no command fetches from the archive. */
        public JournalOptions(
                int syncLevel,
                int segmentBytes,
                Duration snapshotInterval,
                int retainedSnapshots,
                long retainedOutputBytes,
                long minimumFreeBytes,
                String archive,
                Duration archiveInterval) {
            this(
                    syncLevel,
                    segmentBytes,
                    snapshotInterval,
                    retainedSnapshots,
                    retainedOutputBytes,
                    minimumFreeBytes,
                    archive,
                    archiveInterval,
                    0,
                    "");
        }

        /** Returns whether the node can read what it has archived, and so give old outputs to readers. */
        boolean readsArchive() {
            return !archive.isEmpty() && (!JournalArchive.isCommand(archive) || !archiveFetch.isEmpty());
        }
    }

    /**
     * Reserved memory, and how threads use the processors.
     *
     * @param logTermBytes size of a term of the log. Three terms are in memory, and the longest message is an eighth of
     *     a term
     * @param outputTermBytes size of a term of the recorded outputs
     * @param expectedOrders open orders for which memory is reserved at the start
     * @param maxParkMicros maximum time for which threads park while they poll, 0 to spin
     * @param matchingCpu the only processor on which the matching thread runs, or {@link #ANY_CPU}
     */
    public record NodeResources(
            int logTermBytes, int outputTermBytes, int expectedOrders, int maxParkMicros, int matchingCpu) {
        /** Leaves the choice of the processor to the operating system. */
        public static final int ANY_CPU = -1;

        /** The highest number that Linux gives a processor. */
        public static final int MAX_CPU = 8_191;

        /** Returns the client order ids for which memory is reserved. A million last for 50,000 orders a second. */
        int expectedIds() {
            return Math.min(10 * expectedOrders, 1_000_000);
        }
    }

    /**
     * The options of clients' sessions.
     *
     * @param answerTimeout how long an answer waits for a slow client before its session is closed. The exchange
     *     processes no commands in this time
     * @param timeout silence after which a client's session is closed
     * @param max maximum number of clients
     */
    public record SessionOptions(Duration answerTimeout, Duration timeout, int max) {}

    /** Returns the default options of a node whose cluster is on this machine. */
    public static NodeOptions local(Path directory, int node, int nodes, int port) {
        return new NodeOptions(
                directory,
                node,
                new NodePorts(Collections.nCopies(nodes, "127.0.0.1"), port),
                Keyring.folderOf(directory, nodes),
                new NodeTimeouts(Duration.ofMillis(400), Duration.ofMillis(100)),
                new JournalOptions(
                        1, 64 << 20, Duration.ofMinutes(15), 3, 8L << 30, 256L << 20, "", Duration.ofMinutes(1)),
                new NodeResources(16 << 20, 8 << 20, 100_000, 1_000, NodeResources.ANY_CPU),
                new SessionOptions(Duration.ofMillis(100), Duration.ofSeconds(5), 1_000));
    }

    /** Returns a copy with another sync level. */
    public NodeOptions withSyncLevel(int level) {
        return with(level, journal.snapshotInterval());
    }

    /** Returns a copy with another time between two snapshots. */
    public NodeOptions withSnapshotInterval(Duration interval) {
        return with(journal.syncLevel(), interval);
    }

    /** Returns a copy whose tables begin with room for another number of open orders. */
    public NodeOptions withExpectedOrders(int orders) {
        NodeResources changed = new NodeResources(
                resources.logTermBytes(),
                resources.outputTermBytes(),
                orders,
                resources.maxParkMicros(),
                resources.matchingCpu());
        return new NodeOptions(directory, node, ports, secrets, timeouts, journal, changed, sessions);
    }

    private NodeOptions with(int level, Duration interval) {
        JournalOptions changed = new JournalOptions(
                level,
                journal.segmentBytes(),
                interval,
                journal.retainedSnapshots(),
                journal.retainedOutputBytes(),
                journal.minimumFreeBytes(),
                journal.archive(),
                journal.archiveInterval(),
                journal.unverifiedUntil(),
                journal.archiveFetch());
        return new NodeOptions(directory, node, ports, secrets, timeouts, changed, resources, sessions);
    }

    /**
     * Reads the secrets of nodes and clients. Creates missing ones if all nodes are on this machine. Blocks.
     *
     * @throws dev.bourse.platform.config.StartFailure if a secret is missing or invalid
     */
    public Keyring keys() {
        return isAlone() || ports.areLocal() ? Keyring.make(secrets) : Keyring.read(secrets, ProcessRole.values());
    }

    boolean isAlone() {
        return ports.hosts().size() == 1;
    }

    Path archiveDirectory() {
        return directory.resolve("archive");
    }

    Path clusterDirectory() {
        return directory.resolve("cluster");
    }

    String host() {
        return ports.hosts().get(node);
    }

    /** Returns the directory in shared memory of the node's media driver. */
    public Path driverDirectory() {
        String name = Integer.toHexString(
                directory.toAbsolutePath().normalize().toString().hashCode());
        return SharedMemory.folder().resolve(name + "-" + node);
    }

    /** Returns the addresses for clients. */
    public String ingressEndpoints() {
        return ports.ingressEndpoints();
    }

    /** Returns the nodes from which outputs can be read over the network. This node is the last one. */
    public List<OutputSource> outputSources(String ownHost) {
        Keyring keys = keys().only(ProcessRole.READER);
        List<OutputSource> sources = new ArrayList<>();
        for (int i = 1; i <= ports.hosts().size(); i++) {
            int each = (node + i) % ports.hosts().size();
            sources.add(OutputSource.of(ports.hosts().get(each), ports.archivePort(each), ownHost, keys));
        }
        return sources;
    }
}
