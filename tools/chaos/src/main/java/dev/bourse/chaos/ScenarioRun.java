package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.Membership;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Runs one scenario: a cluster with several processes of each group, an observer in it, and a file of ticks. One
 * thread.
 */
final class ScenarioRun implements AutoCloseable {
    static final List<String> GROUPS = List.of("state", "classification", "web", "data");

    static final String OBSERVER = "observer";

    static final int PARTITIONS = 16;
    /** The time in which the first six processes start on two idle processors. */
    private static final double IDLE_START_SECONDS = 10;

    private static final int FULL_SECONDS = 60;
    /** Each partition sends states at least once a second. */
    private static final long MAX_PAUSE_MILLIS = 1_500;

    private static final long MIN_OBSERVATION_MILLIS = 2_000;
    private static final long MAX_OBSERVATION_SECONDS = 40;
    private static final long END_SECONDS = 20;
    private static final long CLOSE_SECONDS = 30;
    private static final long RECOVERY_SECONDS = 60;
    /** Time in which a web process loads the news that it has missed. */
    private static final long NEWS_SECONDS = 20;

    private final Await await = new Await();
    private final TestEnvironment environment;
    private final RunContext context;
    private final Path file;
    private final long began = System.nanoTime();
    private final ClusterUnderTest processes;
    private final Membership membership;
    private final Observer observer;

    private final Map<String, List<Long>> stalls = new LinkedHashMap<>();
    private List<String> feedSettings = List.of();
    private int seconds;
    private long feedStart;

    /**
     * Starts all processes except those of data, without waiting for them.
     *
     * @param clusterXml configuration of the cluster
     */
    ScenarioRun(RunContext context, Path clusterXml, TestEnvironment environment)
            throws ExecutionException, InterruptedException {
        this.context = context;
        this.environment = environment;
        file = context.folder().resolve("ticks.csv");
        Map<String, String> cluster = LocalCluster.isolated(environment.hosts());
        cluster.put("cluster.config", clusterXml.toAbsolutePath().toString());

        // Nine processes share this machine. More partitions would leave no processor free for a failover.
        cluster.put("cluster.partitions", String.valueOf(PARTITIONS));
        cluster.put("log.folder", context.folder().resolve("analysis").toString());
        // Large enough for the observer to read every signal, even if it was busy for half a minute.
        cluster.put("log.signals-megabytes", "4");
        cluster.put("cluster.minimum", String.valueOf((2 * GROUPS.size() + 1) / 2 + 1));
        processes = new ClusterUnderTest(context, environment, process -> settings(cluster, process));
        try {
            if (!environment.observerIsOldest()) {
                namesExceptData().forEach(this::start);
                namesExceptData().forEach(this::awaitJoined);
            }
            membership = join(cluster, environment.observer());
            observer = get(Observer.on(membership.node()));
            if (environment.observerIsOldest()) {
                namesExceptData().forEach(this::start);
            }
        } catch (ExecutionException | InterruptedException | RuntimeException failed) {
            processes.close();
            throw failed;
        }
    }

    private List<String> settings(Map<String, String> cluster, String process) {
        Map<String, String> own = new LinkedHashMap<>(cluster);
        own.putAll(environment.clusterSettings(process));
        List<String> settings = SettingSources.asArguments(own);
        if (GroupName.of(process) == GroupName.DATA) {
            settings.addAll(feedSettings);
        }
        if (GroupName.of(process) == GroupName.CLASSIFICATION) {
            settings.addAll(environment.classificationSettings());
        }
        if (List.of(GroupName.STATE, GroupName.CLASSIFICATION).contains(GroupName.of(process))) {
            settings.add("--" + ExpectedResult.INDICATORS);
        }
        if (GroupName.of(process) == GroupName.STATE) {
            settings.addAll(List.of("--" + ExpectedResult.DERIVED, "--" + ExpectedResult.DERIVED_INTERVAL));
        }
        settings.add("--log.file=" + context.folder().resolve(process + "-own.log"));
        return settings;
    }

    private Membership join(Map<String, String> cluster, ProcessLocation location)
            throws ExecutionException, InterruptedException {
        Map<String, String> settings = new LinkedHashMap<>(cluster);
        settings.putAll(environment.clusterSettings(OBSERVER));
        settings.put("cluster.host", location.host());
        ClusterOptions options = ClusterOptions.from(Settings.of(settings), true);
        return get(Membership.join(
                options,
                ProcessIdentity.ofThisProcess(Optional.of(OBSERVER), List.of(OBSERVER)),
                new PrometheusTelemetry(),
                Clock.SYSTEM,
                UnaryOperator.identity()));
    }

    private Stream<String> names(String group) {
        return IntStream.rangeClosed(1, environment.replicas()).mapToObj(number -> group + "-" + number);
    }

    private List<String> namesExceptData() {
        return GROUPS.stream()
                .filter(group -> !group.equals("data"))
                .flatMap(this::names)
                .toList();
    }

    /**
     * Starts the processes of data after all others have joined the cluster.
     *
     * @param idleSeconds the time that the faults of a short run need on two idle processors
     */
    void startFeed(int idleSeconds) {
        namesExceptData().forEach(this::awaitJoined);
        Size size = context.size();
        seconds = size.seconds().orElse(size.choose(Math.max(FULL_SECONDS, 4 * idleSeconds), stretched(idleSeconds)));
        report("the cluster is waiting for " + seconds + " s of ticks");
        feedSettings =
                environment.prepareFeed(new TickFile(size.symbols(), size.rate(), seconds, context.seed()), file);
        names("data").forEach(this::start);
        await("all processes are ready", processes.cluster()::allReady);
        environment.startFeed(seconds);
        await("signals arrive", () -> observer.count().signals() > 0);
        feedStart = Clock.SYSTEM.millis();
        processes.news().start(processes.cluster()::pages, seconds);
        report("all processes are running and signals arrive");
    }

    /**
     * Lengthens the feed after a slow start, because restarts will be slow too and the ticks must outlast them.
     * Restarts take about half of a scenario's time.
     */
    private int stretched(int idleSeconds) {
        double idleStart = IDLE_START_SECONDS * environment.replicas() / 2;
        double slowness = Math.max(1, (System.nanoTime() - began) / 1e9 / idleStart);
        return (int) Math.ceil(idleSeconds * (1 + slowness) / 2);
    }

    void awaitJoined(String name) {
        await(name + " has joined", () -> processes.get(name).management().isPresent());
    }

    /** Waits for a condition, while all processes must be alive. */
    void await(String what, BooleanSupplier condition) {
        context.await(
                what,
                () -> {
                    processes.requireAlive(processes.names());
                    return condition.getAsBoolean();
                },
                processes.cluster()::unready);
    }

    void start(String name) {
        processes.start(name);
    }

    /** Waits until a share of the feed's duration has passed. */
    void awaitShare(double share) {
        await.sleep(Math.max(0, feedStart + (long) (share * seconds * 1_000) - Clock.SYSTEM.millis()));
    }

    void sleep(long millis) {
        await.sleep(millis);
    }

    /**
     * Injects a fault and measures the longest stall of any partition. It waits for the backups first, because they
     * cover one failure at a time.
     */
    void injectFault(String what, Runnable act) {
        awaitBackups();
        if (millisLeft() <= 0) {
            throw new Verdict.Abort(
                    Verdict.Kind.NONE, "the ticks ended before " + what + ", --seconds must be more than " + seconds);
        }
        long injected = Clock.SYSTEM.millis();
        act.run();
        await.sleep(MIN_OBSERVATION_MILLIS);
        if (!await.until(allPartitionsWork(), MAX_OBSERVATION_SECONDS)) {
            context.stalled("a partition sent no states for " + MAX_OBSERVATION_SECONDS + " s after " + what);
        }
        long stall = observer.longestPauseSince(injected);
        stalls.computeIfAbsent(what, first -> new ArrayList<>()).add(stall);
        report(what + ": the slowest partition stalled for " + stall + " ms" + failovers(injected));
    }

    private void awaitBackups() {
        if (!await.until(
                () -> membership.node().hazelcast().getPartitionService().isClusterSafe(), RECOVERY_SECONDS)) {
            report("some data has no backup after " + RECOVERY_SECONDS + " s, continuing without it");
        }
    }

    /** Becomes true when no partition is stalled or, on a busy machine, when each has sent states after this call. */
    private BooleanSupplier allPartitionsWork() {
        long since = Clock.SYSTEM.millis();
        return () -> observer.longestCurrentPause() < Math.max(MAX_PAUSE_MILLIS, Clock.SYSTEM.millis() - since);
    }

    /** Waits until all partitions work again, so that a previous stall does not count for the next fault. */
    void awaitRecovery() {
        await("all processes are ready", processes.cluster()::allReady);
        await("all partitions send states", allPartitionsWork());
    }

    /** Waits until the cluster can take another fault, and returns whether enough ticks are left for one. */
    boolean recoversInTime() {
        awaitRecovery();
        awaitBackups();
        return millisLeft() > 2 * MIN_OBSERVATION_MILLIS;
    }

    private long millisLeft() {
        return feedStart + seconds * 1_000L - Clock.SYSTEM.millis();
    }

    /** The failovers since a moment. */
    private String failovers(long since) {
        try {
            StringBuilder report = new StringBuilder();
            get(membership.registry().view()).getJsonObject("failovers").forEach(entry -> {
                JsonObject failover = (JsonObject) entry.getValue();
                if (failover.getLong("at") >= since) {
                    report.append("; ").append(entry.getKey()).append(' ').append(failover.encode());
                }
            });
            return report.toString();
        } catch (ExecutionException unanswered) {
            return ", the failovers are unknown: " + unanswered.getMessage();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** The names of the cluster members that the observer sees, the oldest first. */
    List<String> members() {
        return membership.node().hazelcast().getCluster().getMembers().stream()
                .map(member -> member.getAttribute(ClusterNames.NAME))
                .toList();
    }

    ClusterUnderTest processes() {
        return processes;
    }

    void kill(String name) {
        processes.kill(name);
    }

    /** Restarts a process that was killed or has ended, and waits until it is ready. */
    void restart(String name) {
        processes.start(name);
        awaitReady(name);
    }

    void awaitReady(String name) {
        await(name + " is ready", processes.get(name)::isReady);
    }

    void terminate(String name) {
        processes.get(name).terminate();
        if (!processes.get(name).awaitEnd(END_SECONDS)) {
            context.stalled(name + " did not end within " + END_SECONDS + " s after SIGTERM");
            kill(name);
        }
    }

    /** Removes a dead process that is not restarted. */
    void remove(String name) {
        processes.cluster().remove(name);
    }

    TestEnvironment environment() {
        return environment;
    }

    RunContext context() {
        return context;
    }

    void report(String what) {
        context.report(what);
    }

    /** Waits for all results of the feed and compares them with the expected ones. */
    ScenarioResult result() throws IOException, ExecutionException, InterruptedException {
        awaitShare(1);
        Path answer = Files.createDirectories(context.folder().resolve("answer"));
        ExpectedResult expectedResult = environment.expectedResult(file, answer);
        if (!await.reaches(() -> observer.count().signals(), expectedResult.signalCount(), RECOVERY_SECONDS)) {
            context.stalled("signals are missing, and none has arrived for " + RECOVERY_SECONDS + " s");
        }
        processes.news().close();
        report(processes.news().accepted() + " news items were accepted");
        // Repeated signals would arrive now. Restarted partitions answer after they are up to date.
        await.sleep(3_000);
        await("all processes are ready", processes.cluster()::allReady);
        long missed = processes.metric("bourse_batches_lost_total{stage=\"signals\"");
        if (missed > 0) {
            report("web processes missed " + missed + " batches of signals that are no longer in the log");
        }
        await.until(() -> processes.newsFaults().isEmpty(), NEWS_SECONDS);
        Map<String, String> states = lastStates(expectedResult);
        ScenarioResult.Observed observed = new ScenarioResult.Observed(
                observer.count(), observer.rows(), states, processes::bars, processes::metric, processes.newsFaults());
        ScenarioResult result = ScenarioResult.of(expectedResult, observed, stalls);
        if (result.faults().isEmpty()) {
            // The ticks and the expected result can take gigabytes.
            IoUtil.delete(answer.toFile(), true);
            Files.delete(file);
        }
        processes.archiveClasses();
        return result;
    }

    /** The last bars close some seconds after the last tick, because those of derived topics wait for their values. */
    private Map<String, String> lastStates(ExpectedResult expected) throws ExecutionException, InterruptedException {
        for (int second = 0; ; second++) {
            Map<String, String> states = get(observer.newestStates());
            if (second == CLOSE_SECONDS
                    || states.entrySet().containsAll(expected.states().entrySet())) {
                return states;
            }
            await.sleep(1_000);
        }
    }

    private <T> T get(Future<T> future) throws ExecutionException, InterruptedException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw context.abortAsStalled("the cluster did not answer the observer");
        }
    }

    @Override
    public void close() {
        processes.close();
        await.until(membership.end()::isComplete, END_SECONDS);
    }
}
