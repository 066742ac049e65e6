package dev.bourse.bench.sequencer;

import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import java.io.IOException;
import java.nio.file.Path;

/** Starts a node of the exchange, in this process or in its own. */
final class BenchNode {
    private BenchNode() {}

    /** The service of the node. */
    enum Kind {
        /** A service that only answers. */
        NOTHING,
        /** The exchange. */
        EXCHANGE
    }

    /**
     * Runs a node until its standard input ends. Arguments: kind, directory, number of the node, number of nodes, port,
     * sync level.
     */
    public static void main(String[] arguments) throws IOException {
        NodeOptions options = NodeOptions.local(
                        Path.of(arguments[1]),
                        Integer.parseInt(arguments[2]),
                        Integer.parseInt(arguments[3]),
                        Integer.parseInt(arguments[4]))
                .withSyncLevel(Integer.parseInt(arguments[5]));
        start(Kind.valueOf(arguments[0]), options);
        while (System.in.read() >= 0) {
            // Wait for the end of the parent process.
        }
        Runtime.getRuntime().halt(0);
    }

    static SequencerNode start(Kind kind, NodeOptions options) {
        return switch (kind) {
            case NOTHING -> SequencerNode.start(options, BenchNode::ended, node -> new NullService());
            case EXCHANGE -> SequencerNode.start(options, BenchNode::ended);
        };
    }

    private static void ended(String reason) {
        System.err.println("the node ended: " + reason);
        System.exit(3);
    }
}
