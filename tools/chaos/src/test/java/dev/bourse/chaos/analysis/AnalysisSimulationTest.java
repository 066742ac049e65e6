package dev.bourse.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.chaos.seed.Outcome;
import dev.bourse.chaos.seed.SeededSimulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AnalysisSimulationTest {
    /** The faults that were put back to prove the simulation all showed within the first 22 seeds. */
    private static final int FEW_SEEDS = 40;

    private static final long FIRST_SEED = Long.getLong("bourse.seed", 1);
    private static final int SEEDS = 200;
    private static final SeededSimulation ANALYSIS = new AnalysisSimulation();

    @Test
    void theStatesAndSignalsAreThoseOfAnUndisturbedRun() {
        LongStream.range(0, FEW_SEEDS)
                .forEach(seed -> Outcome.of(ANALYSIS, FIRST_SEED + seed).orThrow());
    }

    @Test
    @Tag("long")
    void underAllFaultsTheStatesAndSignalsAreThoseOfAnUndisturbedRun() {
        Set<String> reached = new TreeSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            reached.addAll(Outcome.of(ANALYSIS, seed).orThrow().counts().keySet());
        }

        assertThat(reached)
                .as("the seeds prove nothing about what they no longer reach")
                .contains(
                        "fault KILL_ALL",
                        "fault POWER_LOSS",
                        "entry lost",
                        "entry reverted",
                        "loss accepted",
                        "confirmed without a loss",
                        "death during a write",
                        "write to a full disk",
                        "silent member removed",
                        "change of a lease lost",
                        "batch of a former owner",
                        "gap in the ticks",
                        "gap in the states",
                        "gap in the signals",
                        "data.log.full",
                        "classification.log.full",
                        "classification.signals.known",
                        "state.rewinds");
    }

    @Test
    void aSeedRepeatsItsTraceAndAnotherSeedHasAnother() {
        List<String> first = new ArrayList<>();
        List<String> again = new ArrayList<>();

        Outcome outcome = Outcome.of(ANALYSIS, 3, first::add);

        assertThat(Outcome.of(ANALYSIS, 3, again::add)).isEqualTo(outcome);
        assertThat(again).isEqualTo(first).isNotEmpty();
        assertThat(Outcome.of(ANALYSIS, 3)).as("without a trace").isEqualTo(outcome);
        assertThat(Outcome.of(ANALYSIS, 4).digest()).isNotEqualTo(outcome.digest());
    }
}
