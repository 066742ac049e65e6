package dev.bourse.gateway;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NextTimeline;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.NodeOptions.JournalOptions;
import dev.bourse.exchange.sequencer.NodeOptions.NodeResources;
import dev.bourse.exchange.sequencer.NodeOptions.NodeTimeouts;
import dev.bourse.exchange.sequencer.NodeOptions.SessionOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Real nodes of the sequencer in the test's process, with small buffers and free ports. */
final class TestNodes implements AutoCloseable {

    final int port;
    private final List<SequencerNode> nodes = new ArrayList<>();

    private TestNodes(int port) {
        this.port = port;
    }

    static TestNodes start(Path directory, int count) throws IOException {
        TestNodes started = new TestNodes(FreePorts.firstOf(count * NodePorts.OF_A_NODE));
        for (int node = 0; node < count; node++) {
            started.nodes.add(SequencerNode.start(options(directory, node, count, started.port), reason -> {}));
        }
        return started;
    }

    /** Makes the next start of the only node in a directory begin a timeline. */
    static void mark(Path directory, int timeline) throws IOException {
        NextTimeline.mark(directory.resolve("node-0"), timeline);
    }

    /** Stops the leader. Returns false if there is none at the moment. */
    boolean stopLeader() {
        for (SequencerNode node : nodes) {
            if (node.counts().isLeader() && node.isServing()) {
                nodes.remove(node);
                node.close();
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        nodes.forEach(SequencerNode::close);
    }

    private static NodeOptions options(Path directory, int node, int nodes, int port) {
        return new NodeOptions(
                directory.resolve("node-" + node),
                node,
                new NodePorts(Collections.nCopies(nodes, "127.0.0.1"), port),
                directory.resolve("secrets"),
                new NodeTimeouts(Duration.ofSeconds(1), Duration.ofMillis(200)),
                new JournalOptions(0, 1 << 20, Duration.ZERO, 2, 1L << 30, 1L << 20, "", Duration.ZERO),
                new NodeResources(1 << 20, 1 << 20, 1_000, 1_000, NodeResources.ANY_CPU),
                new SessionOptions(Duration.ofMillis(200), Duration.ofSeconds(30), 20));
    }
}
