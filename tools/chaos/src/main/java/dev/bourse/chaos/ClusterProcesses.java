package dev.bourse.chaos;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The processes of a cluster by name. Each can be killed, frozen, ended and restarted. */
final class ClusterProcesses implements AutoCloseable {
    private final Map<String, ClusterProcess> processes = Collections.synchronizedMap(new LinkedHashMap<>());
    private final NewsVendor news = new NewsVendor();
    private final Function<String, List<String>> settings;
    private final GroupCommands groupCommands;
    private final Path logs;

    /**
     * @param settings arguments of a process by its name
     * @param logs folder of the log files
     */
    ClusterProcesses(GroupCommands groupCommands, Path logs, Function<String, List<String>> settings) {
        this.groupCommands = groupCommands;
        this.logs = logs;
        this.settings = settings;
    }

    /** The first two ports of each host. With one, a process that restarts on it would begin a cluster of its own. */
    static String seeds(Collection<String> hosts, int port) {
        return hosts.stream()
                .distinct()
                .map(host -> host + ":" + port + "," + host + ":" + (port + 1))
                .collect(Collectors.joining(","));
    }

    static String group(String name) {
        return name.substring(0, name.lastIndexOf('-'));
    }

    /** Starts a process without waiting for it. */
    void start(String name, ProcessLocation location) {
        List<String> command = new ArrayList<>(location.command());
        command.addAll(groupCommands.command(group(name)));
        command.addAll(settings.apply(name));
        command.add("--node.name=" + name);
        command.add("--node.supervised=true");
        command.add("--management.host=" + location.host());
        command.add("--management.port=0");
        command.add("--cluster.host=" + location.host());
        if (group(name).equals("web")) {
            command.add("--web.host=" + location.host());
            command.add("--web.allowed-hosts=" + location.host());
            command.add("--web.port=0");
            command.add(news.setting());
        }
        try {
            processes.put(name, ClusterProcess.start(location, command, logs.resolve(name + ".log")));
        } catch (IOException unstartable) {
            throw new UncheckedIOException(unstartable);
        }
    }

    /** Restarts a process at the same location. */
    void restart(String name) {
        start(name, get(name).location());
    }

    ClusterProcess get(String name) {
        return Objects.requireNonNull(processes.get(name), name);
    }

    /** The names of all processes that were not removed, in the order of their start. */
    List<String> names() {
        return List.copyOf(processes.keySet());
    }

    /** Removes a process that has left the cluster. */
    void remove(String name) {
        processes.remove(name);
    }

    /** The vendor of news that the web processes know. */
    NewsVendor news() {
        return news;
    }

    /** The addresses of the running web processes. Safe for all threads. */
    List<String> pages() {
        return List.copyOf(processes.values()).stream()
                .flatMap(process -> process.page().stream())
                .toList();
    }

    /** The response of the first web process that answers a GET. */
    Optional<JsonObject> rest(String path) {
        return pages().stream()
                .flatMap(page -> HttpProbe.get(page + path).stream())
                .findFirst()
                .map(JsonObject::new);
    }

    /** The bars of a symbol from the REST API, oldest first, in the form of {@link ExpectedResult#bars}. */
    List<String> bars(String symbol, String period) {
        return rest("/v1/analysis/candles?symbol=" + URLEncoder.encode(symbol, StandardCharsets.UTF_8)
                        + "&limit=5000&period=" + period)
                .map(answer -> answer.getJsonArray("candles", new JsonArray()).stream()
                        .map(JsonObject.class::cast)
                        .map(ClusterProcesses::row)
                        .toList())
                .orElse(List.of());
    }

    private static String row(JsonObject bar) {
        JsonObject inMillis = bar.copy().put("start", bar.getLong("start") / 1_000);
        return ExpectedResult.BAR_COLUMNS.stream()
                .map(column -> String.valueOf(inMillis.getValue(column, "")))
                .collect(Collectors.joining(","));
    }

    /** The sum of a metric over all running processes. */
    long metric(String prefix) {
        return names().stream().mapToLong(name -> metric(name, prefix)).sum();
    }

    /** A metric of one process, 0 if it does not answer. */
    long metric(String name, String prefix) {
        return get(name).management().stream()
                .flatMap(address -> HttpProbe.get(address + "/metrics").stream())
                .flatMap(String::lines)
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** The current use of resources. */
    ResourceTrend.Sample sample() {
        Map<String, Long> resident = new LinkedHashMap<>();
        processes.forEach((name, process) -> resident.put(name, process.residentMegabytes()));
        return new ResourceTrend.Sample(resident, metric("bourse_state_lag"), metric("bourse_data_log_bytes") >> 20);
    }

    /** Whether all processes are ready. */
    boolean allReady() {
        return names().stream().allMatch(name -> get(name).isReady());
    }

    /** The reasons why processes are not ready, for messages. */
    String unready() {
        return String.join(
                "; ",
                names().stream()
                        .filter(name -> !get(name).isReady())
                        .map(name -> name + " " + get(name).readiness())
                        .toList());
    }

    /** Kills all processes. */
    @Override
    public void close() {
        processes.values().forEach(ClusterProcess::kill);
        news.close();
    }
}
