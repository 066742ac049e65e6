package dev.bourse.chaos.outputs;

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

class OutputsSimulationTest {
    /** The faults that were put back to prove the simulation all showed within the first 22 seeds. */
    private static final int FEW_SEEDS = 40;

    private static final int FEW_FIX_SEEDS = 4;
    private static final long FIRST_SEED = Long.getLong("bourse.seed", 1);
    private static final int SEEDS = 200;
    private static final int FIX_SEEDS = 15;
    private static final SeededSimulation OUTPUTS = new OutputsSimulation();

    @Test
    void eachCommandCountsOnceAndAllFollowersEndWithTheSurvivingHistory() {
        LongStream.range(0, FEW_SEEDS)
                .forEach(seed -> Outcome.of(OUTPUTS, FIRST_SEED + seed).orThrow());
    }

    @Test
    void fixSessionsAnswerEachRequestOnceAndGiveEachNumberToOneMessage() {
        LongStream.range(0, FEW_FIX_SEEDS)
                .forEach(seed ->
                        Outcome.of(new FixSimulation(), FIRST_SEED + seed).orThrow());
    }

    @Test
    @Tag("long")
    void underAllFaultsEachCommandCountsOnceAndAllFollowersEndWithTheSurvivingHistory() {
        Set<String> reached = new TreeSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            reached.addAll(Outcome.of(OUTPUTS, seed).orThrow().counts().keySet());
        }

        assertThat(reached)
                .as("the seeds prove nothing about what they no longer reach")
                .contains(
                        "entries lost with their leader",
                        "command answered again",
                        "command beside a suspended exit",
                        "command with an unknown outcome",
                        "death during a write",
                        "write to a full disk",
                        "model starts from the state of the exchange",
                        "reading from the archive",
                        "reports go back after a restore",
                        "history goes back after a restore",
                        "gateway ends after a restore",
                        "writer of reports meets another one's batch",
                        "version switched",
                        "node of the earlier build refuses newer data");
    }

    @Test
    @Tag("long")
    void underAllFaultsFixSessionsAnswerEachRequestOnceAndGiveEachNumberToOneMessage() {
        Set<String> reached = new TreeSet<>();
        for (long seed = 1; seed <= FIX_SEEDS; seed++) {
            reached.addAll(
                    Outcome.of(new FixSimulation(), seed).orThrow().counts().keySet());
        }

        assertThat(reached)
                .contains(
                        "report ahead of its entry",
                        "message recovered",
                        "session lost: another process has taken over the session",
                        "session goes on after a restore",
                        "session is exact");
    }

    @Test
    void aSeedRepeatsEachLineOfItsTrace() {
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(trace(seed)).isEqualTo(trace(seed)).hasSizeGreaterThan(20);
        }
    }

    /** Without the one line that has a duration of the real machine. */
    private static List<String> trace(long seed) {
        List<String> lines = new ArrayList<>();
        Outcome outcome = Outcome.of(OUTPUTS, seed, line -> lines.add(line.replaceAll("taken in \\d+ ms", "taken")));
        lines.add("digest " + outcome.digest());
        return lines;
    }
}
