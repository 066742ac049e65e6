package dev.bourse.classification.python;

import dev.bourse.platform.process.ChildProcess;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process that runs {@code host.py} and answers each line with a line. It ends when its standard input closes, so it
 * does not outlive this process. Calls block and come from one thread at a time. Any thread may close it.
 */
final class PythonProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PythonProcess.class);
    private static final String HOST = "host.py";
    /** The variables that a program gets. Others may hold the secrets of this process. */
    private static final Pattern INHERITED =
            Pattern.compile("PATH|HOME|TMPDIR|LANG|LC_.*|LD_LIBRARY_PATH|VIRTUAL_ENV|CONDA_PREFIX|PYENV_.*|PYTHON.*");

    /** The time allowed for a Python process to print its stack trace, and for this process to read it. */
    private static final Duration EXIT_GRACE = Duration.ofSeconds(2);

    private static final int MAX_STACK_LINES = 200;
    private static final Pattern FRAME = Pattern.compile(" +File \"(.*)\", line (\\d+) in (.*)");
    private static final Pattern OF_HOST = Pattern.compile(".*/bourse-engine\\d+/host\\.py|<frozen importlib.*");

    private final Process process;
    private final SocketChannel socket;
    private final BufferedReader answers;

    @FunctionalInterface
    private interface Blocking<T> {
        T run() throws IOException;
    }

    /** The end of a process, with the location that it has reported. The text may be empty. */
    private static final class Ended extends IOException {
        private static final long serialVersionUID = 1L;

        Ended(String traceback) {
            super(traceback);
        }
    }

    /** The process was killed because it did not respond in time. */
    static final class TimedOut extends IOException {
        private static final long serialVersionUID = 1L;

        TimedOut(String message, IOException cause) {
            super(message, cause);
        }
    }

    private PythonProcess(Process process, SocketChannel socket) {
        this.process = process;
        this.socket = socket;
        this.answers = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
    }

    /** Starts a process and waits for its connection. The socket is in a folder that only this user can enter. */
    static PythonProcess start(String interpreter, Duration limit) throws IOException {
        Path folder = Files.createTempDirectory("bourse-engine");
        Path host = folder.resolve(HOST);
        Path address = folder.resolve("socket");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                InputStream source = Objects.requireNonNull(PythonProcess.class.getResourceAsStream(HOST))) {
            Files.copy(source, host);
            server.bind(UnixDomainSocketAddress.of(address));
            ProcessBuilder command = new ProcessBuilder(interpreter, host.toString(), address.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            command.environment().keySet().removeIf(INHERITED.asMatchPredicate().negate());
            // Otherwise, the order of sets differs from process to process.
            command.environment().put("PYTHONHASHSEED", "0");
            Process process = ChildProcess.withoutLog(command);
            closeAtExit(process, server, Duration.ZERO);
            SocketChannel socket = within(limit, process, server::accept);
            closeAtExit(process, socket, EXIT_GRACE);
            return new PythonProcess(process, socket);
        } finally {
            Files.deleteIfExists(address);
            Files.deleteIfExists(host);
            Files.delete(folder);
        }
    }

    /** @throws IOException if the process has ended, or was killed because it did not answer in time */
    JsonObject call(String request, Duration limit) throws IOException {
        return new JsonObject(within(limit, process, () -> {
            Channels.newOutputStream(socket).write((request + '\n').getBytes(StandardCharsets.UTF_8));
            String answer = answers.readLine();
            // A process that is killed while it writes leaves a part of a line.
            if (answer == null || !answer.startsWith("{") || !answer.endsWith("}")) {
                throw new Ended(traceback(answer));
            }
            return answer;
        }));
    }

    /** Reads the stack that Python writes at a signal, and returns the program's part in the order of a traceback. */
    private String traceback(@Nullable String first) {
        Deque<String> frames = new ArrayDeque<>();
        String line = first;
        try {
            for (int count = 0; line != null && count < MAX_STACK_LINES; count++) {
                Matcher frame = FRAME.matcher(line);
                if (frame.matches() && !OF_HOST.matcher(frame.group(1)).matches()) {
                    frames.addFirst(frame.replaceFirst("  File \"$1\", line $2, in $3"));
                }
                line = answers.readLine();
            }
        } catch (IOException closed) {
            LOG.debug("the stack of process {} may be incomplete", process.pid(), closed);
        }
        String cause = first != null && first.startsWith("Fatal Python error") ? "\n" + first : "";
        return frames.isEmpty() ? cause : "\nTraceback (most recent call last):\n" + String.join("\n", frames) + cause;
    }

    private static <T> T within(Duration limit, Process process, Blocking<T> step) throws IOException {
        CompletableFuture<Boolean> late =
                new CompletableFuture<Boolean>().completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
        var _ = late.thenAccept(isLate -> {
            if (isLate) {
                // Process.destroy would also close the standard input, and Python would exit before printing its stack.
                process.toHandle().destroy();
                after(EXIT_GRACE).execute(process::destroyForcibly);
            }
        });
        try {
            return step.run();
        } catch (IOException broken) {
            process.destroyForcibly();
            String traceback = broken instanceof Ended ? broken.getMessage() : "";
            if (late.isDone()) {
                throw new TimedOut(
                        "the Python process did not respond within " + limit.toMillis() + " ms" + traceback, broken);
            }
            throw new IOException("the Python process exited" + traceback, broken);
        } finally {
            late.complete(false);
        }
    }

    /** Wakes the thread that waits for the process. */
    private static void closeAtExit(Process process, Closeable channel, Duration delay) {
        Runnable close = () -> {
            try {
                channel.close();
            } catch (IOException failed) {
                LOG.debug("cannot close the socket of process {}", process.pid(), failed);
            }
        };
        var _ = process.onExit().thenRunAsync(close, after(delay));
    }

    private static Executor after(Duration delay) {
        return CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Kills the process without waiting for its end. */
    @Override
    public void close() {
        process.destroyForcibly();
    }
}
