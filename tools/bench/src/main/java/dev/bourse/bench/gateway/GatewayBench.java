package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.bench.process.ChildJvm;
import dev.bourse.bench.process.Runs;
import dev.bourse.bench.sequencer.NodeAlone;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the critical path with the order mix of {@link DayBench}: members, the binary gateway and one journaled
 * node. The query model runs in the same process. Then an order-entry process joins, to show how much of an order's
 * cost every gateway repeats. Finally the query model is stalled, which leaves the CPU to the critical path, as if the
 * model ran on another machine.
 */
@Command(
        name = "gateway",
        description = "Measure the critical path: members, the binary gateway and one journaled node.")
public final class GatewayBench implements Callable<Integer> {
    private static final int LOW_RATE = 2_000;
    /** High enough to measure a gateway's CPU time, and low enough for two gateways on two cores. */
    private static final int SHARED_RATE = 8_000;

    private static final int CURVE_STEP = 20_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private int seconds = 4;

    @Option(names = "--warm-up", paramLabel = "N", description = "Warm-up time in seconds per gateway, at full load.")
    private int warmUpSeconds = 40;

    @Option(names = "--runs", paramLabel = "N", description = "Number of interleaved runs.")
    private int runs = 3;

    @Option(names = "--forced", description = "Fsync the journal, as in production. The null server fsyncs a file too.")
    private boolean forced;

    @Option(
            names = "--only",
            paramLabel = "PART",
            split = ",",
            description = "Parts to measure: path, curve, scaling, isolated.")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--plot", paramLabel = "FILE", description = "SVG file for the plot of latency against throughput.")
    private Path plot = Path.of("target", "gateway.svg");

    private final MemberConnection.Market market = new MemberConnection.Market(DayBench.STOCKS);
    private final int exchangePort = FreePorts.firstOf(NodePorts.OF_A_NODE);

    private int restPort;

    private enum Part {
        PATH,
        CURVE,
        SCALING,
        ISOLATED
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Stream.of(seconds, warmUpSeconds, runs).anyMatch(number -> number < 1)) {
            throw new IllegalArgumentException("--seconds, --warm-up and --runs must be 1 or more, but are "
                    + List.of(seconds, warmUpSeconds, runs));
        }
        Path folder = Files.createTempDirectory("bourse-bench");
        try (ChildJvm server = start(ServerKind.GATEWAY, folder)) {
            int port = Integer.parseInt(server.await("binary"));
            restPort = Integer.parseInt(server.await("ready"));
            TradersSetup setup = new TradersSetup(restPort, folder);
            server.discardOutput();
            List<Trader> traders = setup.open(DayBench.STOCKS, 2 * DayBench.MEMBERS);
            List<Trader> own = traders.subList(0, DayBench.MEMBERS);
            try (OpenLoop members = connect(port, own)) {
                members.full(warmUpSeconds);
                System.out.printf("%-52s %10s %10s %7s%n", "medians", "measured", "baseline", "ratio");
                if (parts.contains(Part.PATH)) {
                    measurePath(folder, members, own);
                }
                if (parts.contains(Part.CURVE)) {
                    measureCurve(members);
                    printCosts("gateway and node", server, members);
                }
                if (parts.contains(Part.SCALING)) {
                    measureScaling(folder, members, traders.subList(DayBench.MEMBERS, traders.size()));
                }
                if (parts.contains(Part.ISOLATED)) {
                    server.send(MeasuredServer.STALL_QUERIES);
                    System.out.printf("%nwithout the query model%n");
                    measurePath(folder, members, own);
                    printCosts("order entry and node", server, members);
                }
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private void measurePath(Path folder, OpenLoop members, List<Trader> traders) throws IOException {
        Runs throughput = new Runs();
        Runs low = new Runs();
        Runs half = new Runs();
        int nodePort = FreePorts.firstOf(NodePorts.OF_A_NODE);
        try (NodeAlone node = new NodeAlone(Files.createTempDirectory(folder, "alone"), nodePort, forced ? 1 : 0);
                ChildJvm empty = start(ServerKind.NULL, folder);
                OpenLoop ofEmpty = connect(Integer.parseInt(empty.await("binary")), traders)) {
            node.throughput(2 * seconds);
            ofEmpty.full(2 * seconds);
            for (int run = 0; run < runs; run++) {
                OpenLoop.Result saturated = checked(members.offer(1e9, seconds));
                double rate = saturated.accepted() / saturated.seconds();
                low.add(p99Micros(members, LOW_RATE), p99Micros(ofEmpty, LOW_RATE));
                half.add(p99Micros(members, rate / 2), p99Micros(ofEmpty, rate / 2));
                throughput.add(rate, node.throughput(seconds));
            }
        }
        print("messages/s, against the node alone", throughput);
        print("p99 us at 2,000/s, against the null server", low);
        print("p99 us at half of the saturation rate, likewise", half);
    }

    /** Raises the rate in steps up to saturation. Latencies count from the time at which a message was due. */
    private void measureCurve(OpenLoop members) throws IOException {
        OpenLoop.Result saturated = checked(members.offer(1e9, seconds));
        int maxRate = CURVE_STEP * (int) Math.ceil(saturated.accepted() / saturated.seconds() / CURVE_STEP);
        Map<Integer, Runs> byRate = new TreeMap<>();
        for (int run = 0; run < runs; run++) {
            for (int step = 0; step <= maxRate; step += CURVE_STEP) {
                int rate = Math.max(LOW_RATE, step);
                Histogram nanos = checked(members.offer(rate, seconds)).latencies();
                byRate.computeIfAbsent(rate, _ -> new Runs())
                        .add(nanos.getValueAtPercentile(99) / 1e3, nanos.getValueAtPercentile(50) / 1e3);
            }
        }
        SortedMap<Integer, Double> p50 = new TreeMap<>();
        SortedMap<Integer, Double> p99 = new TreeMap<>();
        byRate.forEach((rate, micros) -> {
            print(String.format(Locale.ROOT, "p99 us at %,d/s, against p50", rate), micros);
            p99.put(rate, micros.value() * 1e3);
            p50.put(rate, micros.baseline() * 1e3);
        });
        Files.createDirectories(plot.toAbsolutePath().getParent());
        String svg = LatencyPlot.overThroughput(new TreeMap<>(Map.of("p50", p50, "p99", p99)), maxRate);
        System.out.println("The plot is in " + Files.writeString(plot, svg));
    }

    private void printCosts(String title, ChildJvm process, OpenLoop members) throws IOException {
        ThreadTimes threads = new ThreadTimes(process.handle());
        OpenLoop.Result result = checked(members.offer(DayBench.DAY_RATE, 2.0 * seconds));
        System.out.printf(Locale.ROOT, "%n%s, at %,.0f messages/s", title, result.accepted() / result.seconds());
        threads.print(result.accepted(), DayBench.DAY_RATE, DayBench.OPEN_RATE);
    }

    private void measureScaling(Path folder, OpenLoop ofFirst, List<Trader> traders) throws IOException {
        Runs cpu = new Runs();
        try (ChildJvm second = start(ServerKind.ORDER_ENTRY, folder)) {
            int port = Integer.parseInt(second.await("binary"));
            second.discardOutput();
            try (OpenLoop ofSecond = connect(port, traders)) {
                ofSecond.full(warmUpSeconds);
                for (int run = 0; run < runs; run++) {
                    cpu.add(cpuNanosPerMessage(second, ofFirst), cpuNanosPerMessage(second, ofSecond));
                }
                print("CPU ns for another gateway's message, against own", cpu);
                printCosts("order-entry process, own members", second, ofSecond);
                printCosts("order-entry process, other members", second, ofFirst);
            }
        }
    }

    /** The CPU time of a whole process, less what it uses without load. */
    private double cpuNanosPerMessage(ChildJvm gateway, OpenLoop members) throws IOException {
        long before = gateway.cpuNanos();
        OpenLoop.Result result = checked(members.atRate(SHARED_RATE, seconds));
        long loaded = gateway.cpuNanos();
        new SleepingMillisIdleStrategy(1_000).idle();
        double idle = (gateway.cpuNanos() - loaded) * result.seconds();
        return (loaded - before - idle) / result.accepted();
    }

    private double p99Micros(OpenLoop members, double rate) throws IOException {
        return checked(members.atRate(rate, seconds)).latencies().getValueAtPercentile(99) / 1e3;
    }

    private OpenLoop.Result checked(OpenLoop.Result result) throws IOException {
        if (result.accepted() != result.sent()) {
            throw new IOException(
                    "only " + result.accepted() + " of " + result.sent() + " were accepted: " + market.rejection);
        }
        return result;
    }

    private ChildJvm start(ServerKind kind, Path folder) {
        List<String> settings = new ArrayList<>(MeasuredServer.UNLIMITED);
        settings.addAll(DayBench.NO_SNAPSHOTS);
        if (kind == ServerKind.ORDER_ENTRY) {
            settings.add("sessions.gateway=http://127.0.0.1:" + restPort);
        }
        if (forced) {
            settings.add(MeasuredServer.FORCED);
        }
        return MeasuredServer.start(kind, "start-gateway", folder, exchangePort, settings);
    }

    private OpenLoop connect(int port, List<Trader> traders) throws IOException {
        List<Connection> members = new ArrayList<>();
        for (Trader trader : traders) {
            members.add(new MemberConnection(port, trader, market));
        }
        return new OpenLoop(members, DayBench.PACE_NANOS);
    }

    private static void print(String measure, Runs result) {
        System.out.printf(
                Locale.ROOT,
                "%-52s %,10.0f %,10.0f %7.2f%n",
                measure,
                result.value(),
                result.baseline(),
                result.ratio());
    }
}
