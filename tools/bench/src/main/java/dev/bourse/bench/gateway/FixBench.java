package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.bench.process.ChildJvm;
import dev.bourse.platform.access.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;

/**
 * Measures orders over many FIX sessions, from the time that an order is due to its first report. Each order trades, so
 * it has two reports. For comparison, a null acceptor runs without and with QuickFIX/J's session level.
 *
 * <p>{@code fix [--seconds N] [--warm-up N] [--rates A,B] [--sessions N] [--only null,quickfix,bourse] [--port N]}
 */
public final class FixBench {
    private static final Map<String, ServerKind> SERVERS =
            Map.of("null", ServerKind.NULL, "quickfix", ServerKind.CONTRACT, "bourse", ServerKind.GATEWAY);
    /** The load shares the processors with the server, so it works in rounds. The pauses count as latency. */
    private static final long PAUSE_NANOS = 500_000;

    private static final int SYMBOLS = 2;

    /** A FIX process stores no events for the REST API. */
    private static final List<String> SETTINGS = Stream.concat(
                    GatewayBench.UNLIMITED.stream(), Stream.of("gateway.kept-events=1"))
            .toList();

    private final List<String> options;

    private FixBench(List<String> options) {
        this.options = options;
    }

    /** Runs the measurements and prints them. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        FixBench bench = new FixBench(List.of(arguments));
        List<String> names =
                List.of(bench.option("--only", "null,quickfix,bourse").split(",", -1));
        if (bench.options.contains("--help") || !SERVERS.keySet().containsAll(names)) {
            System.out.println(
                    "usage: ./bourse bench fix [--seconds 10] [--warm-up 30] [--rates 2000,20000] [--sessions 100]"
                            + " [--only null,quickfix,bourse] [--port 19800]");
            return;
        }
        System.out.println(
                "acceptor  rate/s answers/s   p50 ms      p99    p99.9  cpu us: server database  load rejected");
        for (String name : names) {
            bench.measure(name, Objects.requireNonNull(SERVERS.get(name)));
        }
    }

    private String option(String name, String fallback) {
        return GatewayBench.text(options, name, fallback);
    }

    private void measure(String name, ServerKind kind) throws IOException, InterruptedException {
        double seconds = Double.parseDouble(option("--seconds", "10"));
        Path folder = Files.createTempDirectory("bourse-bench");
        try (ChildJvm server = GatewayBench.start(kind, folder, Integer.parseInt(option("--port", "19800")), SETTINGS);
                OpenLoop loop = new OpenLoop(connect(kind, server, folder), PAUSE_NANOS)) {
            loop.full(Double.parseDouble(option("--warm-up", "30")) / (kind.isGateway() ? 1 : 3));
            for (String rate : option("--rates", "2000,20000").split(",", -1)) {
                Usage before = Usage.of(server);
                print(name, rate, loop.atRate(Double.parseDouble(rate), seconds), before, Usage.of(server));
            }
            Usage before = Usage.of(server);
            print(name, "full", loop.full(seconds), before, Usage.of(server));
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private List<FixConnection> connect(ServerKind kind, ChildJvm server, Path folder)
            throws IOException, InterruptedException {
        int sessions = Integer.parseInt(option("--sessions", "100"));
        int fixPort = Integer.parseInt(server.await("fix"));
        int port = Integer.parseInt(server.await("ready"));
        server.discardOutput();
        List<Trader> traders = kind.isGateway()
                ? new TradersSetup(port, folder).open(SYMBOLS, sessions)
                : Collections.nCopies(sessions, new Trader("", "key", Secret.of(new byte[32])));
        List<FixConnection> connections = new ArrayList<>();
        for (Trader trader : traders) {
            connections.add(new FixConnection(fixPort, trader, connections.size() % 2 == 0, SYMBOLS));
        }
        return connections;
    }

    /** Processor times so far, in nanoseconds. The server includes the exchange. */
    private record Usage(long server, long database, long load) {
        static Usage of(ChildJvm server) {
            ProcessHandle own = ProcessHandle.current();
            return new Usage(
                    server.cpuNanos(),
                    own.children()
                            .flatMap(ProcessHandle::descendants)
                            .mapToLong(Usage::nanos)
                            .sum(),
                    nanos(own));
        }

        private static long nanos(ProcessHandle process) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
        }
    }

    private static void print(String name, String rate, OpenLoop.Result result, Usage before, Usage after) {
        Histogram latencies = result.latencies();
        double microsPerOrder = 1e-3 / result.sent();
        System.out.printf(
                Locale.ROOT,
                "%-9s %6s %9.0f %8.1f %8.1f %8.1f %15.1f %8.1f %5.1f %8d%n",
                name,
                rate,
                latencies.getTotalCount() / result.seconds(),
                latencies.getValueAtPercentile(50) / 1e6,
                latencies.getValueAtPercentile(99) / 1e6,
                latencies.getValueAtPercentile(99.9) / 1e6,
                (after.server() - before.server()) * microsPerOrder,
                (after.database() - before.database()) * microsPerOrder,
                (after.load() - before.load()) * microsPerOrder,
                result.failed());
    }
}
