package dev.bourse.bench.sequencer;

import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the restart of a node that has a long journal and no snapshot. The time ends when the node leads, has
 * applied all commands, and answers a client.
 */
@Command(name = "restart", description = "The start of a node with a long journal.")
final class NodeRestartBench implements Callable<Integer> {
    private static final int INSTRUMENTS = 100;
    private static final int ACCOUNTS = 1_000;

    @Option(names = "--commands", paramLabel = "N", description = "Commands in the journal.")
    private long commands = 10_000_000;

    @Option(names = "--port", paramLabel = "PORT", description = "First port of the exchange.")
    private int port = 19_700;

    @Option(names = "--sync", paramLabel = "LEVEL", description = "The setting exchange.sync-level.")
    private int syncLevel;

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("bourse-bench");
        NodeOptions options = NodeOptions.local(directory.resolve("node"), 0, 1, port)
                .withSyncLevel(syncLevel)
                .withSnapshotInterval(Duration.ZERO);
        try {
            long began = System.nanoTime();
            long last = fill(options, commands);
            System.out.printf(
                    Locale.ROOT,
                    "%d commands written in %.1f s; %d MB of journal and outputs, no snapshot%n",
                    last,
                    seconds(began),
                    megabytes(directory));
            restart(options, last);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
        return 0;
    }

    private static long fill(NodeOptions options, long commands) {
        try (SequencerNode node = BenchNode.start(BenchNode.Kind.EXCHANGE, options);
                LoadClient client = client(node)) {
            client.setUp();
            client.send(commands);
            return node.counts().commandNumber();
        }
    }

    private static void restart(NodeOptions options, long last) {
        SleepingMillisIdleStrategy idle = new SleepingMillisIdleStrategy(1);
        long began = System.nanoTime();
        try (SequencerNode node = BenchNode.start(BenchNode.Kind.EXCHANGE, options)) {
            while (!node.isServing() || node.counts().commandNumber() < last) {
                if (node.ended() != null) {
                    throw new IllegalStateException("the node has ended: " + node.ended());
                }
                idle.idle();
            }
            double serving = seconds(began);
            try (LoadClient client = client(node)) {
                client.setUp();
            }
            System.out.printf(
                    Locale.ROOT,
                    "restart: led after %.1f s, with all commands applied (%.0f commands/s), answered a new client"
                            + " after %.1f s%n",
                    serving,
                    last / serving,
                    seconds(began));
        }
    }

    private static LoadClient client(SequencerNode node) {
        return new LoadClient(
                node.driverDirectory(), ClientOptions.local(node.keys()), new MeasuredOrders(INSTRUMENTS, ACCOUNTS), 1);
    }

    private static double seconds(long since) {
        return (System.nanoTime() - since) / 1e9;
    }

    private static long megabytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                            .mapToLong(file -> file.toFile().length())
                            .sum()
                    >> 20;
        }
    }
}
