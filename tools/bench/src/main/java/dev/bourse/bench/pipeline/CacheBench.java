package dev.bourse.bench.pipeline;

import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedRedis;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/**
 * Measures what the cache in Redis costs. The analysis gets the ticks of some seconds, each with 20 ticks of 5,000
 * instruments, in turns without a cache and with one. The printed processor times do not depend on other load. Then it
 * kills Redis, and measures how long a new server lacks any instrument.
 *
 * <p>Arguments: seconds of ticks (10), turns (2).
 */
public final class CacheBench {
    private static final int INSTRUMENTS = 5_000;
    private static final int BATCH = 256;
    private static final int TICKS_A_SECOND = 20;
    private static final int WARM_UP = 10;
    /** Longer than the interval of the cache's writes. */
    private static final double WRITE_SECONDS = 1.1;

    private static final double POLL_SECONDS = 0.01;

    private final PrintStream out;
    private final int seconds;
    private final EmbeddedRedis redis;

    private CacheBench(PrintStream out, int seconds, EmbeddedRedis redis) {
        this.out = out;
        this.seconds = seconds;
        this.redis = redis;
    }

    /** Runs all measurements and prints a line for each. */
    public static void main(String[] arguments) throws IOException {
        int seconds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10;
        int turns = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 2;
        Path folder = Files.createTempDirectory("bourse-cache");
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            CacheBench bench = new CacheBench(System.out, seconds, redis);
            Map<String, String> cache = Map.of("redis.url", redis.url());
            for (int turn = 0; turn < turns; turn++) {
                bench.measure("without a cache", Map.of());
                bench.measure("with the cache in Redis", cache);
            }
            bench.restart(cache);
        }
    }

    private void measure(String what, Map<String, String> settings) {
        try (PipelineRun run = start(settings)) {
            long written = run.cached();
            long cpu = PipelineRun.cpuNanos();
            Duration server = serverCpu();
            for (int second = 1; second <= seconds; second++) {
                feed(run, WARM_UP + second);
            }
            out.printf(
                    Locale.ROOT,
                    "%-24s for %,d ticks: analysis %4.0f ms, Redis %4.0f ms of processor time, %,6d writes%n",
                    what,
                    INSTRUMENTS * TICKS_A_SECOND,
                    (PipelineRun.cpuNanos() - cpu) / 1e6 / seconds,
                    serverCpu().minus(server).toNanos() / 1e6 / seconds,
                    (run.cached() - written) / seconds);
        }
    }

    private void restart(Map<String, String> settings) {
        try (PipelineRun run = start(settings)) {
            redis.kill();
            feed(run, WARM_UP + 1);
            long written = run.cached();
            long began = System.nanoTime();
            redis.start();
            while (run.cached() < written + INSTRUMENTS) {
                run.pass(POLL_SECONDS);
            }
            out.printf(Locale.ROOT, "complete %.1f s after a start of Redis%n", (System.nanoTime() - began) / 1e9);
        }
    }

    private static PipelineRun start(Map<String, String> settings) {
        PipelineRun run =
                new PipelineRun(new PipelineRun.Plan(LastStage.CLASSIFICATION, INSTRUMENTS, BATCH, 0, 0, 0), settings);
        for (int second = 1; second <= WARM_UP; second++) {
            feed(run, second);
        }
        return run;
    }

    /** Feeds the ticks of the next second, and waits until they are written to the cache. */
    private static void feed(PipelineRun run, int second) {
        run.feed((long) second * TICKS_A_SECOND, 0);
        run.awaitFed();
        run.pass(WRITE_SECONDS);
    }

    private Duration serverCpu() {
        return ProcessHandle.of(redis.pid())
                .flatMap(server -> server.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }
}
