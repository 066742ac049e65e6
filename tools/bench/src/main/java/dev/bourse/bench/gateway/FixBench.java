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
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures orders over many FIX sessions, from the time that an order is due to its first report. Each order trades, so
 * it has two reports. For comparison, a null acceptor runs without and with QuickFIX/J's session level.
 */
@Command(
        name = "fix",
        description = "Orders over many FIX sessions, beside a null acceptor without and with QuickFIX/J.")
public final class FixBench implements Callable<Integer> {
    private static final Map<String, ServerKind> SERVERS =
            Map.of("null", ServerKind.NULL, "quickfix", ServerKind.CONTRACT, "bourse", ServerKind.GATEWAY);
    /** The load shares the processors with the server, so it works in rounds. The pauses count as latency. */
    private static final long PAUSE_NANOS = 500_000;

    private static final int SYMBOLS = 2;

    /** A FIX process stores no events for the REST API. */
    private static final List<String> SETTINGS = Stream.concat(
                    GatewayBench.UNLIMITED.stream(), Stream.of("gateway.kept-events=1"))
            .toList();

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private double seconds = 10;

    @Option(names = "--warm-up", paramLabel = "N", description = "Seconds before the measurements.")
    private double warmUp = 30;

    @Option(names = "--rates", paramLabel = "N", split = ",", description = "Orders a second.")
    private List<Integer> rates = List.of(2_000, 20_000);

    @Option(names = "--sessions", paramLabel = "N", description = "Sessions.")
    private int sessions = 100;

    @Option(names = "--only", paramLabel = "NAME", split = ",", description = "The acceptors.")
    private List<String> names = List.of("null", "quickfix", "bourse");

    @Option(names = "--port", paramLabel = "PORT", description = "First port of the exchange.")
    private int exchangePort = 19_800;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!SERVERS.keySet().containsAll(names)) {
            throw new IllegalArgumentException(
                    "--only: " + names + " is not allowed, allowed are null, quickfix and bourse");
        }
        System.out.println(
                "acceptor  rate/s answers/s   p50 ms      p99    p99.9  cpu us: server database  load rejected");
        for (String name : names) {
            measure(name, Objects.requireNonNull(SERVERS.get(name)));
        }
        return 0;
    }

    private void measure(String name, ServerKind kind) throws IOException, InterruptedException {

        Path folder = Files.createTempDirectory("bourse-bench");
        try (ChildJvm server = GatewayBench.start(kind, folder, exchangePort, SETTINGS);
                OpenLoop loop = new OpenLoop(connect(kind, server, folder), PAUSE_NANOS)) {
            loop.full(warmUp / (kind.isGateway() ? 1 : 3));
            for (int rate : rates) {
                Usage before = Usage.of(server);
                print(name, String.valueOf(rate), loop.atRate(rate, seconds), before, Usage.of(server));
            }
            Usage before = Usage.of(server);
            print(name, "full", loop.full(seconds), before, Usage.of(server));
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private List<FixConnection> connect(ServerKind kind, ChildJvm server, Path folder)
            throws IOException, InterruptedException {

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
