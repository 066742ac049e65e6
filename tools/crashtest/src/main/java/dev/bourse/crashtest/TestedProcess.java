package dev.bourse.crashtest;

import dev.bourse.crashtest.verdict.ProgramOutput;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The program under test with all that it starts. None of it outlives this object, or this JVM. */
final class TestedProcess implements AutoCloseable {
    private static final int MAX_LINE = 500;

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
    private final ProgramOutput output = new ProgramOutput();
    private final Set<ProcessHandle> descendants = new HashSet<>();
    private final Thread outputReader;
    private final Thread codeReader;
    private volatile OptionalInt exitCode = OptionalInt.empty();

    TestedProcess(ProcessBuilder builder, Clock clock) throws IOException {
        builder.command(Stream.concat(Stream.of("sh", "-c", LAUNCH, GUARD), builder.command().stream())
                .toList());
        String secret = builder.environment().get("BOURSE_SECRET");
        guard = ChildProcess.withoutLog(builder);
        outputReader = read(guard.inputReader(StandardCharsets.UTF_8), line -> {
            synchronized (output) {
                output.add(clock.micros(), secret == null ? line : line.replace(secret, "***"));
            }
        });
        codeReader = read(guard.errorReader(StandardCharsets.UTF_8), line -> {
            if (line.matches("\\d{1,3}")) {
                exitCode = OptionalInt.of(Integer.parseInt(line));
            }
        });
    }

    private static Thread read(Reader reader, Consumer<String> lines) {
        return Thread.ofPlatform().daemon().name("tested-process").start(() -> {
            try (reader) {
                split(reader, lines);
            } catch (IOException ignored) {
                // The process is gone.
            }
        });
    }

    /** Unlike {@code readLine}, this has a bound for a line. */
    private static void split(Reader reader, Consumer<String> lines) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = reader.read(); next >= 0; next = reader.read()) {
            if (next == '\n') {
                lines.accept(line.toString());
                line.setLength(0);
            } else if (line.length() < MAX_LINE) {
                line.append((char) next);
            }
        }
        if (!line.isEmpty()) {
            lines.accept(line.toString());
        }
    }

    /** Returns whether the program has ended within a time. */
    boolean awaitExit(Duration limit) throws InterruptedException {
        return codeReader.join(limit);
    }

    /** Returns whether its children have ended too within a time, so that all output has been read. */
    boolean awaitChildren(Duration limit) throws InterruptedException {
        return outputReader.join(limit);
    }

    /** Empty while it runs, and after it was killed. */
    OptionalInt exitCode() {
        return exitCode;
    }

    ProgramOutput output() {
        synchronized (output) {
            return output.copy();
        }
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
