package dev.bourse.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProcessesIT {
    @Test
    void aProcessThatEndsInTimeKeepsItsExitCode() throws IOException {
        Process process = ChildProcess.withoutLog(new ProcessBuilder("sh", "-c", "exit 3"));

        assertThat(Processes.awaitOrKill(process, Duration.ofMinutes(1))).isTrue();
        assertThat(process.exitValue()).isEqualTo(3);
    }

    @Test
    void aProcessThatDoesNotEndInTimeIsKilledWithItsChildren() throws IOException {
        Process process = ChildProcess.withoutLog(new ProcessBuilder("sh", "-c", "sleep 600 & wait"));
        ProcessHandle child = await().until(() -> process.children().findAny(), Optional::isPresent)
                .orElseThrow();

        assertThat(Processes.awaitOrKill(process, Duration.ZERO)).isFalse();

        // In a container, nobody may reap the orphan. It then counts as alive, but has no command.
        await().until(() -> !process.isAlive() && child.info().command().isEmpty());
    }

    @Test
    void aSignalReachesAProcessOnlyWhileItRuns() throws Exception {
        Process process = ChildProcess.withoutLog(new ProcessBuilder("sleep", "600"));

        assertThat(Processes.signal(process.pid(), "TERM")).isTrue();

        assertThat(process.waitFor()).isEqualTo(128 + 15);
        assertThat(Processes.signal(process.pid(), "TERM")).isFalse();
    }
}
