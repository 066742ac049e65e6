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
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Measures what the cache in Redis costs. The analysis gets the ticks of some seconds, each with 20 ticks of 5,000
 * instruments, in turns without a cache and with one. The printed processor times do not depend on other load. Then it
 * kills Redis, and measures how long a new server lacks any instrument.
 */
@Command(name = "cache", description = "What the copy of states and signals in Redis costs.")
public final class CacheBench implements Callable<Integer> {
    private static final int INSTRUMENTS = 5_000;
    private static final int BATCH = 256;
    private static final int TICKS_A_SECOND = 20;
    private static final int WARM_UP = 10;
    /** Longer than the interval of the cache's writes. */
    private static final double WRITE_SECONDS = 1.1;

    private static final double POLL_SECONDS = 0.01;

    private final PrintStream out = System.out;

    @Parameters(index = "0", arity = "0..1", paramLabel = "SECONDS", description = "Seconds of ticks.")
    private int seconds = 10;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TURNS", description = "Runs with the cache, and without.")
    private int turns = 2;

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createTempDirectory("bourse-cache");
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {

            Map<String, String> cache = Map.of("redis.url", redis.url());
            for (int turn = 0; turn < turns; turn++) {
                measure(redis, "without a cache", Map.of());
                measure(redis, "with the cache in Redis", cache);
            }
            restart(redis, cache);
        }
        return 0;
    }

    private void measure(EmbeddedRedis redis, String what, Map<String, String> settings) {
        try (PipelineRun run = start(settings)) {
            long written = run.cached();
            long cpu = PipelineRun.cpuNanos();
            Duration server = serverCpu(redis);
            for (int second = 1; second <= seconds; second++) {
                feed(run, WARM_UP + second);
            }
            out.printf(
                    Locale.ROOT,
                    "%-24s for %,d ticks: analysis %4.0f ms, Redis %4.0f ms of processor time, %,6d writes%n",
                    what,
                    INSTRUMENTS * TICKS_A_SECOND,
                    (PipelineRun.cpuNanos() - cpu) / 1e6 / seconds,
                    serverCpu(redis).minus(server).toNanos() / 1e6 / seconds,
                    (run.cached() - written) / seconds);
        }
    }

    private void restart(EmbeddedRedis redis, Map<String, String> settings) {
        try (PipelineRun run = start(settings)) {
            redis.kill();
            feed(run, WARM_UP + 1);
            long written = run.cached();
            long began = System.nanoTime();
            redis.start();
            while (run.cached() < written + INSTRUMENTS) {
                if (System.nanoTime() - began > TimeUnit.SECONDS.toNanos(PipelineRun.STEP_SECONDS)) {
                    throw new IllegalStateException("only " + (run.cached() - written) + " instruments were written");
                }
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

    private static Duration serverCpu(EmbeddedRedis redis) {
        return ProcessHandle.of(redis.pid())
                .flatMap(server -> server.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }
}
