package dev.bourse.bench.process;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A second JVM with the class path of this one. Its output is read line by line, and its errors go to the error stream
 * of this process. It ends when this object is closed. Used by one thread.
 */
public final class ChildJvm implements AutoCloseable {
    private final Process process;
    private final BufferedReader lines;
    private final BufferedWriter input;

    private ChildJvm(Process process) {
        this.process = process;
        this.lines = process.inputReader(StandardCharsets.UTF_8);
        this.input = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Starts the main method of a class with the flags of this build and a heap such as {@code 1g}. */
    public static ChildJvm start(String heap, Class<?> main, Object... arguments) {
        return start(List.of("-Xmx" + heap), main, arguments);
    }

    /** Starts the main method of a class with further flags. */
    public static ChildJvm start(List<String> flags, Class<?> main, Object... arguments) {
        List<String> command = JavaCommand.of(main, "-XX:+UseCompactObjectHeaders");
        command.addAll(1, flags);
        for (Object argument : arguments) {
            command.add(argument.toString());
        }
        return start(command);
    }

    /** Starts a JVM with a whole command line. */
    public static ChildJvm start(List<String> command) {
        try {
            return new ChildJvm(ChildProcess.withoutLog(
                    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT)));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot start a second JVM: " + command, failed);
        }
    }

    /** Waits for a line that begins with the word, and returns the rest of the line. Other lines are skipped. */
    public String await(String word) {
        try {
            String line = lines.readLine();
            while (line != null && !line.startsWith(word + " ")) {
                line = lines.readLine();
            }
            if (line == null) {
                throw new IllegalStateException("the second JVM ended before it printed '" + word + "', exit code "
                        + (process.waitFor(5, TimeUnit.SECONDS) ? process.exitValue() : "unknown"));
            }
            return line.substring(word.length() + 1);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read the output of the second JVM", failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a second JVM ran", interrupted);
        }
    }

    /** Discards all further output on a thread of its own, so that the process never blocks while it writes. */
    public void discardOutput() {
        Thread.ofVirtual().name("discards output").start(() -> {
            try {
                lines.transferTo(Writer.nullWriter());
            } catch (IOException ended) {
                // The process was closed.
                return;
            }
        });
    }

    /** Sends a line to the standard input of the process. */
    public void send(String line) {
        try {
            input.write(line);
            input.newLine();
            input.flush();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot send '" + line + "' to the second JVM", failed);
        }
    }

    /** Processor time of the process since its start, in nanoseconds. */
    public long cpuNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** The operating system's process. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    @Override
    public void close() {
        process.destroy();
        Processes.awaitOrKill(process, Duration.ofSeconds(10));
    }
}
