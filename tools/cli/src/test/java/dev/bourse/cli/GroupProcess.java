package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.TestNode.TestCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A group in its own process, started from its fat jar like {@code ./bourse start GROUP}. */
final class GroupProcess implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 120;
    private static final int LINES_OF_AN_ERROR = 12;
    private static final Pattern UP = Pattern.compile("up after \\d+ ms\\b.*\\bmanagement at (http://\\S+)");
    private static final Pattern PAGE = Pattern.compile("Bourse is at (http://\\S+)/");

    private final String group;
    private final Process process;
    private final List<String> out = Collections.synchronizedList(new ArrayList<>());
    private final List<String> err = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<String> management = new CompletableFuture<>();
    private final CompletableFuture<String> page = new CompletableFuture<>();
    private final List<Thread> readers;

    private GroupProcess(String group, Process process) {
        this.group = group;
        this.process = process;
        this.readers = List.of(
                Thread.ofPlatform().daemon().start(() -> read(process.inputReader(StandardCharsets.UTF_8), out)),
                Thread.ofPlatform().daemon().start(() -> read(process.errorReader(StandardCharsets.UTF_8), err)));
    }

    /** Starts the group as a member of the cluster, and returns when it is ready. */
    static GroupProcess start(String group, TestCluster cluster, List<String> settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--cluster.name=" + cluster.name(),
                "--cluster.port=" + cluster.port(),
                "--cluster.members=127.0.0.1:" + cluster.port() + ",127.0.0.1:" + (cluster.port() + 1),
                "--management.port=0"));
        arguments.addAll(settings);
        GroupProcess started = new GroupProcess(group, Command.start(Map.of(), Command.jar(group, arguments)));
        started.await(started.management);
        return started;
    }

    /** Returns the address of its management port. */
    String management() {
        return await(management);
    }

    /** Returns the address of its web page. */
    String page() {
        return await(page);
    }

    /** Requests the end of the process, like Kubernetes. Does not wait. */
    void terminate() {
        // Process.destroy would close the streams, which are still needed.
        process.toHandle().destroy();
    }

    /** Checks that the process has ended properly and has logged no errors. */
    void assertEndedCleanly() throws InterruptedException {
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as(group).isTrue();
        for (Thread reader : readers) {
            reader.join();
        }
        assertThat(err).as("standard error of %s", group).isEmpty();
        assertThat(out.getLast()).as(group).endsWith("- ended");
        assertThat(errors()).as(group).isEmpty();
    }

    /** Returns each error with the lines after it, which show its cause. */
    private List<String> errors() {
        List<String> lines = List.copyOf(out);
        return IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).contains(" ERROR "))
                .mapToObj(line ->
                        String.join("\n", lines.subList(line, Math.min(line + LINES_OF_AN_ERROR, lines.size()))))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private <T> T await(CompletableFuture<T> future) {
        return future.copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    private void read(BufferedReader stream, List<String> lines) {
        try (stream) {
            for (String line = stream.readLine(); line != null; line = stream.readLine()) {
                lines.add(line);
                completeIfFound(UP, line, management);
                completeIfFound(PAGE, line, page);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } finally {
            String end = group + " has ended: " + String.join("\n", lines);
            management.completeExceptionally(new IllegalStateException(end));
        }
    }

    private static void completeIfFound(Pattern pattern, String line, CompletableFuture<String> listener) {
        Matcher found = pattern.matcher(line);
        if (found.find()) {
            listener.complete(found.group(1));
        }
    }
}
