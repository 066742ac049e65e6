package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server as a child process. It ends with this JVM, even after SIGKILL. Its command line contains no secret, because
 * other users can see it.
 */
final class ServerProcess implements AutoCloseable {
    private static final long END_SECONDS = 10;
    private static final long LATE_SECONDS = 3;
    private static final long POLL_MILLIS = 10;
    /** The parent-death signal is sent when the thread that started the process ends, so this thread never ends. */
    private static final ExecutorService STARTER = Executors.newSingleThreadExecutor(
            task -> Thread.ofPlatform().daemon().name("start-servers").unstarted(task));

    /** Ctrl-C signals all processes of the terminal. In its own session, the server stays until its clients end. */
    private static final List<String> ON_LINUX = List.of("setsid", "setpriv", "--pdeathsig", "INT");
    /**
     * For systems without those tools: the shell becomes the server, and leaves behind a loop that watches this JVM.
     */
    static final List<String> ELSEWHERE = List.of("/bin/sh", "-c", """
        ( (while kill -0 $$; do kill -0 $PPID || { kill -INT $$; exit; }; sleep 1; done) & ) >/dev/null 2>&1
        exec "$@"
        """, "sh");

    static final boolean HAS_LINUX_TOOLS =
            Program.run(Stream.concat(ON_LINUX.stream(), Stream.of("true")).toArray(String[]::new))
                            .code()
                    == 0;

    private static final int LAST_LINES = 5;

    /** Lines that look like faults, but never explain why a server has ended. */
    private static final Pattern NOISE = Pattern.compile("^\\s*$|overcommit|the database system is ");

    private final Process process;
    private final CompletableFuture<Void> logged;
    private final Queue<String> lastLines = new ConcurrentLinkedQueue<>();
    private volatile boolean endedOnPurpose;

    private ServerProcess(ProcessBuilder builder, Path log) throws IOException {
        ChildProcess child = ChildProcess.start(builder, log, this::remember);
        process = child.process();
        logged = child.logged();
    }

    private void remember(String line) {
        if (!NOISE.matcher(line).find() && lastLines.add(line) && lastLines.size() > LAST_LINES) {
            lastLines.remove();
        }
    }

    /**
     * Starts a server.
     *
     * @param builder a {@link ServerUser#command}
     * @param input the standard input of the process
     * @param log receives the output
     */
    static ServerProcess start(String name, ProcessBuilder builder, String input, Path log) {
        try {
            return STARTER.submit(() -> {
                        ServerProcess started = new ServerProcess(builder, log);
                        try (var in = started.process.outputWriter()) {
                            in.write(input);
                        }
                        return started;
                    })
                    .get();
        } catch (ExecutionException failed) {
            throw new StartFailure("cannot start " + name + ": " + failed.getCause(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StartFailure("interrupted while starting " + name, interrupted);
        }
    }

    /** The prefix for a command that is to get SIGINT when this JVM ends. On Linux, setpriv is the last program. */
    static List<String> tiedToThisProcess() {
        return HAS_LINUX_TOOLS ? ON_LINUX : ELSEWHERE;
    }

    /** Whether a server of another process is still alive after some seconds. A server ends soon after its process. */
    static boolean staysAlive(long pid) {
        return staysAlive(pid, Duration.ofSeconds(LATE_SECONDS));
    }

    /** Whether the process is still alive after some time. Blocks. */
    static boolean staysAlive(long pid, Duration time) {
        try {
            return ProcessHandle.of(pid)
                    .filter(ProcessHandle::isAlive)
                    .map(ProcessHandle::onExit)
                    .map(end -> end.thenApply(ended -> false)
                            .completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS))
                    .map(CompletableFuture::join)
                    .orElse(false);
        } catch (UnsupportedOperationException unknown) {
            return false;
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Blocks until the condition holds, and returns false if the process ends instead. */
    boolean reaches(BooleanSupplier condition) {
        try {
            while (process.isAlive() && !condition.getAsBoolean()) {
                process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
            return process.isAlive();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StartFailure("interrupted while starting a server", interrupted);
        }
    }

    /** The last lines of a server that has ended, each indented on a line of its own. Blocks. */
    String lastWords() {
        // Its children may keep the output open.
        logged.copy().completeOnTimeout(null, LATE_SECONDS, TimeUnit.SECONDS).join();
        return lastLines.stream().map(line -> "\n    " + line).collect(Collectors.joining());
    }

    CompletableFuture<?> onExit() {
        return process.onExit();
    }

    /** Whether {@link #kill} or {@link #close} was called. */
    boolean isEndedOnPurpose() {
        return endedOnPurpose;
    }

    long pid() {
        return process.pid();
    }

    /** Ends the process at once, as a crash does. */
    void kill() {
        endedOnPurpose = true;
        process.destroyForcibly();
        await();
    }

    /** Shuts the process down cleanly, and kills it after 10 s. */
    @Override
    public void close() {
        endedOnPurpose = true;
        if (!process.isAlive()) {
            // Its process id may have been reused by now.
            return;
        }
        try {
            // SIGINT: both servers then write their data and end without waiting for their clients.
            Processes.signal(process.pid(), "INT");
            process.onExit().get(END_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException stuck) {
            kill();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
        }
    }

    private void await() {
        process.onExit().join();
    }
}
