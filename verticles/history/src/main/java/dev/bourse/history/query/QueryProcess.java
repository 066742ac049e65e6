package dev.bourse.history.query;

import dev.bourse.history.confine.LauncherApplication;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import io.vertx.core.json.JsonArray;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the queries of users in a child process, one at a time. The operating system lets that process read the tables
 * and nothing else, whatever a query makes DuckDB do. DuckDB does not apply its limits within a function such as
 * {@code repeat}, so the process is also watched, and killed if it exceeds them. The next query starts a new one. Safe
 * for all threads.
 */
public final class QueryProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueryProcess.class);

    /** Memory of the JVM and of DuckDB itself. */
    private static final long OWN_MEGABYTES = 192;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final long CHECK_MILLIS = 10;
    private static final int OUT_OF_HEAP = 3;
    private static final int MAX_REMARK_LENGTH = 500;
    private static final Pattern RESIDENT = Pattern.compile("RssAnon:\\s*(\\d+) kB");

    /** The environment variables that the child inherits. Others can contain passwords. */
    private static final Set<String> INHERITED = Set.of("LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH", "SystemRoot");

    private final HistoryFolder history;

    /** The folder that holds DuckDB's unpacked library until it is loaded. */
    private final Path scratch;

    private final UnaryOperator<List<String>> commands;
    private final AtomicReference<@Nullable Child> running = new AtomicReference<>();

    /**
     * The user who runs a query.
     *
     * @param trusted whether the query may run on a system that cannot confine the process
     */
    public record User(String name, boolean trusted, FormulaFilter formulas) {}

    /** @param number distinguishes the processes of one history */
    public QueryProcess(HistoryFolder history, int number) {
        this(history, number, UnaryOperator.identity());
    }

    /** @param commands lets a test start another program */
    QueryProcess(HistoryFolder history, int number, UnaryOperator<List<String>> commands) {
        this.history = history;
        this.commands = commands;
        scratch = history.path().resolve("queries").resolve(String.valueOf(number));
    }

    /**
     * Returns the rows as {@link JsonRows} writes them. Blocks.
     *
     * @throws QueryException if the text is not exactly one query, is wrong, exceeds the limits, or cannot be confined
     */
    public synchronized String query(User user, String sql, QueryLimits limits)
            throws IOException, InterruptedException {
        Child child = running.get();
        if (child == null || !child.process.isAlive()) {
            child = start(limits);
        }
        if (!user.trusted() && !child.unconfined.isEmpty()) {
            throw new QueryException(
                    QueryException.Reason.UNCONFINED,
                    "Only operators can run queries, because the server's"
                            + " operating system cannot prevent a query from writing files");
        }
        // A query can make DuckDB print what looks like an answer, but it cannot guess the id.
        String id = UUID.randomUUID().toString();
        // DuckDB usually cancels the query first, which avoids a restart of the process.
        String[] answer = ask(
                child,
                id,
                QueryApplication.request(id, user, sql, limits) + "\n",
                limits,
                limits.time().plusSeconds(1));
        return switch (answer[0]) {
            case QueryApplication.OK -> answer[1];
            case "FAILED" -> throw new IOException(text(answer));
            default -> throw new QueryException(QueryException.Reason.valueOf(answer[0]), text(answer));
        };
    }

    /** Whether the next query needs no start. */
    public boolean isRunning() {
        return running.get() != null;
    }

    /** Ends the process, which frees its memory and fails a running query. Does not block. */
    @Override
    public void close() {
        Child child = running.getAndSet(null);
        if (child != null) {
            child.process.toHandle().destroyForcibly();
        }
    }

    private Child start(QueryLimits limits) throws IOException, InterruptedException {
        deleteFiles();
        for (Path table : history.tableFolders()) {
            PrivateFiles.folder(table);
        }
        List<String> program = JavaCommand.of(
                QueryApplication.class,
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData",
                "-XX:+DisableAttachMechanism",
                "-Duser.timezone=UTC",
                "-Djava.io.tmpdir=" + scratch.toAbsolutePath());
        program.addAll(List.of(history.path().toString(), scratch.toString()));
        ProcessBuilder builder = new ProcessBuilder(
                commands.apply(LauncherApplication.command(scratch, history.tableFolders(), program)));
        builder.environment().keySet().retainAll(INHERITED);
        Child child = new Child(ChildProcess.withoutLog(builder.redirectErrorStream(true)));
        running.set(child);
        Thread.ofPlatform().daemon().name("history-answers").start(child::read);
        try {
            child.unconfined = text(ask(child, QueryApplication.STARTED, "", limits, START_TIMEOUT));
        } finally {
            deleteFiles();
        }
        if (!child.unconfined.isEmpty()) {
            LOG.warn(
                    "only operators may query the history, because the system cannot confine queries: {}."
                            + " {}Confinement requires Linux 5.13 or newer with Landlock and seccomp",
                    child.unconfined,
                    child.remarks);
        }
        return child;
    }

    /** Frees the disk. A library that is loaded stays usable, except on Windows, which keeps its file. */
    private void deleteFiles() throws IOException {
        try (Stream<Path> files = Files.list(PrivateFiles.folder(scratch))) {
            files.forEach(file -> file.toFile().delete());
        }
    }

    /** Returns the outcome and the answer. A process that has failed is ended. */
    private String[] ask(Child child, String id, String request, QueryLimits limits, Duration time)
            throws IOException, InterruptedException {
        try {
            if (!request.isEmpty()) {
                child.awaited = id + " ";
                child.process
                        .outputWriter(StandardCharsets.UTF_8)
                        .append(request)
                        .flush();
            }
            return await(child, limits, time).split(" ", 2);
        } catch (IOException | InterruptedException | QueryException failure) {
            close();
            throw failure;
        }
    }

    private static String text(String[] answer) {
        return new JsonArray(answer[1]).getString(0);
    }

    private static String await(Child child, QueryLimits limits, Duration time)
            throws IOException, InterruptedException {
        Process process = child.process;
        long began = System.nanoTime();
        while (System.nanoTime() - began < time.toNanos()) {
            String answer = child.answers.poll(CHECK_MILLIS, TimeUnit.MILLISECONDS);
            if (answer != null) {
                return answer;
            }
            boolean ended = !process.isAlive();
            if (child.flooded || (ended && process.exitValue() == OUT_OF_HEAP)) {
                throw QueryException.resultTooLarge();
            }
            if (ended) {
                throw new IOException(
                        "the query process exited with code " + process.exitValue() + ". " + child.remarks);
            }
            if (megabytes(process) > limits.megabytes() + OWN_MEGABYTES) {
                throw QueryException.tooLarge(limits);
            }
        }
        throw QueryException.tooSlow(limits);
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

    /** A process and its output. The output is not trusted, so only a bounded amount is kept. */
    private static final class Child {
        private final Process process;
        private final BlockingQueue<String> answers = new ArrayBlockingQueue<>(1);
        private volatile String awaited = QueryApplication.STARTED + " ";
        /** The first lines that were no answer, such as errors of the JVM. */
        private volatile String remarks = "";

        private volatile boolean flooded;
        private String unconfined = "it has not started";

        Child(Process process) {
            this.process = process;
        }

        void read() {
            byte[] bytes = new byte[1 << 16];
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            try (InputStream in = process.getInputStream()) {
                for (int length = in.read(bytes); length >= 0 && !flooded; length = in.read(bytes)) {
                    int start = 0;
                    for (int end = 0; end < length; end++) {
                        if (bytes[end] == '\n') {
                            line.write(bytes, start, end - start);
                            take(line.toString(StandardCharsets.UTF_8));
                            line = new ByteArrayOutputStream();
                            start = end + 1;
                        }
                    }
                    line.write(bytes, start, length - start);
                    flooded = line.size() > QueryException.MAX_RESULT_BYTES;
                }
            } catch (IOException ended) {
                take(ended.toString());
            }
        }

        private void take(String line) {
            String id = awaited;
            String before = remarks;
            if (line.startsWith(id)) {
                answers.offer(line.substring(id.length()));
            } else if (!line.isBlank() && before.length() < MAX_REMARK_LENGTH) {
                remarks = before + line.substring(0, Math.min(line.length(), MAX_REMARK_LENGTH)) + ". ";
            }
        }
    }
}
