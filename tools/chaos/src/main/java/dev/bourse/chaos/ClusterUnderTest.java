package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.JavaCommand;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of a scenario, each at its location, and what a scenario observes of them from outside. */
final class ClusterUnderTest implements AutoCloseable {
    /** With fewer processors, the compilers of nine starting processes would need a minute. */
    private static final int ENOUGH_PROCESSORS = 8;

    /** A process may be frozen or cut off. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final LocalCluster cluster;
    private final ClassArchives archives;
    private final List<String> flags;
    private final TestEnvironment environment;
    private final Function<String, List<String>> settings;
    private final NewsVendor news = new NewsVendor();

    /** @param settings arguments of a process by its name */
    ClusterUnderTest(RunContext context, TestEnvironment environment, Function<String, List<String>> settings) {
        this.environment = environment;
        this.settings = settings;
        archives = context.archives();
        cluster = new LocalCluster(context.folder());
        flags = new ArrayList<>(List.of(
                "-Xmx" + RunContext.HEAP_MEGABYTES + "m",
                "-XX:+UseCompactObjectHeaders",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dbourse.root=" + Application.root()));
        if (Runtime.getRuntime().availableProcessors() < ENOUGH_PROCESSORS) {
            flags.addAll(JavaCommand.QUICK_START);
        }
    }

    /** Starts a process without waiting for it, or starts it again. */
    void start(String name, String... more) {
        ProcessLocation location = environment.locationOf(name);
        List<String> command = GroupName.of(name).command(flags, settings.apply(name));
        command.set(command.indexOf("-cp") + 1, environment.classPathOf(name));
        command.addAll(1, archives.flags(kind(name)));
        command.addAll(0, location.command());
        command.add("--management.host=" + location.host());
        if (command.stream().noneMatch(argument -> argument.startsWith("--management.port="))) {
            command.add("--management.port=0");
        }
        command.addAll(List.of(more));
        command.add("--cluster.host=" + location.host());
        if (GroupName.of(name) == GroupName.WEB) {
            command.addAll(List.of("--web.host=" + location.host(), "--http.access=public"));
            command.add("--web.port=0");
            command.add(news.setting());
        }
        cluster.start(name, command);
    }

    /**
     * Saves the loaded classes, so that later scenarios start faster. Call it after the processes have done their work.
     */
    void archiveClasses() {
        cluster.processes().stream()
                .filter(process -> environment.classPathOf(process.name()).equals(CoreBuild.THIS.classPath()))
                .filter(GroupProcess::isAlive)
                .forEach(process ->
                        archives.save(kind(process.name()), process.process().toHandle()));
    }

    private static String kind(String name) {
        return GroupName.of(name).toString();
    }

    /** Sends SIGKILL, and waits until the process has released its ports and files. */
    void kill(String name) {
        GroupProcess process = get(name);
        process.kill();
        if (!process.awaitEnd(RunContext.STEP_SECONDS)) {
            throw new IllegalStateException(name + " has survived SIGKILL");
        }
    }

    /** Fails if one of these processes has ended, so that nobody waits for it. */
    void requireAlive(List<String> names) {
        for (String name : names) {
            if (!get(name).isAlive()) {
                throw new IllegalStateException(name + " " + get(name).readiness());
            }
        }
    }

    /** The processes, which can be killed, frozen and ended. */
    LocalCluster cluster() {
        return cluster;
    }

    GroupProcess get(String name) {
        return cluster.get(name);
    }

    /** The names of all processes that were not removed, in the order of their start. */
    List<String> names() {
        return cluster.processes().stream().map(GroupProcess::name).toList();
    }

    /** The vendor of news that the web processes know. */
    NewsVendor news() {
        return news;
    }

    /** The differences between the news that the web processes list and the news that they accepted. */
    List<String> newsFaults() {
        return news.faults(cluster.pages());
    }

    /** The response of the first web process that answers a GET. */
    Optional<JsonObject> rest(String path) {
        return cluster.pages().stream()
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
                        .map(ClusterUnderTest::row)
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
        return get(name).metric(prefix, TIMEOUT).orElse(0.0).longValue();
    }

    /** The current use of resources. */
    ResourceTrend.Sample sample() {
        Map<String, Long> resident = new LinkedHashMap<>();
        cluster.processes().forEach(process -> resident.put(process.name(), residentMegabytes(process)));
        return new ResourceTrend.Sample(resident, metric("bourse_state_lag"), metric("bourse_data_log_bytes") >> 20);
    }

    /** The resident memory in megabytes, 0 if the system does not report it. */
    private static long residentMegabytes(GroupProcess process) {
        try (Stream<String> status =
                Files.lines(Path.of("/proc", String.valueOf(process.process().pid()), "status"))) {
            return status.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException unknown) {
            return 0;
        }
    }

    /** Kills all processes. */
    @Override
    public void close() {
        cluster.close();
        news.close();
    }
}
