package dev.bourse.history.query;

import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the queries of users in a child process, one at a time. DuckDB does not apply its limits within a function such
 * as {@code repeat}, so the process is watched and killed if it exceeds them. The next query starts a new one. Methods
 * block. Safe for all threads.
 */
public final class QueryProcess implements AutoCloseable {
    private static final long MAX_RESULT_MEGABYTES = 8;

    /** Memory of the JVM and of DuckDB itself. */
    private static final long OWN_MEGABYTES = 192;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final long CHECK_MILLIS = 10;
    private static final int OUT_OF_HEAP = 3;
    private static final Pattern RESIDENT = Pattern.compile("RssAnon:\\s*(\\d+) kB");

    private final HistoryFolder history;

    /** Has the answer, and the library that DuckDB unpacks. */
    private final Path scratch;

    private final Path answer;
    private @Nullable Running running;

    private record Running(Process process, BlockingQueue<String> outcomes) {}

    public QueryProcess(HistoryFolder history) {
        this.history = history;
        scratch = history.path().resolve("queries");
        answer = scratch.resolve("answer");
    }

    /**
     * Returns the rows as {@link JsonRows} writes them.
     *
     * @throws QueryException if the text is not exactly one query, is wrong, or exceeds the limits
     */
    public synchronized String query(String sql, QueryLimits limits) throws IOException, InterruptedException {
        String outcome;
        try {
            Running worker = running != null && running.process().isAlive() ? running : start(limits);
            worker.process()
                    .outputWriter(StandardCharsets.UTF_8)
                    .append(QueryApplication.request(sql, limits))
                    .append('\n')
                    .flush();
            // DuckDB usually cancels the query first, which saves a start.
            outcome = await(worker, limits, limits.time().plusSeconds(1));
        } catch (IOException | InterruptedException | QueryException failure) {
            close();
            throw failure;
        }
        String text = Files.readString(answer);
        if (!outcome.equals(QueryApplication.OK)) {
            throw new QueryException(QueryException.Reason.valueOf(outcome), text);
        }
        return text;
    }

    /** Ends the process, which frees its memory. */
    @Override
    public synchronized void close() throws IOException {
        if (running != null) {
            running.process().destroyForcibly();
            running = null;
            deleteFiles();
        }
    }

    private void deleteFiles() throws IOException {
        try (Stream<Path> files = Files.list(PrivateFiles.folder(scratch))) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private Running start(QueryLimits limits) throws IOException, InterruptedException {
        deleteFiles();
        List<String> command = JavaCommand.of(
                QueryApplication.class,
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + scratch.toAbsolutePath());
        command.addAll(List.of(history.path().toString(), answer.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        // The settings have passwords.
        builder.environment().keySet().removeIf(name -> name.startsWith("BOURSE_"));
        BlockingQueue<String> outcomes = new ArrayBlockingQueue<>(1);
        ChildProcess child = ChildProcess.start(builder, log(), line -> {
            if (line.startsWith(QueryApplication.OUTCOME)) {
                outcomes.add(line.substring(QueryApplication.OUTCOME.length()));
            }
        });
        Running started = new Running(child.process(), outcomes);
        running = started;
        await(started, limits, START_TIMEOUT);
        return started;
    }

    private String await(Running worker, QueryLimits limits, Duration time) throws IOException, InterruptedException {
        Process process = worker.process();
        long began = System.nanoTime();
        while (System.nanoTime() - began < time.toNanos()) {
            String outcome = worker.outcomes().poll(CHECK_MILLIS, TimeUnit.MILLISECONDS);
            boolean ended = !process.isAlive();
            if (answer.toFile().length() > MAX_RESULT_MEGABYTES << 20
                    || (ended && process.exitValue() == OUT_OF_HEAP)) {
                throw new QueryException(
                        QueryException.Reason.TOO_EXPENSIVE,
                        "the result has more than " + MAX_RESULT_MEGABYTES + " MB, select fewer rows or columns");
            }
            if (outcome != null) {
                return outcome;
            }
            if (ended) {
                throw new IOException(
                        "the process for queries ended with code " + process.exitValue() + ", see " + log());
            }
            if (megabytes(process) > limits.megabytes() + OWN_MEGABYTES) {
                throw QueryException.tooLarge(limits);
            }
        }
        throw QueryException.tooSlow(limits);
    }

    private Path log() {
        return history.path().resolve("queries.log");
    }

    /** The memory of a process. 0 if it has just ended, or if the system is not Linux. */
    private static long megabytes(Process process) {
        try {
            Matcher resident = RESIDENT.matcher(Files.readString(Path.of("/proc/" + process.pid() + "/status")));
            return resident.find() ? Long.parseLong(resident.group(1)) >> 10 : 0;
        } catch (IOException unknown) {
            return 0;
        }
    }
}
