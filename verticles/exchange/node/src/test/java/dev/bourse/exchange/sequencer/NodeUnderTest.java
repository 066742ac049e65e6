package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions.JournalOptions;
import dev.bourse.exchange.sequencer.NodeOptions.NodeResources;
import dev.bourse.exchange.sequencer.NodeOptions.NodeTimeouts;
import dev.bourse.exchange.sequencer.NodeOptions.SessionOptions;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.agrona.concurrent.BackoffIdleStrategy;

/** Options of small nodes for tests, on free ports. */
final class NodeUnderTest {

    private NodeUnderTest() {}

    static NodeOptions options(Path directory, int node, int nodes, int port) {
        return options(directory, node, nodes, port, 1L << 30, "");
    }

    /** Returns the options of a node that retains this many bytes of outputs. */
    static NodeOptions keeping(long outputBytes, Path directory, int port) {
        return options(directory, 0, 1, port, outputBytes, "");
    }

    /** Returns the options of a node that archives its journal. */
    static NodeOptions archiving(String archive, Path directory, int port) {
        return options(directory, 0, 1, port, 1L << 30, archive);
    }

    private static NodeOptions options(
            Path directory, int node, int nodes, int port, long outputBytes, String archive) {
        return new NodeOptions(
                directory.resolve("node-" + node),
                node,
                new NodePorts(Collections.nCopies(nodes, "127.0.0.1"), port),
                directory.resolve("secrets"),
                new NodeTimeouts(Duration.ofSeconds(1), Duration.ofMillis(200)),
                new JournalOptions(
                        0, 1 << 20, Duration.ZERO, 2, outputBytes, 1L << 20, archive, Duration.ofMillis(100)),
                new NodeResources(1 << 20, 1 << 20, 1_000, 1_000, NodeResources.ANY_CPU),
                new SessionOptions(Duration.ofMillis(200), Duration.ofSeconds(5), 20));
    }

    /** Returns the secret of a client that sends commands and reads outputs. */
    static Keyring gateway(NodeOptions options) {
        return options.keys().only(ProcessRole.GATEWAY);
    }

    /** Returns the options of a client whose commands do not expire, because a busy machine may elect slowly. */
    static ClientOptions patientClient(NodeOptions options) {
        return new ClientOptions(
                options.ingressEndpoints(),
                gateway(options),
                "127.0.0.1",
                4_096,
                1_344,
                Duration.ofMinutes(2),
                Duration.ofMillis(50));
    }

    /** Starts the media driver of a client whose nodes run in other processes. */
    static MediaDriver clientDriver(Path directory, NodeOptions options) {
        return MediaDriver.launch(SignedTransport.ofClient(gateway(options))
                .on(AeronContexts.driver())
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new BackoffIdleStrategy())
                .dirDeleteOnStart(true));
    }
}
