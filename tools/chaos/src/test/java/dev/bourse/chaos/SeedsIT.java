package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeedsIT {
    private static final long FIRST_SEED = Long.getLong("bourse.seed", 1);
    private static final int SEEDS = Boolean.getBoolean("bourse.all") ? 8 : 1;

    /** Another JVM has other identity hashes, and another order in {@code Set.of} and {@code Map.copyOf}. */
    @Test
    void theCommandRepeatsTheSeedsOfEverySimulationInAnotherJvm() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(JavaCommand.of(ChaosCommand.class, JavaCommand.quick()));
        command.addAll(List.of("--seed=" + FIRST_SEED, "--seeds=" + SEEDS));
        Process other = ChildProcess.withoutLog(new ProcessBuilder(command).redirectErrorStream(true));
        try {
            ByteArrayOutputStream here = new ByteArrayOutputStream();
            SeedSuite suite = new SeedSuite(new PrintStream(here, true, StandardCharsets.UTF_8), false);
            SeedSuite.ALL.forEach(simulation -> suite.run(simulation, FIRST_SEED, SEEDS));

            String there = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(other.waitFor()).as(there).isZero();
            assertThat(digests(there))
                    .hasSameSizeAs(SeedSuite.ALL)
                    .isEqualTo(digests(here.toString(StandardCharsets.UTF_8)));
        } finally {
            other.destroyForcibly();
        }
    }

    private static List<String> digests(String output) {
        return output.lines()
                .filter(line -> line.contains(", digest "))
                .map(line -> line.replaceFirst(" in \\d+ s", ""))
                .toList();
    }
}
