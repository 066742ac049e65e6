package dev.bourse.bench.cluster;

import dev.bourse.bench.process.ChildJvm;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Many browsers with different views on one web process, and then on a {@link BareBridge}. A second process generates
 * and analyses the ticks. Each browser shows 40 rows of its own, a chart, the signals and the summary.
 */
@Command(
        name = "browsers",
        description =
                "Compare one web process with the Vert.x event bus bridge, serving browsers with different views.")
public final class BrowsersBench implements Callable<Integer> {
    private static final int INSTRUMENTS = 5_000;
    private static final int ROWS = 40;
    private static final List<String> SORTS = List.of("symbol", "last", "change", "volume");

    @Option(names = "--browsers", paramLabel = "N", description = "Browsers.")
    private int browsers = 5_000;

    @Option(names = "--charts", paramLabel = "N", description = "Number of distinct charts.")
    private int charts = 100;

    @Option(names = "--rate", paramLabel = "N", description = "Ticks per second.")
    private int rate = 10_000;

    @Option(names = "--warm-up", paramLabel = "N", description = "Warm-up time in seconds.")
    private int warmUp = 90;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private int seconds = 20;

    @Override
    public Integer call() throws IOException {

        System.out.println("server        browsers  frames/s  bytes  cores  cpu us   newest row: p50 ms  p99 ms");
        long web = web();
        long bare = bareBridge();
        System.out.printf(Locale.ROOT, "age of the newest row at p99, web less bare bridge: %+d ms%n", web - bare);
        return 0;
    }

    private long web() throws IOException {
        // All browsers come from one address.
        List<String> settings = List.of(
                "--web.port=0", "--web.max-sockets=" + browsers, "--web.max-connections-of-address=" + browsers);
        try (AnalysisProcesses processes = AnalysisProcesses.startForBrowsers(settings, rate, INSTRUMENTS);
                SimulatedBrowsers load = new SimulatedBrowsers(processes.webPort())) {
            processes.awaitTicks(4 * rate);
            JsonArray charted = instruments(processes.webPort());
            for (int number = 0; number < browsers; number++) {
                load.open(view(
                        number, charted.getJsonObject(number % charted.size()).getString("symbol")));
            }
            load.run(warmUp);
            return measure("web", load, seconds, processes.group("web")::cpuNanos);
        }
    }

    /** Measures the bare bridge. The run is shorter, because it has little code to compile. */
    private long bareBridge() throws IOException {
        try (ChildJvm bridge = ChildJvm.start("1g", BareBridge.class);
                SimulatedBrowsers load = new SimulatedBrowsers(Integer.parseInt(bridge.await("port")))) {
            bridge.discardOutput();
            for (int number = 0; number < browsers; number++) {
                load.listen(BareBridge.ADDRESS);
            }
            bridge.send("publish");
            load.run(warmUp / 9);
            return measure("bare bridge", load, Math.ceilDiv(seconds, 2), bridge::cpuNanos);
        }
    }

    private JsonArray instruments(int port) throws IOException {
        URI list = URI.create("http://127.0.0.1:" + port + "/v1/analysis/instruments?limit=" + charts);
        try (InputStream answer = list.toURL().openStream()) {
            return new JsonObject(new String(answer.readAllBytes(), StandardCharsets.UTF_8))
                    .getJsonArray("instruments");
        }
    }

    private static JsonObject view(int number, String charted) {
        JsonObject window = JsonObject.of("id", 1, "limit", ROWS)
                .put("sort", SORTS.get(number % SORTS.size()))
                .put("offset", number * 37 % (INSTRUMENTS - ROWS + 1));
        JsonObject chart = JsonObject.of("id", 2, "symbol", charted, "period", "1m");
        return JsonObject.of(
                "windows", JsonArray.of(window), "charts", JsonArray.of(chart), "signals", true, "summary", true);
    }

    /** Prints a line of the table, and returns the age at p99. */
    private long measure(String server, SimulatedBrowsers load, int duration, LongSupplier cpuNanos)
            throws IOException {
        long before = cpuNanos.getAsLong();
        SimulatedBrowsers.Received received = load.run(duration);
        double cpu = (double) (cpuNanos.getAsLong() - before);
        long p99 = received.ages().getValueAtPercentile(99);
        System.out.printf(
                Locale.ROOT,
                "%-12s %,9d %9.2f %6d %6.2f %7.1f %20d %7d%n",
                server,
                browsers,
                (double) received.frames() / browsers / duration,
                received.bytes() / received.frames(),
                cpu / 1e9 / duration,
                cpu / 1e3 / received.frames(),
                received.ages().getValueAtPercentile(50),
                p99);
        return p99;
    }
}
