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
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the restart of a node that has a long journal and no snapshot. The time ends when the node leads, has
 * applied all commands, and answers a client.
 *
 * <p>With {@code --open}, the journal follows a snapshot, which is taken under load to measure the trading pause.
 */
@Command(name = "restart", description = "Measure node startup with a long journal.")
final class NodeRestartBench implements Callable<Integer> {
    private static final int INSTRUMENTS = 100;
    private static final int ACCOUNTS = 1_000;
    private static final int WARM_UP_SECONDS = 3;
    private static final int BASELINE_SECONDS = 10;

    @Option(names = "--commands", paramLabel = "N", description = "Commands in the journal.")
    private long commands = 10_000_000;

    @Option(
            names = "--open",
            paramLabel = "N",
            description = "First take a snapshot of this many open orders under load.")
    private int open;

    @Option(names = "--rate", paramLabel = "N", description = "Orders per second during the snapshot.")
    private long rate = 2_000;

    @Option(names = "--port", paramLabel = "PORT", description = "Base port for the exchange.")
    private int port = 19_700;

    @Option(names = "--sync", paramLabel = "LEVEL", description = "Value of exchange.sync-level.")
    private int syncLevel;

    private long snapshotCommand;

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("bourse-bench");
        NodeOptions options = NodeOptions.local(directory.resolve("node"), 0, 1, port)
                .withSyncLevel(syncLevel)
                .withSnapshotInterval(Duration.ZERO);
        try {
            long began = System.nanoTime();
            long last = fill(options);
            System.out.printf(
                    Locale.ROOT,
                    "%d commands written in %.1f s; %d MB of journal and outputs%n",
                    last,
                    seconds(began),
                    megabytes(directory));
            restart(options, last);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
        return 0;
    }

    private long fill(NodeOptions options) {
        MeasuredOrders flow = open == 0
                ? new MeasuredOrders(INSTRUMENTS, ACCOUNTS)
                : MeasuredOrders.withOpenOrders(INSTRUMENTS, open);
        try (SequencerNode node = BenchNode.start(BenchNode.Kind.EXCHANGE, options);
                LoadClient client = client(node, flow)) {
            client.setUp();
            if (open > 0) {
                client.send(flow.commandsToFill());
                measureSnapshot(node, client);
            }
            client.send(commands);
            snapshotCommand = node.counts().snapshotCommand();
            return node.counts().commandNumber();
        }
    }

    private void measureSnapshot(SequencerNode node, LoadClient client) {
        client.atRate(rate, WARM_UP_SECONDS);
        print("without a snapshot", client.atRate(rate, BASELINE_SECONDS).latencies());
        node.requestSnapshot();
        Histogram during = client.atRate(rate, BASELINE_SECONDS).latencies();
        while (node.counts().snapshots() == 0) {
            during.add(client.atRate(rate, 1).latencies());
        }
        print("during the snapshot", during);
        System.out.printf(
                Locale.ROOT,
                "snapshot of %d open orders at command %d took %.1f s%n",
                node.counts().openOrders(),
                node.counts().snapshotCommand(),
                node.counts().snapshotNanos() / 1e9);
    }

    private static void print(String phase, Histogram latencies) {
        System.out.printf(
                Locale.ROOT,
                "latency %s: p50 %.1f ms, p99 %.1f ms, max %.0f ms%n",
                phase,
                latencies.getValueAtPercentile(50) / 1e6,
                latencies.getValueAtPercentile(99) / 1e6,
                latencies.getMaxValue() / 1e6);
    }

    private void restart(NodeOptions options, long last) {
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
            try (LoadClient client = client(node, new MeasuredOrders(INSTRUMENTS, ACCOUNTS))) {
                client.setUp();
            }
            System.out.printf(
                    Locale.ROOT,
                    "restart: led after %.1f s, with all commands applied (%.0f commands/s), answered a new client"
                            + " after %.1f s%n",
                    serving,
                    (last - snapshotCommand) / serving,
                    seconds(began));
        }
    }

    private static LoadClient client(SequencerNode node, MeasuredOrders flow) {
        return new LoadClient(node.driverDirectory(), ClientOptions.local(node.keys()), flow, 1);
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
