package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.output.OutputReader;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.platform.process.FreePorts;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cluster of three nodes, each in its own process. */
class ThreeNodesIT {
    private static final Logger LOG = LoggerFactory.getLogger(ThreeNodesIT.class);
    private static final int NODES = 3;
    private static final int KILLS = Boolean.getBoolean("bourse.all") ? 2 : 1;
    private static final int ORDERS_A_KILL = 4_000;

    @TempDir
    Path directory;

    private final NodeProcess[] nodes = new NodeProcess[NODES];
    private final TestMarket market = new TestMarket();
    private final List<byte[]> sent = new ArrayList<>();
    private final MessageText text = new MessageText();
    private final List<String> ends = new ArrayList<>();
    private int killed = -1;
    private int port;

    @BeforeEach
    void startNodes() throws Exception {
        port = FreePorts.firstOf(NODES * NodePorts.OF_A_NODE);
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
    }

    @AfterEach
    void endNodes() throws Exception {
        for (int node = 0; node < NODES; node++) {
            nodes[node].kill();
            IoUtil.delete(
                    NodeUnderTest.options(directory, node, NODES, port)
                            .driverDirectory()
                            .toFile(),
                    true);
        }
    }

    @Test
    @Timeout(600)
    @DisplayName("If leaders are killed under load, each order is applied once, a reader misses and duplicates"
            + " no output, and all nodes have the same state")
    void continuesAfterLeadersAreKilled() throws Exception {
        NodeOptions options = NodeUnderTest.options(directory, 0, NODES, port);
        try (MediaDriver driver = NodeUnderTest.clientDriver(directory, options);
                TestClient client = new TestClient(driver.aeronDirectoryName(), NodeUnderTest.patientClient(options));
                OutputReader reader = new OutputReader(client.aeron, options.outputSources("127.0.0.1"), 1, 2_500)) {
            List<String> read = new ArrayList<>();
            send(client, reader, read, market.opening());
            client.awaitAnswers();
            for (int kill = 0; kill < KILLS; kill++) {
                loadAndKillTheLeader(client, reader, read);
            }
            send(client, reader, read, List.of(market.markSnapshot(2)));
            client.awaitAnswers();
            long last = numberOf(client.answer(market.lastCorrelationId()).get(0));
            client.await("outputs up to " + last + ", " + reader.state(), () -> {
                poll(reader, read);
                return reader.next() > last;
            });

            assertThat(ends).isEmpty();
            assertThat(client.unknown).isEmpty();
            assertThat(client.duplicates).isEmpty();
            assertThat(client.answers).hasSize(sent.size());
            assertThat(read).isEqualTo(ReplayedOutputs.outputs(sent, read));
            for (int node = 0; node < NODES; node++) {
                OutputSource source = OutputSource.of(
                        "127.0.0.1", options.ports().archivePort(node), "127.0.0.1", NodeUnderTest.gateway(options));
                assertThat(outputs(client, source, last)).as("node " + node).isEqualTo(read);
            }
            LOG.warn("{} repeated answers, the reader switched nodes {} times", client.repeated(), reader.changes());
        }
    }

    private List<String> outputs(TestClient client, OutputSource source, long last) throws Exception {
        try {
            return client.outputs(List.of(source), 1, last);
        } catch (AssertionError missing) {
            StringBuilder about = new StringBuilder(String.valueOf(missing.getMessage()));
            for (int node = 0; node < NODES; node++) {
                about.append("\nnode ").append(node).append(nodes[node].isAlive() ? ", alive: " : ", ended: ");
                about.append(nodes[node].log());
            }
            throw new AssertionError(about.toString(), missing);
        }
    }

    /** Sends half of the orders, kills the leader, and sends the rest. Requests a snapshot in between. */
    private void loadAndKillTheLeader(TestClient client, OutputReader reader, List<String> read) throws Exception {
        List<byte[]> load = market.orders(ORDERS_A_KILL);
        send(client, reader, read, load.subList(0, ORDERS_A_KILL / 4));
        send(client, reader, read, List.of(market.markSnapshot(1)));
        send(client, reader, read, load.subList(ORDERS_A_KILL / 4, ORDERS_A_KILL / 2));
        client.await("a leader", () -> client.session.leader() >= 0);
        killed = client.session.leader();
        nodes[killed].kill();
        long began = System.nanoTime();
        int answered = client.answers.size();
        int inFlight = client.session.unanswered();
        send(client, reader, read, load.subList(ORDERS_A_KILL / 2, ORDERS_A_KILL));
        client.await("answers after the kill", () -> {
            poll(reader, read);
            return client.answers.size() > answered + inFlight;
        });
        LOG.warn(
                "leader {} killed with {} commands in flight, next answer after {} ms",
                killed,
                inFlight,
                (System.nanoTime() - began) / 1_000_000);
        client.awaitAnswers();
    }

    /** Restarts ended nodes, like a supervisor. A node that ended without being killed is an error. */
    private void restartEndedNodes() {
        for (int node = 0; node < NODES; node++) {
            if (!nodes[node].isAlive()) {
                try {
                    if (node != killed) {
                        ends.add("node " + node + ": " + nodes[node].reason());
                    }
                    killed = -1;
                    start(node);
                } catch (IOException unstartable) {
                    throw new UncheckedIOException(unstartable);
                }
            }
        }
    }

    private void send(TestClient client, OutputReader reader, List<String> read, List<byte[]> commands) {
        for (byte[] command : commands) {
            sent.add(command);
            client.send(command);
            client.session.poll();
            poll(reader, read);
        }
    }

    private void start(int node) throws IOException {
        nodes[node] = NodeProcess.start(directory, node, NODES, port);
    }

    private void poll(OutputReader reader, List<String> read) {
        restartEndedNodes();
        reader.poll((number, buffer, offset, length) -> read.add(text.text(buffer, offset)));
    }

    private static long numberOf(String output) {
        return Long.parseLong(output.replaceFirst(".* outputNumber=(\\d+) .*", "$1"));
    }
}
