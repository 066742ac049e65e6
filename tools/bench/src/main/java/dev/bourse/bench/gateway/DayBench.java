package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.bench.process.LauncherFlags;
import dev.bourse.cli.Bourse;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Puts a whole {@code bourse run} under the load of an exchange with a billion orders a day: the rush at the open, then
 * the average rate. Orders that a phase cannot send in time are dropped, so the achieved rate can be lower.
 */
@Command(
        name = "day",
        description = "Measure the open and intraday trading in 100 stocks, with market data, reports and history.")
public final class DayBench implements Callable<Integer> {
    static final int STOCKS = 100;
    static final int MEMBERS = 16;
    static final int DAY_RATE = 43_000;
    static final int OPEN_RATE = 215_000;
    /** Members send all requests that become due within this interval together. */
    static final long PACE_NANOS = 100_000;
    /** Snapshots have a separate benchmark. */
    static final List<String> NO_SNAPSHOTS =
            List.of("exchange.snapshot-interval=0s", "exchange.retained-output-bytes=" + (8L << 30));

    private static final Duration LONGEST_CATCH_UP = Duration.ofMinutes(10);
    /** The metric with the last output of each reader. */
    private static final Map<String, String> READERS = Map.of(
            "reports", "bourse_reporting_output ",
            "history", "bourse_reader_output{model=\"history\"}",
            "market data", "bourse_reader_output{model=\"marketdata\"}");

    @Option(names = "--open-rate", paramLabel = "N", description = "Orders and cancels per second at the open.")
    private int openRate = OPEN_RATE;

    @Option(names = "--open-seconds", paramLabel = "N", description = "Duration of the open.")
    private int openSeconds = 10;

    @Option(names = "--rate", paramLabel = "N", description = "Orders and cancels per second after the open.")
    private int rate = DAY_RATE;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of trading after the open.")
    private int seconds = 60;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Warm-up time in seconds before the open, at a quarter of --rate.")
    private int warmUpSeconds = 30;

    @Option(names = "--plot", paramLabel = "FILE", description = "SVG file for the percentile plot.")
    private Path plot = Path.of("target", "day.svg");

    private final MemberConnection.Market market = new MemberConnection.Market(STOCKS);
    private final Map<String, Histogram> times = new LinkedHashMap<>();
    private final List<String> listening = new CopyOnWriteArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Stream.of(openRate, openSeconds, rate, seconds, warmUpSeconds).anyMatch(number -> number < 1)) {
            throw new IllegalArgumentException("rates and seconds must be 1 or more");
        }
        Path folder = Files.createTempDirectory("bourse-bench");
        GroupProcess bourse = start(folder);
        try {
            bourse.awaitUp();
            List<Connection> members = new ArrayList<>();
            for (Trader trader :
                    new TradersSetup(port("for orders at"), folder.resolve(".bourse")).open(STOCKS, MEMBERS)) {
                members.add(new MemberConnection(port("for binary orders at"), trader, market));
            }
            try (OpenLoop load = new OpenLoop(members, PACE_NANOS);
                    TimingSubscriber subscriber = new TimingSubscriber(port("marketdata: listening on"))) {
                play(bourse, load, subscriber);
            }
        } finally {
            bourse.terminate();
            if (!bourse.awaitEnd(30)) {
                bourse.kill();
            }
            IoUtil.delete(folder.toFile(), true);
        }
        Files.createDirectories(plot.toAbsolutePath().getParent());
        System.out.printf("%nThe plot is in %s%n", Files.writeString(plot, LatencyPlot.overPercentiles(times)));
        return 0;
    }

    private GroupProcess start(Path folder) throws IOException {
        List<String> command = JavaCommand.of(Bourse.class, LauncherFlags.of("run", "3g"));
        command.addAll(List.of(
                "run",
                "--log.console=true",
                "--participants.rate=0",
                "--identity.answer=none",
                "--exchange.port=" + FreePorts.firstOf(NodePorts.OF_A_NODE),
                "--exchange.sync-level=0",
                "--gateway.attempts-per-minute=1000000",
                "--gateway.binary=true",
                "--gateway.binary-port=0"));
        Stream.of("management", "gateway", "marketdata", "web", "fix", "reporting", "history")
                .forEach(server -> command.add("--" + server + ".port=0"));
        Stream.concat(MeasuredServer.UNLIMITED.stream(), NO_SNAPSHOTS.stream())
                .forEach(setting -> command.add("--" + setting));
        return new GroupProcess(
                "bourse", new ProcessBuilder(command).directory(folder.toFile()), folder.resolve("out.log"), line -> {
                    if (line.contains("listening ")) {
                        listening.add(line);
                    }
                });
    }

    /** The port of the address that follows these words in the log. */
    private int port(String words) {
        return Pattern.compile(words + " \\S+:(\\d+)")
                .matcher(String.join("\n", listening))
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the log has no address after '" + words + "'"));
    }

    private void play(GroupProcess bourse, OpenLoop load, TimingSubscriber subscriber) throws IOException {
        load.offer(rate / 4.0, warmUpSeconds);
        awaitReaders(bourse);
        subscriber.takeAges();
        subscriber.takeMissed();
        ThreadTimes threads = new ThreadTimes(bourse.process().toHandle());
        System.out.printf(
                "%-6s %10s %10s %9s %15s %8s%n",
                "phase", "offered/s", "reached/s", "rejected", "trades received", "missed");
        long accepted =
                phase("open", openRate, openSeconds, load, subscriber) + phase("day", rate, seconds, load, subscriber);
        if (!market.rejection.isEmpty()) {
            System.out.println("The last rejection: " + market.rejection);
        }
        Map<String, Double> caughtUp = awaitReaders(bourse);
        printTimes();
        System.out.println();
        caughtUp.forEach(
                (reader, after) -> System.out.printf("%s caught up %.1f s after the last order%n", reader, after));
        threads.print(accepted, rate, openRate);
    }

    /** Returns the number of accepted messages. */
    private long phase(String name, int offered, int duration, OpenLoop load, TimingSubscriber subscriber)
            throws IOException {
        market.sinceSent.reset();
        OpenLoop.Result result = load.offer(offered, duration);
        Histogram ages = subscriber.takeAges();
        times.put(name + ": round trip, since due", result.latencies());
        times.put(name + ": round trip, since sent", market.sinceSent.copy());
        times.put(name + ": age of market data", ages);
        System.out.printf(
                "%-6s %,10d %,10.0f %,9d %,15d %,8d%n",
                name,
                offered,
                result.accepted() / result.seconds(),
                result.sent() - result.accepted(),
                ages.getTotalCount(),
                subscriber.takeMissed());
        return result.accepted();
    }

    /** Returns the seconds until each reader had all outputs. */
    private static Map<String, Double> awaitReaders(GroupProcess bourse) throws IOException {
        long began = System.nanoTime();
        double last = bourse.metric("bourse_exchange_outputs ");
        Map<String, Double> done = new TreeMap<>();
        IdleStrategy pause = new SleepingMillisIdleStrategy(200);
        while (done.size() < READERS.size()) {
            long waited = System.nanoTime() - began;
            if (waited > LONGEST_CATCH_UP.toNanos()) {
                throw new IOException("of " + READERS.keySet() + ", only " + done.keySet() + " have caught up");
            }
            READERS.forEach((reader, metric) -> {
                if (!done.containsKey(reader) && bourse.metric(metric) >= last) {
                    done.put(reader, (System.nanoTime() - began) / 1e9);
                }
            });
            pause.idle();
        }
        return done;
    }

    private void printTimes() {
        System.out.printf("%n%-30s %9s %9s %9s %9s%n", "ms", "p50", "p99", "p99.9", "p99.99");
        times.forEach((name, nanos) -> {
            System.out.printf("%-30s", name);
            DoubleStream.of(50, 99, 99.9, 99.99)
                    .forEach(percentile -> System.out.printf(" %,9.1f", nanos.getValueAtPercentile(percentile) / 1e6));
            System.out.println();
        });
    }
}
