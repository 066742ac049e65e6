package dev.bourse.cli.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.cluster.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The supervisor with small scripts as processes, which are really killed. */
class SupervisorIT {
    private static final String RUNNING = """
        echo "joined the cluster x as $1, management at http://127.0.0.1:1"
        echo "up after 1 ms, management at http://127.0.0.1:1"
        read word
        echo "told: $word" >> ended
        """;

    @TempDir
    private Path folder;

    private volatile boolean answering = true;
    private final Lines lines = new Lines();
    private Optional<Supervisor> supervisor = Optional.empty();

    @AfterEach
    void endAll() throws Exception {
        // Killed processes would be restarted, and write to the folder while it is deleted.
        if (supervisor.isPresent()) {
            supervisor.get().end().get(3, TimeUnit.MINUTES);
        }
    }

    @Test
    void aKilledProcessIsRestarted() throws Exception {
        CompletableFuture<Integer> finished = start(Map.of("data", 1, "state", 1), RUNNING, 8);
        lines.await("all processes are up");
        long before = pid("data-1");

        ProcessHandle.of(before).orElseThrow().destroyForcibly();

        lines.await("data-1 exited on signal 9, restarting in 1 ms, recent failures: 1");
        lines.awaitAnother("data-1 is up after ");
        assertThat(pid("data-1")).isNotEqualTo(before);
        assertThat(finished).isNotDone();
        assertThat(Files.readString(folder.resolve("data-1.log"))).contains("up after 1 ms");
    }

    @Test
    void theHistoryStartsFirstSoThatItMissesNoTick() throws Exception {
        start(Map.of("data", 1, "state", 1, "history", 1), "echo $1 >> started\n" + RUNNING, 8);

        lines.await("all processes are up");

        assertThat(Files.readAllLines(folder.resolve("started"))).hasSize(3).startsWith("--node.name=history-1");
    }

    @Test
    void aProcessThatDoesNotRespondIsRestarted() throws Exception {
        start(Map.of("data", 1), RUNNING, 8);
        lines.await("all processes are up");
        long before = pid("data-1");

        answering = false;
        lines.await("data-1 does not respond to health checks, killing it");
        answering = true;

        lines.await("data-1 exited on signal 9, restarting in 1 ms");
        lines.awaitAnother("data-1 is up after ");
        assertThat(pid("data-1")).isNotEqualTo(before);
    }

    @Test
    void tooManyFailuresStopTheCluster() throws Exception {
        CompletableFuture<Integer> finished = start(
                Map.of("data", 1, "state", 1),
                "case $* in *state-1*) echo 'joined the cluster x as y, management at http://z';"
                        + " echo 'no more room'; exit 9;; esac\n" + RUNNING,
                3);

        assertThat(finished.get(3, TimeUnit.MINUTES)).isEqualTo(Supervisor.STOPPED_AFTER_FAILURES);
        lines.await("stopping the cluster: state-1 exited with code 9, recent failures: 3. Last"
                + " output: no more room. Log: " + folder.toAbsolutePath().resolve("state-1.log"));
        assertThat(Files.readString(folder.resolve("ended"))).isEqualTo("told: end\n");
    }

    @Test
    void aProcessThatCannotStartIsNotRestarted() throws Exception {
        CompletableFuture<Integer> finished =
                start(Map.of("data", 1), "echo 'bourse: port 1 on 127.0.0.1 is taken'; exit 1", 8);

        assertThat(finished.get(3, TimeUnit.MINUTES)).isEqualTo(Supervisor.STOPPED_AFTER_FAILURES);
        lines.await("stopping the cluster: data-1 exited with code 1 during startup. Last output:"
                + " bourse: port 1 on 127.0.0.1 is taken. Log: ");
    }

    @Test
    void processesThatDoNotEndInTimeAreKilled() throws Exception {
        CompletableFuture<Integer> finished = start(
                Map.of("data", 1, "state", 1), RUNNING + "case $* in *state-1*) trap '' TERM; sleep 60;; esac\n", 8);
        lines.await("all processes are up");

        supervisor.orElseThrow().end();

        assertThat(finished.get(3, TimeUnit.MINUTES)).isZero();
        lines.await("state-1 did not exit in time, killing it");
        assertThat(Files.readString(folder.resolve("ended"))).isEqualTo("told: end\ntold: end\n");
    }

    private CompletableFuture<Integer> start(Map<String, Integer> counts, String script, int deaths)
            throws IOException {
        Files.writeString(folder.resolve("script"), "cd " + folder.toAbsolutePath() + "\n" + script);
        Supervisor started = new Supervisor(
                ClusterPlan.of(counts, Map.of(), -1, -1, -1),
                new LocalCluster(folder),
                member -> List.of("/bin/sh", folder.resolve("script").toString()),
                () -> new RestartPolicy(new RestartPolicy.Limits(1, 1, deaths, 60_000), new Random(1)),
                events(),
                process -> CompletableFuture.completedFuture(answering),
                20);
        supervisor = Optional.of(started);
        return started.start();
    }

    private ConsoleEvents events() {
        return new ConsoleEvents(new PrintStream(lines, true, StandardCharsets.UTF_8), () -> 0, folder);
    }

    private long pid(String name) {
        String line = lines.last(text -> text.contains(name + " is up after "));
        return Long.parseLong(line.replaceAll(".*process (\\d+).*", "$1"));
    }

    /** The output of the supervisor. Tests can wait for its lines. */
    private static final class Lines extends ByteArrayOutputStream {
        private int seen;

        void await(String part) {
            awaitMore(part, 1);
        }

        void awaitAnother(String part) {
            awaitMore(part, 2);
        }

        private void awaitMore(String part, int times) {
            Awaitility.await(times + " lines with '" + part + "'")
                    .until(
                            this::all,
                            lines -> lines.stream()
                                            .filter(line -> line.contains(part))
                                            .count()
                                    >= times);
            seen = all().size();
        }

        synchronized String last(Predicate<String> wanted) {
            return all().subList(0, seen).stream()
                    .filter(wanted)
                    .reduce((first, second) -> second)
                    .orElseThrow();
        }

        private List<String> all() {
            return toString(StandardCharsets.UTF_8).lines().toList();
        }
    }
}
