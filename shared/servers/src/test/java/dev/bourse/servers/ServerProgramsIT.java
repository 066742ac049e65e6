package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The servers are programs of the machine, which can change between two starts. */
class ServerProgramsIT {
    @Test
    void aDatabaseOfAnotherVersionIsRefusedWithTheWayOut(@TempDir Path folder) throws IOException {
        EmbeddedPostgres.at(folder, FreePorts.tcp()).start().close();
        Path record = folder.resolve("data/PG_VERSION");
        String created = Files.readString(record).strip();
        assertThat(EmbeddedPostgres.at(folder, FreePorts.tcp())).isNotNull();

        Files.writeString(record, "14\n");

        assertThatThrownBy(() -> EmbeddedPostgres.at(folder, FreePorts.tcp()))
                .isInstanceOf(StartFailure.class)
                .hasMessageContainingAll(
                        "was created by PostgreSQL 14", "is version " + created, "postgresql=14", "BOURSE_POSTGRES");
    }

    @Test
    void withoutTheToolsOfLinuxAServerStillEndsWhenItsParentIsKilled(@TempDir Path folder) throws Exception {
        // The server says that it runs, and notes the signal. Its parent is a shell that waits for it.
        // It is no shell itself, because a shell cannot catch SIGINT in a job that was started in the background.
        String server = "$SIG{INT} = sub { open F, '>', $ARGV[0]; exit }; $| = 1; print $$, qq(\\n); sleep";
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "\"$@\"; exit", "parent"));
        command.addAll(ServerProcess.ELSEWHERE);
        command.addAll(List.of("perl", "-e", server, folder.resolve("signal").toString()));
        Process parent = ChildProcess.withoutLog(new ProcessBuilder(command));
        ProcessHandle child = ProcessHandle.of(
                        Long.parseLong(parent.inputReader().readLine()))
                .orElseThrow();
        try {
            parent.destroyForcibly().waitFor(1, TimeUnit.MINUTES);

            await().until(() -> Files.exists(folder.resolve("signal")));
        } finally {
            child.destroyForcibly();
        }
    }
}
