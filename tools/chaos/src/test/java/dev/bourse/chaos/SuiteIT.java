package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shell scripts stand in for the processes of scenarios. */
class SuiteIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Map<String, String> SCRIPTS = Map.of(
            "right",
            "echo '" + Verdict.EXACT.line() + "'",
            "wrong",
            "echo a step; echo '" + new Verdict(Verdict.Kind.WRONG, "an order: lost").line() + "'",
            "crashes",
            "exit 7",
            "hangs",
            "cat");

    private final List<String> out = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    @Test
    void itGoesOnAfterFailuresAndSumsUpAllVerdicts() throws IOException, InterruptedException {
        assertThat(run(LONG, "wrong", "crashes", "impossible", "right")).isFalse();

        assertThat(summary())
                .containsExactly(
                        "SCENARIO VERDICT SECONDS",
                        "wrong WRONG N an order: lost",
                        "crashes NO VERDICT N its process ended with code 7",
                        "impossible SKIPPED N it needs root",
                        "right exact N",
                        "In total: 1 exact, 1 SKIPPED, 1 WRONG, 1 NO VERDICT, in N s",
                        "The logs of wrong are in " + folder.resolve("wrong"),
                        "The logs of crashes are in " + folder.resolve("crashes"));
        assertThat(out).contains("wrong: a step");
        assertThat(folder.resolve("wrong/scenario.log")).content().contains("a step");
    }

    @Test
    void aSkippedScenarioIsNoFailure() throws IOException, InterruptedException {
        assertThat(run(LONG, "impossible", "right")).isTrue();
    }

    @Test
    void aScenarioThatPassesItsDeadlineIsStoppedAsStalled() throws IOException, InterruptedException {
        assertThat(run(Duration.ZERO, "hangs")).isFalse();

        assertThat(summary()).contains("hangs STALLED N it did not end within 0 s");
    }

    @Test
    void aStallFailsAScenarioWithAnExactResultAndLeavesItsThreads() {
        RunContext context = new RunContext(folder, Size.SHORT, 1, out::add);

        Verdict verdict = context.verdictOf(() -> {
            context.stalled("no answer");
            return List.of();
        });

        assertThat(verdict).isEqualTo(new Verdict(Verdict.Kind.STALLED, "no answer"));
        assertThat(folder.resolve("threads-" + ProcessHandle.current().pid() + ".txt"))
                .content()
                .contains("RunContext.stalled");
    }

    @Test
    void faultsAndExceptionsAreWrongResults() {
        RunContext context = new RunContext(folder, Size.SHORT, 1, out::add);

        assertThat(context.verdictOf(List::of)).isEqualTo(Verdict.EXACT);
        assertThat(context.verdictOf(() -> List.of("lost", "repeated")))
                .isEqualTo(new Verdict(Verdict.Kind.WRONG, "lost"));
        assertThat(context.verdictOf(() -> {
                    throw new IOException("gone\nfor good");
                }))
                .isEqualTo(new Verdict(Verdict.Kind.WRONG, "java.io.IOException: gone"));
        assertThat(context.verdictOf(() -> {
                    throw new NoClassDefFoundError("Banzai");
                }))
                .isEqualTo(new Verdict(Verdict.Kind.WRONG, "java.lang.NoClassDefFoundError: Banzai"));
    }

    private boolean run(Duration deadline, String... names) throws IOException, InterruptedException {
        List<SuiteEntry> scenarios = new ArrayList<>();
        for (String name : names) {
            Optional<String> obstacle = SCRIPTS.containsKey(name) ? Optional.empty() : Optional.of("it needs root");
            scenarios.add(new SuiteEntry(name, Set.of(), () -> obstacle, _ -> List.of()));
        }
        return new Suite(folder, deadline, logs -> List.of("sh", "-c", SCRIPTS.get("" + logs.getFileName())), out::add)
                .run(scenarios);
    }

    /** Without the durations and the padding. */
    private List<String> summary() throws IOException {
        return Files.readAllLines(folder.resolve("summary.txt")).stream()
                .filter(line -> !line.isEmpty())
                .map(line -> line.replaceFirst("(?<=  |, in )\\d+", "N").replaceAll(" +", " "))
                .toList();
    }
}
