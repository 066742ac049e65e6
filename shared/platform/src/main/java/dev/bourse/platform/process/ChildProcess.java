package dev.bourse.platform.process;

import dev.bourse.platform.telemetry.RotatingLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A child process with a log of its output. Its standard input is a pipe from this process. A process of Bourse with
 * {@code node.supervised} ends when that pipe closes, so it never outlives its parent.
 *
 * @param process the process
 * @param logged completes when the last line is in the log
 */
public record ChildProcess(Process process, CompletableFuture<Void> logged) {
    private static final long LOG_BYTES = 16L << 20;
    private static final int LOGS_KEPT = 5;
    private static final int LINES_WAITING = 10_000;

    /**
     * Starts a process.
     *
     * @param log the file of its log, to which new lines are appended
     * @param lines receives each line of output, on a separate thread
     * @throws IOException if the process cannot be started or its log cannot be opened
     */
    public static ChildProcess start(ProcessBuilder command, Path log, Consumer<String> lines) throws IOException {
        RotatingLog file = new RotatingLog("file-" + log.getFileName(), log, LOG_BYTES, LOGS_KEPT, LINES_WAITING);
        Process process;
        try {
            process = withoutLog(command.redirectErrorStream(true));
        } catch (IOException | RuntimeException unstartable) {
            file.close();
            throw unstartable;
        }
        file.offer(out -> out.append("--- process ").append(process.pid()).append(" was started"));
        CompletableFuture<Void> logged = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("log-" + log.getFileName()).start(() -> {
            try (file) {
                read(process, file, lines);
            } finally {
                logged.complete(null);
            }
        });
        return new ChildProcess(process, logged);
    }

    /**
     * Starts a process without a log. The caller reads or redirects its output.
     *
     * @throws IOException if the process cannot be started
     */
    public static Process withoutLog(ProcessBuilder command) throws IOException {
        if (!command.redirectInput().equals(ProcessBuilder.Redirect.PIPE)) {
            throw new IllegalArgumentException(
                    "the input of " + command.command().getFirst()
                            + " must be a pipe, so that the child notices when its parent exits, but is "
                            + command.redirectInput());
        }
        assert !Boolean.getBoolean("bourse.unit-test") : "a test that starts a process is named *IT, not *Test";
        return command.start();
    }

    /**
     * Starts a process with the input and the outputs of this one. The caller must see to it that it ends.
     *
     * @throws IOException if the process cannot be started
     */
    public static Process inForeground(ProcessBuilder command) throws IOException {
        return command.inheritIO().start();
    }

    private static void read(Process process, RotatingLog log, Consumer<String> lines) {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                String text = line;
                // A process must not wait for the disk of its log. If too many lines wait, further ones are dropped.
                log.offer(out -> out.append(text));
                lines.accept(text);
            }
        } catch (IOException cut) {
            log.offer(out -> out.append("--- cannot read the output: ").append(cut.getMessage()));
        }
    }
}
