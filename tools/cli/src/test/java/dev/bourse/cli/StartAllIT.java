package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code ./bourse start all} with real processes. Failed processes are restarted, and no process continues after the
 * supervisor has ended.
 */
class StartAllIT {
    private static final long TIMEOUT_SECONDS = 180;
    private static final List<String> BOTH = List.of("data", "state");

    @TempDir
    private Path folder;

    private final int port = FreePorts.firstOf(1) + 1;

    @Test
    @Tag("long")
    void processesAreRestartedAndEndWithTheSupervisor() throws Exception {
        Process supervisor = start(BOTH);
        try (BufferedReader out = supervisor.inputReader(StandardCharsets.UTF_8)) {
            assertThat(lineWith(out, "all processes are up")).endsWith("'./bourse status' shows the cluster");
            JsonObject cluster = status();
            List<Long> processes = processes(cluster);
            assertThat(processes).hasSize(2).doesNotContain(supervisor.pid());
            assertThat(cluster.getInteger("minimum")).isEqualTo(2);

            Command.Result second = Command.run(Map.of(), command(BOTH));
            assertThat(second.code()).isEqualTo(1);
            assertThat(second.err()).hasSize(2);
            assertThat(second.err().getFirst())
                    .startsWith("bourse: port " + port
                            + " on 127.0.0.1 (management port of data-1) is in use by data-1 of Bourse ");

            ProcessHandle.of(processes.getLast()).orElseThrow().destroyForcibly();
            assertThat(lineWith(out, "exited on signal 9")).contains("restarting in");
            lineWith(out, "is up after");

            // Both processes and Redis.
            List<ProcessHandle> children = supervisor.children().toList();
            assertThat(children).hasSize(3);
            supervisor.destroyForcibly();

            for (ProcessHandle child : children) {
                child.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } finally {
            supervisor.destroyForcibly();
        }
    }

    @Test
    void sigtermStopsAllProcesses() throws Exception {
        List<String> groups = Boolean.getBoolean("bourse.all") ? BOTH : List.of("data");
        Process supervisor = start(groups);
        try (BufferedReader out = supervisor.inputReader(StandardCharsets.UTF_8)) {
            lineWith(out, "all processes are up");
            List<ProcessHandle> children = supervisor.children().toList();

            supervisor.toHandle().destroy();

            lineWith(out, "stopping " + groups.size() + " process");
            lineWith(out, "all processes have exited");
            assertThat(supervisor.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(children).hasSize(groups.size() + 1).noneMatch(ProcessHandle::isAlive);
            assertThat(Files.readString(folder.resolve("data-1.log")))
                    .contains("exiting, because the supervisor requested it");
        } finally {
            supervisor.destroyForcibly();
        }
    }

    private Process start(List<String> groups) throws Exception {
        return ChildProcess.withoutLog(
                Command.prepare(Map.of(), command(groups)).redirectErrorStream(true));
    }

    /** Returns the command that the script runs for {@code start all}. The script itself would build first. */
    private String[] command(List<String> groups) {
        String[] common = bourse(
                "start",
                "all",
                "--groups=" + String.join(",", groups),
                "--logs=" + folder,
                "--log.folder=" + folder.resolve("cluster"),
                "--redis.folder=" + folder.resolve("redis"),
                "--redis.copy=" + folder.resolve("configuration.json"),
                "--management.port=" + port,
                "--cluster.name=test-" + UUID.randomUUID(),
                "--cluster.port=" + (port + 24),
                "--cluster.members=127.0.0.1:" + (port + 24) + ",127.0.0.1:" + (port + 25),
                "--data.instruments=100");
        return Stream.concat(Stream.of(common), groups.stream().map(group -> "--" + group + "=1"))
                .toArray(String[]::new);
    }

    private static String[] bourse(String... arguments) {
        List<String> command = JavaCommand.of(Bourse.class, JavaCommand.quick("-Xmx300m"));
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }

    private JsonObject status() throws Exception {
        Command.Result result = Command.run(Map.of(), bourse("status", "--json", "--port=" + port));
        assertThat(result.code()).isZero();
        return new JsonObject(result.out().stream().collect(Collectors.joining()));
    }

    /** Returns the process ids of the members, data-1 first. */
    private static List<Long> processes(JsonObject cluster) {
        return cluster.getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .sorted((one, other) -> one.getString("name").compareTo(other.getString("name")))
                .map(member -> member.getLong("process"))
                .toList();
    }

    private static String lineWith(BufferedReader out, String part) throws Exception {
        List<String> seen = new ArrayList<>();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            seen.add(line);
            if (line.contains(part)) {
                return line;
            }
        }
        throw new AssertionError(part + " is not in " + seen);
    }
}
