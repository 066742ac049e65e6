package dev.bourse.cli.cluster;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process that runs groups of Bourse, as its parent sees it. Its output tells how far it has started and where it
 * listens, and its management port tells its health and metrics. It ends when its parent ends, for whatever reason.
 * Safe for all threads.
 */
public final class GroupProcess {
    private static final Pattern MANAGEMENT = Pattern.compile(", management at (http://\\S+)");
    private static final Pattern UP = Pattern.compile("\\bup after \\d+ ms\\b");
    private static final Pattern PAGE = Pattern.compile("(?:serving the web UI|Bourse is) at (https?://[^/\\s]+)");
    private static final int LAST_LINES = 40;
    private static final long LAST_LINES_MILLIS = 1_000;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private final String name;
    private final Deque<String> lastLines = new ArrayDeque<>();
    private final CompletableFuture<String> joined = new CompletableFuture<>();
    private final CompletableFuture<String> page = new CompletableFuture<>();
    private final CompletableFuture<Void> up = new CompletableFuture<>();
    private final CompletableFuture<Integer> ended;
    private final Process process;

    /**
     * Starts the process without waiting for it.
     *
     * @param command to which this adds the setting {@code node.supervised}
     * @param log the file to which its output is appended
     * @param lines receives each line of the output, on a thread of the process
     * @throws IOException if the process cannot be started or its log cannot be opened
     */
    public GroupProcess(String name, ProcessBuilder command, Path log, Consumer<String> lines) throws IOException {
        this.name = name;
        command.command(Stream.concat(command.command().stream(), Stream.of("--node.supervised=true"))
                .toList());
        ChildProcess child = ChildProcess.start(command, log, lines.andThen(this::read));
        process = child.process();
        // The last lines arrive before the end, unless a child of the process keeps the pipe open.
        ended = process.onExit()
                .thenCompose(dead -> child.logged()
                        .completeOnTimeout(null, LAST_LINES_MILLIS, TimeUnit.MILLISECONDS)
                        .thenApply(logged -> dead.exitValue()));
    }

    private void read(String line) {
        synchronized (lastLines) {
            if (lastLines.size() == LAST_LINES) {
                lastLines.removeFirst();
            }
            lastLines.addLast(line);
        }
        MANAGEMENT.matcher(line).results().forEach(found -> joined.complete(found.group(1)));
        PAGE.matcher(line).results().forEach(found -> page.complete(found.group(1)));
        if (UP.matcher(line).find()) {
            up.complete(null);
        }
    }

    public String name() {
        return name;
    }

    /** The process of the operating system. */
    public Process process() {
        return process;
    }

    /** Completes with the address of the management port when the process has joined its cluster. */
    public CompletableFuture<String> joined() {
        return joined;
    }

    /** Completes when all groups of the process have started. */
    public CompletableFuture<Void> up() {
        return up;
    }

    /** Completes with the exit code, after the last line of the output. */
    public CompletableFuture<Integer> ended() {
        return ended;
    }

    /** The address of the management port, such as {@code http://127.0.0.1:9081}, while it is known to listen. */
    public Optional<String> management() {
        return isAlive() ? Optional.ofNullable(joined.getNow(null)) : Optional.empty();
    }

    /** The address of the page, without a slash at its end, while it is known to be served. */
    public Optional<String> page() {
        return isAlive() ? Optional.ofNullable(page.getNow(null)) : Optional.empty();
    }

    /** The last lines of the output, oldest first. */
    public List<String> lastLines() {
        synchronized (lastLines) {
            return List.copyOf(lastLines);
        }
    }

    /** Blocks until the process has joined its cluster. Throws as {@link #awaitUp} does. */
    public void awaitJoined() {
        await(joined);
    }

    /**
     * Blocks until all groups of the process have started.
     *
     * @throws IllegalStateException with its last lines, if it ends or needs more than five minutes. It is then killed
     */
    public void awaitUp() {
        await(up);
    }

    /** Blocks until the process serves the page, and returns its address. Throws as {@link #awaitUp} does. */
    public String awaitPage() {
        return await(page);
    }

    private <T> T await(CompletableFuture<T> step) {
        CompletableFuture.anyOf(step, ended)
                .completeOnTimeout(null, LONG_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (!step.isDone()) {
            String state = describeStart();
            kill();
            throw new IllegalStateException(name + " " + state);
        }
        return step.join();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Whether it passes its liveness check within five seconds. If not, Kubernetes would restart it. */
    public CompletableFuture<Boolean> isLive() {
        return get("/health/live", PROBE_TIMEOUT).thenApply(GroupProcess::isOk);
    }

    /** Whether it passes its readiness check within five seconds. Blocks. */
    public boolean isReady() {
        return isOk(get("/health/ready", PROBE_TIMEOUT).join());
    }

    /** The answer of its readiness check, or the end of its output if it has no management port. Blocks. */
    public String readiness() {
        return management().isEmpty()
                ? describeStart()
                : get("/health/ready", PROBE_TIMEOUT)
                        .join()
                        .map(HttpResponse::body)
                        .orElse("no response");
    }

    private String describeStart() {
        return (isAlive() ? "has not started" : "exited with code " + process.exitValue()) + ", its log ends with:\n"
                + String.join("\n", lastLines());
    }

    /**
     * The sum of the metrics whose name and labels begin with a text. Blocks.
     *
     * @throws IllegalStateException if the process does not answer
     */
    public double metric(String beginning) {
        return metric(beginning, LONG_TIMEOUT)
                .orElseThrow(() -> new IllegalStateException(name + " is not responding"));
    }

    /** The sum of the metrics of a process that may be dead or frozen. Empty if it does not answer in time. */
    public Optional<Double> metric(String beginning, Duration timeout) {
        return get("/metrics", timeout)
                .join()
                .map(answer -> answer.body()
                        .lines()
                        .filter(line -> line.startsWith(beginning))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                        .sum());
    }

    private CompletableFuture<Optional<HttpResponse<String>>> get(String path, Duration timeout) {
        return CompletableFuture.completedFuture(management())
                .thenCompose(address -> HTTP.sendAsync(
                        HttpRequest.newBuilder(URI.create(address.orElseThrow() + path))
                                .timeout(timeout)
                                .build(),
                        HttpResponse.BodyHandlers.ofString()))
                // The request's own timeout only covers the time until the headers arrive.
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((answer, failure) -> Optional.ofNullable(answer));
    }

    private static boolean isOk(Optional<HttpResponse<String>> answer) {
        return answer.filter(response -> response.statusCode() == 200).isPresent();
    }

    /** The processor time since its start, in nanoseconds. */
    public long cpuNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** Tells the process that the whole cluster stops, so that it ends without handing over its partitions. */
    public void requestEnd() {
        try {
            process.getOutputStream().write("end\n".getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException closed) {
            // The process has closed its input or is ending. A signal has the same effect.
            process.destroy();
        }
    }

    /** Sends SIGTERM, so that the process hands over its partitions and ends. */
    public void terminate() {
        // Process.destroy would also close the pipe, which tells the process that the whole cluster stops.
        process.toHandle().destroy();
    }

    /** Sends SIGKILL to the process and to those that it has started. */
    public void kill() {
        Processes.killTree(process);
    }

    /** Sends a signal by its name, such as {@code STOP} or {@code CONT}. */
    public void signal(String signal) {
        Processes.signal(process.pid(), signal);
    }

    /** Blocks until the process has ended, and returns whether it did so in time. */
    public boolean awaitEnd(long seconds) {
        return ended.thenApply(code -> true)
                .completeOnTimeout(false, seconds, TimeUnit.SECONDS)
                .join();
    }
}
