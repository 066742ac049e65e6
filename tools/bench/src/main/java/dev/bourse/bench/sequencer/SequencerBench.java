package dev.bourse.bench.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SignedTransport;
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
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Measures latency at fixed rates and the highest throughput, with one node and with three.
 *
 * <p>{@code sequencer [--seconds N] [--full N] [--rates A,B] [--nodes 1|3] [--only alone|nothing|exchange] [--port N]
 * [--sync N] [--clients N] [--accounts N] [--instruments N]}.
 *
 * <p>{@code sequencer restart [--commands N] [--port N] [--sync N]} runs {@link NodeRestartBench}.
 */
public final class SequencerBench {
    private static final int WARM_UP_SECONDS = 5;
    private static final int IDLE_SECONDS = 5;
    private static final int ALONE_SECONDS = 4;

    private final int seconds;
    private final int fullSeconds;
    private final List<Long> rates;
    private final int port;
    private final int syncLevel;
    private final int clients;
    private final Supplier<OrderFlow> flows;

    private SequencerBench(
            int seconds,
            int fullSeconds,
            List<Long> rates,
            int port,
            int syncLevel,
            int clients,
            Supplier<OrderFlow> flows) {
        this.seconds = seconds;
        this.fullSeconds = fullSeconds;
        this.rates = rates;
        this.port = port;
        this.syncLevel = syncLevel;
        this.clients = clients;
        this.flows = flows;
    }

    /** Runs the measurements and prints them. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> options = Arrays.asList(arguments);
        if (options.contains("restart")) {
            NodeRestartBench.run(
                    Long.parseLong(text(options, "--commands", "10000000")),
                    Integer.parseInt(text(options, "--port", "19700")),
                    Integer.parseInt(text(options, "--sync", "0")));
            return;
        }
        List<Long> rates = Arrays.stream(
                        text(options, "--rates", "43000,215000").split(","))
                .map(Long::parseLong)
                .toList();
        int nodes = Integer.parseInt(text(options, "--nodes", "0"));
        int accounts = Integer.parseInt(text(options, "--accounts", "1000"));
        int instruments = Integer.parseInt(text(options, "--instruments", "100"));
        Supplier<OrderFlow> flows = () -> new OrderFlow(instruments, accounts);
        SequencerBench bench = new SequencerBench(
                Integer.parseInt(text(options, "--seconds", "20")),
                Integer.parseInt(text(options, "--full", "10")),
                rates,
                Integer.parseInt(text(options, "--port", "19700")),
                Integer.parseInt(text(options, "--sync", "0")),
                Integer.parseInt(text(options, "--clients", "1")),
                flows);
        System.out.printf(
                Locale.ROOT, "%d accounts, %d instruments, %d orders open%n", accounts, instruments, 64 * accounts);
        printHeadings();
        String only = text(options, "--only", "").toUpperCase(Locale.ROOT);
        if (nodes != 3) {
            if (only.isEmpty() || only.equals("ALONE")) {
                ServiceAlone.run(flows, ALONE_SECONDS);
            }
            for (BenchNode.Kind kind : BenchNode.Kind.values()) {
                if (only.isEmpty() || only.equals(kind.name())) {
                    bench.oneNode(kind);
                }
            }
        }
        if (nodes != 1 && (only.isEmpty() || only.equals(BenchNode.Kind.EXCHANGE.name()))) {
            bench.threeNodes();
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
                LoadClient client = new LoadClient(
                        node.driverDirectory(), ClientOptions.local(node.keys()), flows.get(), clients)) {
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
                .on(new MediaDriver.Context())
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
                    flows.get(),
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
                BenchNode.Kind.EXCHANGE.name(), directory.toString(), String.valueOf(node), "3", String.valueOf(port)));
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

    private static String text(List<String> options, String option, String fallback) {
        int at = options.indexOf(option);
        return at < 0 ? fallback : options.get(at + 1);
    }
}
