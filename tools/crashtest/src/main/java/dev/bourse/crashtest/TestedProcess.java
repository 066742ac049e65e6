package dev.bourse.crashtest;

import dev.bourse.platform.process.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The program under test with all that it starts. None of it outlives this object, or this JVM. */
final class TestedProcess implements AutoCloseable {
    /**
     * Java cannot signal a group of processes, so a shell does. It sends SIGTERM for each line of its input, and
     * SIGKILL at its end, which also comes when this JVM is killed. Its standard error has the program's exit code. The
     * group is made by {@code setsid} on Linux, and by job control where that is missing.
     */
    private static final String GUARD = """
            [ "$0" = session ] || set -m
            { trap : TERM; (exec "$@" </dev/null 2>&1); echo "$?" >&2; } &
            if [ "$0" = session ]; then group=$$; else group=$!; fi
            trap '' HUP INT TERM
            exec >/dev/null 2>&1
            while read -r _; do kill -s TERM -- "-$group"; done
            kill -s KILL -- "-$group"
            """;

    private static final String LAUNCH = """
            if command -v setsid >/dev/null; then exec setsid sh -c "$0" session "$@"; fi
            exec sh -c "$0" sh "$@"
            """;

    private final Process guard;
    private final Set<ProcessHandle> descendants = new HashSet<>();
    private final Thread outputReader;
    private final CompletableFuture<OptionalInt> exit = new CompletableFuture<>();

    /** Starts the program. The builder can start it again. */
    TestedProcess(ProcessBuilder program, OutputCollector output) throws IOException {
        List<String> command = program.command();
        try {
            guard = ChildProcess.withoutLog(program.command(inOwnSession(GUARD, command)));
        } finally {
            program.command(command);
        }
        Thread.Builder threads = Thread.ofPlatform().daemon().name("tested-process");
        outputReader = threads.start(() -> readOutput(output.new Source(/* isLog= */ false)));
        threads.start(() -> exit.complete(readExitCode()));
    }

    /** The command that runs a script beyond the reach of signals to this JVM's process group, if that is possible. */
    static List<String> inOwnSession(String script, List<String> arguments) {
        return Stream.concat(Stream.of("sh", "-c", LAUNCH, script), arguments.stream())
                .toList();
    }

    private void readOutput(OutputCollector.Source lines) {
        try (InputStream in = guard.getInputStream()) {
            lines.read(in);
        } catch (IOException ignored) {
            // The process is gone.
        }
        lines.finish();
    }

    private OptionalInt readExitCode() {
        try (BufferedReader errors = guard.errorReader(StandardCharsets.UTF_8)) {
            return errors.lines()
                    .filter(line -> line.matches("\\d{1,3}"))
                    .mapToInt(Integer::parseInt)
                    .findFirst();
        } catch (IOException | UncheckedIOException gone) {
            return OptionalInt.empty();
        }
    }

    /** Completes when the program has ended, with its exit code unless it was killed. */
    CompletableFuture<OptionalInt> exit() {
        return exit;
    }

    /** Returns whether its children have ended too within a time, so that all output has been read. */
    boolean awaitChildren(Duration limit) throws InterruptedException {
        return outputReader.join(limit);
    }

    /** Records the program's descendants while they can still be found, since some may leave the process group. */
    void noteChildren() {
        guard.children()
                .flatMap(ProcessHandle::children)
                .flatMap(ProcessHandle::descendants)
                .forEach(descendants::add);
    }

    /** Sends SIGTERM to the program and its children, because a script does not pass it on. */
    void terminate() throws IOException {
        guard.getOutputStream().write('\n');
        guard.getOutputStream().flush();
    }

    /** Kills all remaining processes. */
    void kill() throws IOException {
        noteChildren();
        guard.getOutputStream().close();
        guard.onExit().join();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() throws IOException {
        if (guard.isAlive()) {
            kill();
        }
    }
}
