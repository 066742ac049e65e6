package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.repair.ScrubOptions;
import dev.bourse.platform.process.FreePorts;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes in this process. The failure suite does the same with processes that it kills. */
@Tag("long")
class NodeRepairClusterIT {
    private static final int NODES = 3;

    @TempDir
    Path directory;

    private final int port = FreePorts.firstOf(NODES * NodePorts.OF_A_NODE);
    private final SequencerNode[] nodes = new SequencerNode[NODES];
    private final TestMarket market = new TestMarket();
    private final List<byte[]> sent = new ArrayList<>();
    private final List<String> ends = new CopyOnWriteArrayList<>();
    private int snapshots;

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    @Test
    @Timeout(900)
    @DisplayName("Nodes heal after a long absence, an empty disk and damaged outputs, and then have the same outputs")
    void healsEachNode() throws IOException {
        IntStream.range(0, NODES).forEach(this::start);
        NodeOptions options = options(0);
        try (MediaDriver driver = NodeUnderTest.clientDriver(directory, options);
                TestClient client = new TestClient(driver.aeronDirectoryName(), NodeUnderTest.patientClient(options))) {
            send(client, market.opening());
            awaitAll(client);

            int absent = (client.session.leader() + 1) % NODES;
            nodes[absent].close();
            while (IntStream.range(0, NODES).anyMatch(node -> node != absent && hasBeginning(node))) {
                tradeAndTakeSnapshot(client);
            }
            start(absent);
            awaitCopy(client, absent);

            int emptied = client.session.leader();
            nodes[emptied].close();
            IoUtil.delete(options(emptied).directory().toFile(), false);
            tradeAndTakeSnapshot(client);
            start(emptied);
            awaitCopy(client, emptied);

            int damaged = NODES - absent - emptied;
            flip(options(damaged).archiveDirectory().resolve("0-0.rec"));
            nodes[damaged].change(new ScrubOptions(1 << 24, Duration.ofSeconds(1)));
            awaitCopy(client, damaged);
            tradeAndTakeSnapshot(client);

            for (OutputSource source : options.outputSources("127.0.0.1")) {
                List<String> outputs = client.outputs(List.of(source), 1, client.lastOutput());
                assertThat(outputs).as(source.name()).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
            }
            assertThat(client.unknown).isEmpty();
            assertThat(ends).isEmpty();
        }
    }

    private void tradeAndTakeSnapshot(TestClient client) {
        send(client, market.orders(3_000));
        SequencerCounts leader = nodes[client.session.leader()].counts();
        long before = leader.snapshots();
        send(client, List.of(market.markSnapshot(++snapshots)));
        client.await("snapshot", () -> leader.snapshots() > before);
    }

    private boolean hasBeginning(int node) {
        NodeOptions options = options(node);
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            return Files.exists(options.archiveDirectory().resolve(log.findLastTermRecordingId() + "-0.rec"));
        }
    }

    private void awaitCopy(TestClient client, int node) {
        client.await("copy for node " + node, () -> nodes[node].repairs().copies() > 0);
        awaitAll(client);
    }

    private void awaitAll(TestClient client) {
        client.await("three ready nodes", () -> Stream.of(nodes).allMatch(SequencerNode::isServing));
        send(client, market.orders(10));
    }

    private void send(TestClient client, List<byte[]> commands) {
        sent.addAll(commands);
        client.sendAll(commands);
        client.awaitAnswers();
    }

    private void start(int node) {
        nodes[node] = SequencerNode.start(options(node), ends::add);
    }

    private NodeOptions options(int node) {
        return NodeUnderTest.options(directory, node, NODES, port);
    }

    private static void flip(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(5_000);
            int before = bytes.read();
            bytes.seek(5_000);
            bytes.write(~before);
        }
    }
}
