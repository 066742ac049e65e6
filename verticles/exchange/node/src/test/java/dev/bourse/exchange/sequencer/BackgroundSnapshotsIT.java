package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.IncompleteSnapshots;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.repair.TestFolder;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node completes its snapshots from a shadow replica while it trades. */
class BackgroundSnapshotsIT {
    /** An order takes more than 64 bytes of the journal. */
    private static final int ORDERS_FOR_A_PROCESS = (int) (ShadowReplica.MIN_BYTES_FOR_PROCESS / 64);

    private final TestMarket market = new TestMarket();
    private final List<byte[]> sent = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();
    private final int port = FreePorts.firstOf(NodePorts.OF_A_NODE);

    @TempDir
    Path directory;

    private NodeOptions options;

    @BeforeEach
    void configure() {
        options = NodeUnderTest.options(directory, 0, 1, port);
    }

    @AfterEach
    void noNodeHasEnded() {
        IoUtil.delete(options.driverDirectory().toFile(), true);
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("A node trades during a snapshot, and a SIGKILL then loses no answered command")
    void survivesAKill() throws Exception {
        NodeProcess process = NodeProcess.start(directory, 0, 1, port);
        try (MediaDriver driver = NodeUnderTest.clientDriver(directory, options);
                TestClient client = new TestClient(driver.aeronDirectoryName(), NodeUnderTest.patientClient(options))) {
            send(client, market.opening());
            send(client, market.orders(ORDERS_FOR_A_PROCESS));
            send(client, List.of(market.markSnapshot(1)));
            tradeAndKillWhileTheReplicaIsFrozen(process, client);
            assertThat(incomplete().recordings()).hasSize(1);
            assertThat(contents().snapshots()).isEmpty();

            try (SequencerNode node = SequencerNode.start(options, ends::add)) {
                send(client, market.orders(100));
                client.await("the snapshot again", () -> node.counts().snapshots() == 1);
                assertThat(node.counts().snapshotFailures()).isZero();
            }
            try (SequencerNode _ = SequencerNode.start(options, ends::add)) {
                send(client, List.of(market.markSnapshot(2)));

                List<String> outputs = client.outputs(options.outputSources("127.0.0.1"), 1, client.lastOutput());
                assertThat(outputs).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
                assertThat(client.unknown).isEmpty();
            }
        } finally {
            process.kill();
        }
    }

    @Test
    @DisplayName("If the previous snapshot is damaged, the node counts the failure and saves its live state")
    void replacesDamagedFiles() throws Exception {
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            send(client, market.opening());
            tradeAndAwaitSnapshot(node, client);
            TestFolder.flip(contents().snapshots().getFirst().files().getFirst().file(), 1_000, 1);

            tradeAndAwaitSnapshot(node, client);
            tradeAndAwaitSnapshot(node, client);

            assertThat(node.counts().snapshotFailures()).isOne();
            await().until(() -> incomplete().recordings().isEmpty());
        }
        List<String> faults = new ArrayList<>();
        assertThat(ArchiveReplay.prove(contents(), faults::add)).hasSize(1);
        assertThat(faults).isEmpty();
    }

    @Test
    @DisplayName("An incomplete snapshot does not count as retained, so the purge keeps the snapshot before it")
    void retainsCompleteSnapshots() throws Exception {
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            send(client, market.opening());
            tradeAndAwaitSnapshot(node, client);
            tradeAndAwaitSnapshot(node, client);
            Path first = contents().snapshots().getFirst().files().getFirst().file();
            Path second = contents().snapshots().getLast().files().getFirst().file();
            TestFolder.flip(second, 1_000, 1);

            tradeAndAwaitSnapshot(node, client);
            await().until(() -> !first.toFile().exists());

            assertThat(incomplete().recordings()).hasSize(1);
            assertThat(second).exists();
        }
    }

    private void tradeAndKillWhileTheReplicaIsFrozen(NodeProcess process, TestClient client) throws Exception {
        client.await("a replica", () -> !process.children().isEmpty());
        ProcessHandle replica = process.children().getFirst();
        try {
            Program.run(new ProcessBuilder("sh", "-c", "kill -STOP " + replica.pid()));
            send(client, market.orders(100));
            process.kill();
        } finally {
            replica.destroyForcibly();
        }
    }

    private void tradeAndAwaitSnapshot(SequencerNode node, TestClient client) throws IOException {
        long taken = node.counts().snapshots();
        send(client, market.orders(300));
        send(client, List.of(market.markSnapshot(taken + 1)));
        client.await("a snapshot", () -> node.counts().snapshots() > taken);
        long position = node.counts().position.get();
        await().until(() -> contents().head().end() >= position);
    }

    private void send(TestClient client, List<byte[]> commands) {
        sent.addAll(commands);
        client.sendAll(commands);
        client.awaitAnswers();
    }

    private ArchiveContents contents() throws IOException {
        return ArchiveContents.read(options.directory());
    }

    private IncompleteSnapshots incomplete() {
        return new IncompleteSnapshots(options.directory());
    }
}
