package dev.bourse.crashtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.verdict.ProgramOutput.PrintedLine;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestedProcessIT {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final OutputCollector output = new OutputCollector(Clock.SYSTEM, "hush");

    @Test
    void longOutputIsCutAndTheSecretIsMasked() throws Exception {
        try (TestedProcess program = start("seq 20000; printf '%0100000d\\n' 1; echo $BOURSE_SECRET >&2; exit 3")) {
            assertThat(program.awaitChildren(LONG)).isTrue();

            assertThat(program.exit().get()).hasValue(3);
            assertThat(lines()).hasSize(5_000).endsWith("20000", "0".repeat(500), "***");
        }
    }

    @Test
    void anOrphanThatIgnoresSignalsIsKilled() throws Exception {
        try (TestedProcess program = start("trap '' TERM; sleep 600 &")) {
            assertThat(program.exit().get()).hasValue(0);
            program.kill();
            assertThat(program.awaitChildren(LONG)).isTrue();
        }
    }

    @Test
    void theSignalToStopReachesAProgramBehindAScript() throws Exception {
        try (TestedProcess program = start("(trap 'echo bye; exit' TERM; echo up; while :; do sleep 1; done); :")) {
            while (lines().isEmpty()) {
                assertThat(program.awaitChildren(Duration.ofMillis(10))).isFalse();
            }
            program.terminate();

            assertThat(program.awaitChildren(LONG)).isTrue();
            assertThat(lines()).contains("bye");
        }
    }

    private TestedProcess start(String script) throws IOException {
        ProcessBuilder command = new ProcessBuilder("sh", "-c", script);
        command.environment().put("BOURSE_SECRET", "hush");
        return new TestedProcess(command, output);
    }

    private List<String> lines() {
        return output.output().lines().stream().map(PrintedLine::text).toList();
    }
}
