package dev.bourse.bench.cluster;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures the analysis in four processes, one for each group. The generator makes ticks at a fixed rate. Each batch
 * goes into the replay log with one copy, then through state and classification.
 *
 * <p>Arguments: {@code --rate N} ticks a second (500000), {@code --seconds N} (60), {@code --instruments N} (5000),
 * {@code --heap SIZE} of each process (1g).
 *
 * <p>The generator is an open loop: it sends late ticks afterwards. If the rate is too high, fewer ticks arrive and the
 * lag grows.
 */
public final class ClusterBench {
    private static final int WARM_UP_SECONDS = 20;
    private static final int SAMPLE_SECONDS = 5;

    private final PrintStream out = System.out;
    private final AnalysisProcesses processes;
    private final long rate;
    private final int seconds;

    private ClusterBench(AnalysisProcesses processes, long rate, int seconds) {
        this.processes = processes;
        this.rate = rate;
        this.seconds = seconds;
    }

    /** Runs the benchmark and prints the results. */
    public static void main(String[] arguments) {
        List<String> given = Arrays.asList(arguments);
        long rate = Long.parseLong(option(given, "--rate", "500000"));
        int instruments = Integer.parseInt(option(given, "--instruments", "5000"));
        try (AnalysisProcesses processes = AnalysisProcesses.start(option(given, "--heap", "1g"), List.of())) {
            processes.startTicks(rate, instruments);
            new ClusterBench(processes, rate, Integer.parseInt(option(given, "--seconds", "60"))).measure();
        }
    }

    static String option(List<String> given, String name, String fallback) {
        int at = given.indexOf(name);
        return at < 0 ? fallback : given.get(at + 1);
    }

    private void measure() {
        Pause.millis(WARM_UP_SECONDS * 1_000L);
        List<GroupJvm> groups = processes.groups();
        long[] cpu = groups.stream().mapToLong(GroupJvm::cpuNanos).toArray();
        double before = processes.applied();
        double classifiedBefore = processes.classified();
        long began = System.nanoTime();
        double slowest = Double.MAX_VALUE;
        double last = before;
        long lastAt = began;
        for (int passed = 0; passed < seconds; passed += SAMPLE_SECONDS) {
            Pause.millis(SAMPLE_SECONDS * 1_000L);
            double now = processes.applied();
            long nowAt = System.nanoTime();
            slowest = Math.min(slowest, (now - last) * 1e9 / (nowAt - lastAt));
            last = now;
            lastAt = nowAt;
        }
        double ticks = last - before;
        double elapsed = (lastAt - began) / 1e9;
        out.printf(
                Locale.ROOT,
                "requested %,d ticks/s, state applied %,.0f ticks/s for %.0f s, slowest %d s: %,.0f, classified"
                        + " %,.0f a second%n",
                rate,
                ticks / elapsed,
                elapsed,
                SAMPLE_SECONDS,
                slowest,
                (processes.classified() - classifiedBefore) / elapsed);
        out.printf(
                Locale.ROOT,
                "lag %,.0f batches, log %,.0f bytes, full %,.0f times, lost %.0f, missing %.0f%n",
                processes.group("state").metric("bourse_state_lag"),
                processes.group("data").metric("bourse_data_log_bytes"),
                processes.group("data").metric("bourse_data_log_full_total"),
                processes.lost(),
                processes.group("state").metric("bourse_state_ticks_missing_total"));
        for (int i = 0; i < cpu.length; i++) {
            long used = groups.get(i).cpuNanos() - cpu[i];
            out.printf(
                    Locale.ROOT,
                    "%-15s %5.0f ns of processor time a tick, %4.0f %% of a core%n",
                    groups.get(i).name(),
                    used / ticks,
                    used / elapsed / 1e7);
        }
    }
}
