package dev.bourse.bench.pipeline;

import dev.bourse.bench.pipeline.PipelineRun.Passed;
import dev.bourse.bench.pipeline.PipelineRun.Plan;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * The second JVM of {@link ScaleBench}, with the state group or a stage that does nothing. First each instrument gets
 * the ticks of a day, one a minute of event time. Then ticks follow at full speed, one a second of event time. It
 * prints one line.
 */
final class StateProcess {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60_000;
    private static final int BATCH = 256;

    private StateProcess() {}

    /** Arguments: last stage, instruments, ticks of each before memory is measured, seconds to measure. */
    public static void main(String[] arguments) {
        Plan plan = new Plan(
                LastStage.valueOf(arguments[0]),
                Integer.parseInt(arguments[1]),
                BATCH,
                0,
                MINUTE,
                Long.parseLong(arguments[2]));
        double seconds = Double.parseDouble(arguments[3]);
        try (PipelineRun run = new PipelineRun(plan)) {
            run.awaitFed();
            long live = liveBytes();
            run.feed(Long.MAX_VALUE, SECOND);
            run.pass(seconds / 2);
            long before = run.ticks();
            Passed passed = run.pass(seconds);
            long ticks = run.ticks() - before;
            System.out.printf(
                    Locale.ROOT,
                    "scale %d %d %.1f %.0f%n",
                    live,
                    Runtime.getRuntime().maxMemory(),
                    (double) passed.cpuNanos() / Math.max(1, ticks),
                    ticks / passed.seconds());
        }
    }

    /** Returns the heap in use after a garbage collection, as the smallest of three values. */
    static long liveBytes() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
