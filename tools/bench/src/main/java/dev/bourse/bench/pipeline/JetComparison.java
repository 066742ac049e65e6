package dev.bourse.bench.pipeline;

import dev.bourse.bench.pipeline.PipelineRun.Passed;
import dev.bourse.bench.pipeline.PipelineRun.Plan;
import dev.bourse.market.message.StateBatch;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Runs the state group and Hazelcast Jet in turns, with the same ticks and an output after each tick. All their outputs
 * must agree.
 *
 * @param batch most ticks in a batch of Bourse
 * @param rounds ticks of each instrument
 */
record JetComparison(int instruments, int batch, int rounds) {
    /** Event time between two ticks of an instrument. */
    static final long ROUND_MILLIS = 1_000;

    private static final int RUNS = 3;

    void print(PrintStream out) {
        List<Passed> ofJet = new ArrayList<>();
        List<Passed> whole = new ArrayList<>();
        List<Passed> lean = new ArrayList<>();
        try (JetContender jet = new JetContender()) {
            for (int run = 0; run <= RUNS; run++) {
                WindowResults expected = new WindowResults(instruments, rounds);
                ofJet.add(jet.run(expected));
                whole.add(runBourse(Map.of(), expected));
                lean.add(runBourse(Map.of("state.lookbacks", ""), expected));
            }
        }
        out.println(line("four windows in Hazelcast Jet", ofJet, ofJet));
        out.println(line("the whole state in Bourse", whole, ofJet));
        out.println(line("the same without a lookback", lean, ofJet));
    }

    private Passed runBourse(Map<String, String> settings, WindowResults expected) {
        WindowResults results = new WindowResults(instruments, rounds);
        Plan plan = new Plan(LastStage.STATE, instruments, batch, 0, ROUND_MILLIS, 0);
        try (PipelineRun run = new PipelineRun(plan, settings, states -> results.addAll((StateBatch) states))) {
            run.awaitFed();
            results.begin();
            run.feed(rounds, ROUND_MILLIS);
            Passed passed = results.await();
            results.requireSame(expected);
            return passed;
        }
    }

    private String line(String name, List<Passed> runs, List<Passed> ofJet) {
        long ticks = (long) instruments * rounds;
        double seconds = median(runs, Passed::seconds);
        return String.format(
                Locale.ROOT,
                "%-34s %,12.0f ticks/s %,8.0f ns of processor time a tick, %.2f times Jet's rate",
                name,
                ticks / seconds,
                median(runs, Passed::cpuNanos) / ticks,
                median(ofJet, Passed::seconds) / seconds);
    }

    /** The first run is the warm-up. */
    private static double median(List<Passed> runs, ToDoubleFunction<Passed> value) {
        return runs.stream().skip(1).mapToDouble(value).sorted().toArray()[RUNS / 2];
    }
}
