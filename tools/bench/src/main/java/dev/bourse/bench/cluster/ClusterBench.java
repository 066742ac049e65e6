package dev.bourse.bench.cluster;

import dev.bourse.cli.cluster.GroupProcess;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the analysis in four processes, one for each group. The generator makes ticks at a fixed rate. Each batch
 * goes into the replay log with one copy, then through state and classification.
 *
 * <p>The generator is an open loop: it sends late ticks afterwards. If the rate is too high, fewer ticks arrive and the
 * lag grows.
 */
@Command(name = "cluster", description = "From feed to signal over four processes.")
public final class ClusterBench implements Runnable {
    private static final int WARM_UP_SECONDS = 20;
    private static final int SAMPLE_SECONDS = 5;

    private final PrintStream out = System.out;

    @Option(names = "--rate", paramLabel = "N", description = "Ticks a second.")
    private long rate = 500_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private int seconds = 60;

    @Option(names = "--instruments", paramLabel = "N", description = "Instruments.")
    private int instruments = 5_000;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Heap of each process.")
    private String heap = "1g";

    @Override
    public void run() {
        try (AnalysisProcesses processes = AnalysisProcesses.start(heap, List.of())) {
            processes.startTicks(rate, instruments);
            measure(processes);
        }
    }

    private void measure(AnalysisProcesses processes) {
        Pause.millis(WARM_UP_SECONDS * 1_000L);
        List<GroupProcess> groups = processes.cluster().processes();
        long[] cpu = groups.stream().mapToLong(GroupProcess::cpuNanos).toArray();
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
                processes.cluster().metric("bourse_batches_lost_total"),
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
