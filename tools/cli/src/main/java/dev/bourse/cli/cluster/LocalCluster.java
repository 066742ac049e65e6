package dev.bourse.cli.cluster;

import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The processes of a cluster on this machine, by their names, such as {@code state-2}. Each has a log with its name.
 * Safe for all threads.
 */
public final class LocalCluster implements AutoCloseable {
    private final Map<String, GroupProcess> processes = new LinkedHashMap<>();
    private final Path logs;
    private final BiConsumer<String, Map<String, String>> environment;

    /** @param logs the folder of the logs */
    public LocalCluster(Path logs) {
        this(logs, (name, variables) -> {});
    }

    /**
     * @param environment changes the variables of the process with a name. They are the place for its secrets, since
     *     other users can see arguments
     */
    public LocalCluster(Path logs, BiConsumer<String, Map<String, String>> environment) {
        this.logs = logs;
        this.environment = environment;
    }

    /**
     * The settings of a new cluster that no other process joins, in a map that can be changed. Its members look for
     * each other on the first two ports of each host. With only one port, a process that restarts on that port would
     * form a separate cluster.
     */
    public static Map<String, String> isolated(Collection<String> hosts) {
        int port = FreePorts.firstOf(1) + 1;
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("cluster.name", "local-" + UUID.randomUUID());

        settings.put("cluster.port", String.valueOf(port));
        settings.put(
                "cluster.members",
                hosts.stream()
                        .distinct()
                        .map(host -> host + ":" + port + "," + host + ":" + (port + 1))
                        .collect(Collectors.joining(",")));
        return settings;
    }

    /** Starts a process without waiting for it, or starts it again. {@link GroupName#command} makes the command. */
    public GroupProcess start(String name, List<String> command) {
        return start(name, command, line -> {});
    }

    /**
     * Starts a process with a listener for its output.
     *
     * @param lines receives each line of the output, on a thread of the process
     * @throws UncheckedIOException if the process cannot be started or its log cannot be opened
     */
    public synchronized GroupProcess start(String name, List<String> command, Consumer<String> lines) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command));
        builder.command().add("--node.name=" + name);
        environment.accept(name, builder.environment());
        try {
            GroupProcess started = new GroupProcess(name, builder, logs.resolve(name + ".log"), lines);
            processes.put(name, started);
            return started;
        } catch (IOException unstartable) {
            throw new UncheckedIOException(unstartable.getMessage(), unstartable);
        }
    }

    /** The process that was last started with this name. */
    public synchronized GroupProcess get(String name) {
        return Objects.requireNonNull(processes.get(name), name);
    }

    /** All processes that were not removed, in the order of their first start. */
    public synchronized List<GroupProcess> processes() {
        return List.copyOf(processes.values());
    }

    /** Forgets a process that has left the cluster. */
    public synchronized void remove(String name) {
        processes.remove(name);
    }

    /** The addresses of the pages that running processes serve. */
    public List<String> pages() {
        return processes().stream().flatMap(process -> process.page().stream()).toList();
    }

    /** The sum of {@link GroupProcess#metric(String)} over all processes, which all must answer. Blocks. */
    public double metric(String beginning) {
        return processes().stream()
                .mapToDouble(process -> process.metric(beginning))
                .sum();
    }

    /** Whether all processes are ready. Blocks. */
    public boolean allReady() {
        return processes().stream().allMatch(GroupProcess::isReady);
    }

    /** The reasons why processes are not ready, for messages. Blocks. */
    public String unready() {
        return processes().stream()
                .filter(process -> !process.isReady())
                .map(process -> process.name() + " " + process.readiness())
                .collect(Collectors.joining("; "));
    }

    /** Kills all processes. */
    @Override
    public void close() {
        processes().forEach(GroupProcess::kill);
    }
}
