package dev.bourse.bench.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures latency at fixed rates and the highest throughput, with one node and with three. */
@Command(
        name = "sequencer",
        subcommands = NodeRestartBench.class,
        description = "Compare order processing on one or three nodes with a no-op service.")
public final class SequencerBench implements Callable<Integer> {
    private static final int WARM_UP_SECONDS = 5;
    private static final int IDLE_SECONDS = 5;
    private static final int ALONE_SECONDS = 4;

    private enum Service {
        ALONE,
        NOTHING,
        EXCHANGE
    }

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each fixed-rate measurement.")
    private int seconds = 20;

    @Option(names = "--full", paramLabel = "N", description = "Seconds at full speed.")
    private int fullSeconds = 10;

    @Option(names = "--rates", paramLabel = "N", split = ",", description = "Orders per second.")
    private List<Long> rates = List.of(43_000L, 215_000L);

    @Option(names = "--nodes", paramLabel = "1|3", split = ",", description = "Cluster sizes to measure.")
    private List<Integer> sizes = List.of(1, 3);

    @Option(names = "--only", paramLabel = "SERVICE", split = ",", description = "Services to measure.")
    private List<Service> services = List.of(Service.values());

    @Option(names = "--port", paramLabel = "PORT", description = "Base port for the exchange.")
    private int port = 19_700;

    @Option(
            names = "--sync",
            paramLabel = "LEVEL",
            split = ",",
            description = "Values of exchange.sync-level to measure.")
    private List<Integer> syncLevels = List.of(0);

    private int syncLevel;

    @Option(names = "--clients", paramLabel = "N", description = "Clients.")
    private int clients = 1;

    @Option(names = "--accounts", paramLabel = "N", description = "Accounts.")
    private int accounts = 1_000;

    @Option(names = "--instruments", paramLabel = "N", description = "Instruments.")
    private int instruments = 100;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!List.of(1, 3).containsAll(sizes)) {
            throw new IllegalArgumentException("--nodes must be 1 or 3, but is " + sizes);
        }
        System.out.printf(
                Locale.ROOT, "%d accounts, %d instruments, %d orders open%n", accounts, instruments, 64 * accounts);
        printHeadings();
        for (int level : syncLevels) {
            syncLevel = level;
            System.out.println("sync level " + level);
            measureAll();
        }
        return 0;
    }

    private void measureAll() throws IOException, InterruptedException {
        for (Service service : sizes.contains(1) ? services : List.<Service>of()) {
            if (service == Service.ALONE) {
                IsolatedService.run(this::flow, ALONE_SECONDS);
            } else {
                oneNode(BenchNode.Kind.valueOf(service.name()));
            }
        }
        if (sizes.contains(3) && services.contains(Service.EXCHANGE)) {
            threeNodes();
        }
    }

    private static void printHeadings() {
        System.out.printf(
                Locale.ROOT,
                "%-22s %9s %9s %9s %8s %8s %8s %8s %8s %6s %s%n",
                "set-up",
                "rate/s",
                "sent",
                "answers/s",
                "p50 us",
                "p99",
                "p99.9",
                "p99.99",
                "max",
                "cores",
                "unknown");
    }

    private void oneNode(BenchNode.Kind kind) throws IOException {
        Path directory = Files.createTempDirectory("bourse-bench");
        NodeOptions options =
                NodeOptions.local(directory.resolve("node"), 0, 1, port).withSyncLevel(syncLevel);
        try (SequencerNode node = BenchNode.start(kind, options);
                LoadClient client =
                        new LoadClient(node.driverDirectory(), ClientOptions.local(node.keys()), flow(), clients)) {
            measure("one node, " + kind.name().toLowerCase(Locale.ROOT), client);
            System.out.printf(Locale.ROOT, "  idle: %.1f %% of a core%n", 100 * idleCores());
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private void threeNodes() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("bourse-bench");
        List<Process> nodes = new ArrayList<>();
        Keyring keys = NodeOptions.local(directory.resolve("node-0"), 0, 3, port)
                .keys()
                .only(ProcessRole.GATEWAY);
        try (MediaDriver driver = MediaDriver.launch(SignedTransport.ofClient(keys)
                .on(AeronContexts.driver())
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new BackoffIdleStrategy(0, 0, 1_000, 1_000_000)))) {
            for (int node = 0; node < 3; node++) {
                nodes.add(spawn(directory.resolve("node-" + node), node));
            }
            NodeOptions options = NodeOptions.local(directory, 0, 3, port);
            try (LoadClient client = new LoadClient(
                    driver.aeronDirectoryName(),
                    ClientOptions.remote(options.ingressEndpoints(), "127.0.0.1", keys),
                    flow(),
                    clients)) {
                measure("three nodes, exchange", client);
            }
        } finally {
            for (int node = 0; node < nodes.size(); node++) {
                nodes.get(node).destroyForcibly().waitFor();
                IoUtil.delete(
                        NodeOptions.local(directory.resolve("node-" + node), node, 3, port)
                                .driverDirectory()
                                .toFile(),
                        true);
            }
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private Process spawn(Path directory, int node) throws IOException {
        List<String> command = JavaCommand.of(
                BenchNode.class,
                ManagementFactory.getRuntimeMXBean().getInputArguments().toArray(String[]::new));
        command.addAll(List.of(
                BenchNode.Kind.EXCHANGE.name(),
                directory.toString(),
                String.valueOf(node),
                "3",
                String.valueOf(port),
                String.valueOf(syncLevel)));
        return ChildProcess.withoutLog(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    private void measure(String name, LoadClient client) {
        client.setUp();
        ThreadShares shares = new ThreadShares();
        client.atRate(rates.get(0), WARM_UP_SECONDS);
        for (long rate : rates) {
            client.atRate(rate, WARM_UP_SECONDS);
            shares.begin();
            print(name, rate, client.atRate(rate, seconds));
            System.out.println("  cores: " + shares.text());
        }
        client.saturated(WARM_UP_SECONDS);
        shares.begin();
        print(name, 0, client.saturated(fullSeconds));
        System.out.println("  cores: " + shares.text());
    }

    /** Measures the processor time of an idle node. */
    private static double idleCores() {
        long processor = ProcessorTime.nanos();
        long end = System.nanoTime() + IDLE_SECONDS * 1_000_000_000L;
        SleepingMillisIdleStrategy idle = new SleepingMillisIdleStrategy(100);
        while (System.nanoTime() - end < 0) {
            idle.idle();
        }
        return (ProcessorTime.nanos() - processor) / 1e9 / IDLE_SECONDS;
    }

    private static void print(String name, long rate, LoadClient.Result result) {
        Histogram latencies = result.latencies();
        System.out.printf(
                Locale.ROOT,
                "%-22s %9s %9d %9.0f %8.0f %8.0f %8.0f %8.0f %8.0f %6.2f %d%n",
                name,
                rate == 0 ? "full" : String.valueOf(rate),
                result.sent(),
                result.answered() / result.seconds(),
                latencies.getValueAtPercentile(50) / 1e3,
                latencies.getValueAtPercentile(99) / 1e3,
                latencies.getValueAtPercentile(99.9) / 1e3,
                latencies.getValueAtPercentile(99.99) / 1e3,
                latencies.getMaxValue() / 1e3,
                result.processorSeconds() / result.seconds(),
                result.unknown());
    }

    private MeasuredOrders flow() {
        return new MeasuredOrders(instruments, accounts);
    }
}
