package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions.NodeTimeouts;
import dev.bourse.platform.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes in this process. A tiny election timeout has the same effect on them as a slow disk or network. */
@Tag("long")
class SlowElectionIT {
    private static final int NODES = 2;
    private static final NodeTimeouts TIMEOUTS = new NodeTimeouts(Duration.ofSeconds(1), Duration.ofNanos(10));

    @TempDir
    Path directory;

    private final List<SequencerNode> nodes = new ArrayList<>();
    private final List<String> ends = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    @Test
    @Timeout(120)
    void aLeaderIsElectedAlthoughAVoteTakesLongerThanTheTimeout() {
        int port = FreePorts.firstOf(NODES * NodePorts.OF_A_NODE);
        for (int node = 0; node < NODES; node++) {
            NodeOptions usual = NodeUnderTest.options(directory, node, NODES, port);
            NodeOptions impatient = new NodeOptions(
                    usual.directory(),
                    node,
                    usual.ports(),
                    usual.secrets(),
                    TIMEOUTS,
                    usual.journal(),
                    usual.resources(),
                    usual.sessions());
            nodes.add(SequencerNode.start(impatient, ends::add));
        }

        while (ends.isEmpty()
                && !nodes.stream().allMatch(SequencerNode::isServing)
                && !Thread.currentThread().isInterrupted()) {
            TestClient.IDLE.idle();
        }

        assertThat(ends).isEmpty();
    }
}
