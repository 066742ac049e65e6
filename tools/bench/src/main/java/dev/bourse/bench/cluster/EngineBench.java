package dev.bourse.bench.cluster;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.cli.Bourse;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedRedis;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Replaces an engine with a payload of 300 MB while ticks flow. The first version runs before the first tick, so both
 * versions together must evaluate as many states as there are ticks. Otherwise, the benchmark fails.
 */
@Command(name = "engines", description = "Measure a hot swap of an engine with a large payload under load.")
public final class EngineBench implements Callable<Integer> {
    private static final int INSTRUMENTS = 5_000;
    private static final int PARTITIONS = 64;
    private static final long MEGABYTE = 1 << 20;
    private static final int SAMPLE_MILLIS = 1_000;
    private static final int SETTLE_SAMPLES = 10;
    private static final int MAX_SAMPLES = 300;
    private static final long END_SECONDS = 20;

    @Option(names = "--rate", paramLabel = "N", description = "Ticks per second.")
    private long rate = 50_000;

    @Option(names = "--megabytes", paramLabel = "N", description = "Payload size.")
    private long megabytes = 300;

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createTempDirectory("bourse-engines");
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp())
                        .start();
                AnalysisProcesses processes = AnalysisProcesses.start(
                        "2g",
                        List.of(
                                "--classification.payload-folder=" + folder.resolve("payloads"),
                                "--redis.url=" + redis.url()))) {
            measure(processes, redis.url(), folder);
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private void measure(AnalysisProcesses processes, String redis, Path folder) throws IOException {
        Path second = payload(folder, 2, megabytes);
        replace(processes, redis, payload(folder, 1, megabytes), 1);
        processes.startTicks(rate, INSTRUMENTS);
        Pause.millis(2 * SETTLE_SAMPLES * SAMPLE_MILLIS);
        DoubleSummaryStatistics rates = replace(processes, redis, second, 2);
        Pause.millis(SETTLE_SAMPLES * SAMPLE_MILLIS);

        GroupProcess data = processes.group("data");
        double dropped = data.metric("bourse_data_shed_total") + data.metric("bourse_data_conflated_total");
        data.terminate();
        data.awaitEnd(END_SECONDS);
        for (double before = -1; before != processes.classified(); Pause.millis(3 * SAMPLE_MILLIS)) {
            before = processes.classified();
        }
        GroupProcess state = processes.group("state");
        double ticks = processes.applied()
                + dropped
                + state.metric("bourse_state_ticks_missing_total")
                + state.metric("bourse_state_ticks_unknown_total");
        double missed = ticks - ofVersion(processes, "states", 1) - ofVersion(processes, "states", 2);
        System.out.printf(
                Locale.ROOT,
                "during the change: %,.0f states/s on average, %,.0f in the slowest second%n"
                        + "%,.0f ticks: version 1 evaluated %,.0f and version 2 %,.0f, %.0f missed%n",
                rates.getAverage(),
                rates.getMin(),
                ticks,
                ofVersion(processes, "states", 1),
                ofVersion(processes, "states", 2),
                missed);
        if (missed != 0) {
            throw new IllegalStateException("the engine did not evaluate each tick once");
        }
    }

    private static double ofVersion(AnalysisProcesses processes, String metric, int version) {
        return processes
                .group("classification")
                .metric("bourse_classification_registry_" + metric + "_total{engine=\"range\",version=\"" + version
                        + "\"");
    }

    /** Parameters for symbols that nobody trades. The engine reads all of them. */
    private static Path payload(Path folder, int version, long megabytes) throws IOException {
        Path file = folder.resolve("range-" + version + ".txt");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("version " + version + "\nlookback 20\n");
            long line = "symbol X00000000 lookback=20\n".length();
            for (long number = 0; number < megabytes * MEGABYTE / line; number++) {
                out.write("symbol X" + HexFormat.of().toHexDigits((int) number) + " lookback=20\n");
            }
        }
        return file;
    }

    /** Stores a version and waits until all partitions use it. Returns the states a second in this time. */
    private static DoubleSummaryStatistics replace(
            AnalysisProcesses processes, String redis, Path payload, int version) {
        long began = System.nanoTime();
        DoubleSummaryStatistics rates = new DoubleSummaryStatistics();
        try (ChildJvm command =
                ChildJvm.start("1g", Bourse.class, "engine", "put", "range", payload, "--redis.url=" + redis)) {
            command.discardOutput();
            long lastAt = System.nanoTime();
            double last = processes.classified();
            while (ofVersion(processes, "changes", version) < PARTITIONS) {
                if (rates.getCount() == MAX_SAMPLES) {
                    throw new IllegalStateException(
                            "version " + version + " is not in use after " + MAX_SAMPLES + " s");
                }
                Pause.millis(SAMPLE_MILLIS);
                double now = processes.classified();
                long nowAt = System.nanoTime();
                rates.accept((now - last) * 1e9 / (nowAt - lastAt));
                last = now;
                lastAt = nowAt;
            }
        }
        System.out.printf(
                Locale.ROOT,
                "version %d: stored, loaded and used by all partitions after %.1f s%n",
                version,
                (System.nanoTime() - began) / 1e9);
        return rates;
    }
}
