package dev.bourse.chaos;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A process of a group. It ends when this process ends, for whatever reason. */
final class ClusterProcess {
    private final ProcessLocation location;
    private final Process process;
    private final Output output;

    private ClusterProcess(ProcessLocation location, Process process, Output output) {
        this.location = location;
        this.process = process;
        this.output = output;
    }

    static ClusterProcess start(ProcessLocation location, List<String> command, Path log) throws IOException {
        Output output = new Output();
        ChildProcess child = ChildProcess.start(new ProcessBuilder(command), log, output::read);
        return new ClusterProcess(location, child.process(), output);
    }

    ProcessLocation location() {
        return location;
    }

    /** The address of its management port, once it is known. */
    Optional<String> management() {
        return process.isAlive() ? Optional.ofNullable(output.management) : Optional.empty();
    }

    /** The address of its page, once it is known. */
    Optional<String> page() {
        return process.isAlive() ? Optional.ofNullable(output.page) : Optional.empty();
    }

    boolean isReady() {
        return management()
                .flatMap(address -> HttpProbe.get(address + "/health/ready"))
                .isPresent();
    }

    /** The answer of its health check. A process that cannot answer is described by the end of its log. */
    String readiness() {
        return management()
                .map(address -> HttpProbe.text(address + "/health/ready"))
                .orElseGet(() -> (isAlive() ? "has not started" : "has ended with exit code " + process.exitValue())
                        + ", its log ends with:\n" + output.lastLines());
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** The resident memory in megabytes, 0 if the system does not report it. */
    long residentMegabytes() {
        try (Stream<String> status =
                Files.lines(Path.of("/proc", String.valueOf(process.pid()), "status"), StandardCharsets.UTF_8)) {
            return status.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException unknown) {
            return 0;
        }
    }

    /** The processes of its engines. */
    List<ProcessHandle> children() {
        return process.children().toList();
    }

    /** Sends SIGKILL. */
    void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Sends SIGTERM, so that the process hands over its partitions. */
    void terminate() {
        // Process.destroy would close the pipe that keeps the process alive.
        process.toHandle().destroy();
    }

    /** Sends SIGSTOP or SIGCONT. */
    void signal(String signal) {
        Program.run("kill", "-" + signal, String.valueOf(process.pid()));
    }

    /**
     * Waits until the process has ended.
     *
     * @return whether it ended in time
     */
    boolean ended(long seconds) throws InterruptedException {
        return process.waitFor(seconds, TimeUnit.SECONDS);
    }

    /** The addresses that the process writes to its log. */
    private static final class Output {
        private static final Pattern MANAGEMENT = Pattern.compile(", management at (http://\\S+)");
        private static final Pattern PAGE = Pattern.compile("browsers are served at (http://[^/\\s]+)");

        private static final int LAST_LINES = 40;

        private final Deque<String> lastLines = new ArrayDeque<>();
        private volatile @Nullable String management;
        private volatile @Nullable String page;

        synchronized String lastLines() {
            return String.join("\n", lastLines);
        }

        synchronized void read(String line) {
            if (lastLines.size() == LAST_LINES) {
                lastLines.removeFirst();
            }
            lastLines.addLast(line);
            Matcher found = MANAGEMENT.matcher(line);
            if (found.find()) {
                management = found.group(1);
            }
            found = PAGE.matcher(line);
            if (found.find()) {
                page = found.group(1);
            }
        }
    }
}
