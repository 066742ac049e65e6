package dev.bourse.bench.pipeline;

import dev.bourse.bench.pipeline.PipelineRun.Passed;
import dev.bourse.bench.pipeline.PipelineRun.Plan;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Measures the analysis in one process, with 5,000 instruments in 64 partitions. It measures the feed alone, the feed
 * with state, and all three groups. Then it measures all groups for a minute, and the latency from the time at which a
 * tick was due to its signal. At last it compares the state group with Hazelcast Jet.
 */
@Command(name = "pipeline", description = "Measure the pipeline from feed to signal in one process.")
public final class PipelineBench implements Runnable {
    private static final int INSTRUMENTS = 5_000;
    private static final double SLICE_SECONDS = 5;

    private final PrintStream out = System.out;

    @Parameters(index = "0", arity = "0..1", paramLabel = "SECONDS", description = "Duration of each measurement.")
    private double seconds = 5;

    @Parameters(index = "1", arity = "0..1", paramLabel = "BATCH", description = "Number of ticks per batch.")
    private int batch = 256;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "RATE",
            description = "Ticks per second while the latency is measured.")
    private double latencyRate = 500_000;

    @Parameters(
            index = "3",
            arity = "0..1",
            paramLabel = "SUSTAINED",
            description = "Duration of the sustained run in seconds, or 0 to skip it.")
    private double sustained = 60;

    @Option(names = "--only", split = ",", paramLabel = "PART", description = "Parts to measure: stages, latency, jet.")
    private List<Part> parts = List.of(Part.values());

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of ticks per instrument in the comparison with Jet.")
    private int rounds = 600;

    private enum Part {
        STAGES,
        LATENCY,
        JET
    }

    @Override
    public void run() {
        if (parts.contains(Part.STAGES)) {
            List.of(LastStage.values()).forEach(this::throughput);
            if (sustained > 0) {
                sustained(sustained);
            }
        }
        if (parts.contains(Part.LATENCY)) {
            latency(latencyRate);
        }
        if (parts.contains(Part.JET)) {
            new JetComparison(INSTRUMENTS, batch, rounds).print(out);
        }
    }

    private PipelineRun start(LastStage lastStage, double rate) {
        return new PipelineRun(new Plan(lastStage, INSTRUMENTS, batch, rate, 0, Long.MAX_VALUE));
    }

    private void throughput(LastStage lastStage) {
        try (PipelineRun run = start(lastStage, 0)) {
            run.pass(seconds); // warm-up
            long before = run.ticks();
            Passed passed = run.pass(seconds);
            print(lastStage.label(), run.ticks() - before, passed.seconds(), passed.cpuNanos());
        }
    }

    private void sustained(double total) {
        try (PipelineRun run = start(LastStage.CLASSIFICATION, 0)) {
            run.pass(seconds);
            long first = run.ticks();
            double passedSeconds = 0;
            long cpuNanos = 0;
            double slowest = Double.MAX_VALUE;
            while (passedSeconds < total - 1) {
                long before = run.ticks();
                Passed passed = run.pass(Math.min(SLICE_SECONDS, total));
                passedSeconds += passed.seconds();
                cpuNanos += passed.cpuNanos();
                slowest = Math.min(slowest, (run.ticks() - before) / passed.seconds());
            }
            print("the same for " + Math.round(passedSeconds) + " s", run.ticks() - first, passedSeconds, cpuNanos);
            out.printf(Locale.ROOT, "%-34s %,12.0f ticks/s%n", "its slowest " + SLICE_SECONDS + " s", slowest);
        }
    }

    private void print(String what, long ticks, double passedSeconds, long cpuNanos) {
        out.printf(
                Locale.ROOT,
                "%-34s %,12.0f ticks/s %,8.0f ns of processor time a tick%n",
                what,
                ticks / passedSeconds,
                (double) cpuNanos / Math.max(1, ticks));
    }

    private void latency(double rate) {
        try (PipelineRun run = start(LastStage.CLASSIFICATION, rate)) {
            run.pass(seconds);
            run.latency().reset();
            long before = run.ticks();
            Passed passed = run.pass(seconds);
            Histogram latency = run.latency().copy();
            out.printf(
                    Locale.ROOT,
                    "open loop at %,.0f ticks/s: %,.0f ticks/s, due -> signal, us: p50 %,.0f p99 %,.0f p99.9 %,.0f max"
                            + " %,.0f (%,d signal batches)%n",
                    rate,
                    (run.ticks() - before) / passed.seconds(),
                    latency.getValueAtPercentile(50) / 1e3,
                    latency.getValueAtPercentile(99) / 1e3,
                    latency.getValueAtPercentile(99.9) / 1e3,
                    latency.getMaxValue() / 1e3,
                    latency.getTotalCount());
        }
    }
}
