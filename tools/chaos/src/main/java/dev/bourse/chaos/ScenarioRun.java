package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.Membership;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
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
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs one scenario: a cluster with two processes of each group, an observer in it, and a file of ticks. One thread.
 */
final class ScenarioRun implements AutoCloseable {
    static final List<String> GROUPS = List.of("state", "classification", "web", "data");

    static final int PARTITIONS = 16;
    private static final long START_SECONDS = 180;
    /** Each partition sends states at least once a second. */
    private static final long MAX_PAUSE_MILLIS = 1_500;

    private static final long MIN_OBSERVATION_MILLIS = 3_000;
    private static final long MAX_OBSERVATION_SECONDS = 40;
    private static final long END_SECONDS = 20;
    private static final long RECOVERY_SECONDS = 60;

    private final Await await = new Await();
    private final TestEnvironment environment;
    private final TickFile ticks;
    private final ClusterUnderTest processes;
    private final Membership membership;
    private final Observer observer;
    private final Consumer<String> log;
    private final Map<String, List<Long>> stalls = new LinkedHashMap<>();
    private long feedStart;

    /**
     * Starts all processes except those of data, without waiting for them.
     *
     * @param folder folder of the logs
     * @param clusterXml configuration of the cluster
     * @param log receives a line for each event
     */
    ScenarioRun(
            int heapMegabytes,
            Path file,
            TickFile ticks,
            Path folder,
            Path clusterXml,
            TestEnvironment environment,
            Consumer<String> log)
            throws ExecutionException, InterruptedException {
        this.ticks = ticks;
        this.environment = environment;
        this.log = log;
        Map<String, String> cluster = LocalCluster.isolated(environment.hosts());
        cluster.put("cluster.config", clusterXml.toAbsolutePath().toString());

        // Nine processes share this machine. More partitions would leave no processor free for a failover.
        cluster.put("cluster.partitions", String.valueOf(PARTITIONS));
        cluster.put("cluster.backup-apart", environment.backupApart());
        // Large enough for the observer to read every signal, even if it was busy for half a minute.
        cluster.put("log.signals-megabytes", "4");
        cluster.put("cluster.minimum", String.valueOf((2 * GROUPS.size() + 1) / 2 + 1));
        processes = new ClusterUnderTest(
                heapMegabytes, folder, environment, process -> settings(cluster, process, file, folder));
        try {
            membership = join(cluster, environment.observer());
            observer = get(Observer.on(membership.node()));
            namesExceptData().forEach(this::start);
        } catch (ExecutionException | InterruptedException | RuntimeException failed) {
            processes.close();
            throw failed;
        }
    }

    private List<String> settings(Map<String, String> cluster, String process, Path file, Path folder) {
        List<String> settings = SettingSources.asArguments(cluster);
        if (GroupName.of(process) == GroupName.DATA) {
            settings.addAll(environment.feedSettings(file));
            environment.disk().ifPresent(disk -> settings.add("--data.rejects.file=" + disk.resolve(process)));
        }
        if (GroupName.of(process) == GroupName.CLASSIFICATION) {
            settings.addAll(environment.classificationSettings());
            environment.disk().ifPresent(disk -> {
                settings.add("--classification.log=signals");
                settings.add("--classification.log-file=" + disk.resolve(process));
            });
        }
        if (List.of(GroupName.STATE, GroupName.CLASSIFICATION).contains(GroupName.of(process))) {
            settings.add("--" + ExpectedResult.INDICATORS);
        }
        if (GroupName.of(process) == GroupName.STATE) {
            settings.addAll(List.of("--" + ExpectedResult.DERIVED, "--" + ExpectedResult.DERIVED_INTERVAL));
        }
        settings.add("--log.file=" + environment.disk().orElse(folder).resolve(process + "-own.log"));
        return settings;
    }

    private static Membership join(Map<String, String> cluster, ProcessLocation location)
            throws ExecutionException, InterruptedException {
        Map<String, String> settings = new LinkedHashMap<>(cluster);
        settings.put("cluster.host", location.host());
        ClusterOptions options = ClusterOptions.from(Settings.of(settings), true);
        return get(Membership.join(
                options,
                ProcessIdentity.ofThisProcess(Optional.of("observer"), List.of("observer")),
                new PrometheusTelemetry(),
                UnaryOperator.identity()));
    }

    private static List<String> namesExceptData() {
        return GROUPS.stream()
                .filter(group -> !group.equals("data"))
                .flatMap(group -> Stream.of(group + "-1", group + "-2"))
                .toList();
    }

    /** Starts the processes of data after all others have joined the cluster. */
    void startFeed() {
        namesExceptData().forEach(this::awaitJoined);
        start("data-1");
        start("data-2");
        awaitOrThrow(processes.cluster()::allReady);
        environment.startFeed(ticks.seconds());
        awaitOrThrow(() -> observer.count().signals() > 0);
        feedStart = Clock.SYSTEM.millis();
        processes.news().start(processes.cluster()::pages, ticks.seconds());
        report("all processes are running and signals arrive");
    }

    void awaitJoined(String name) {
        awaitOrThrow(() -> processes.get(name).management().isPresent());
    }

    void awaitOrThrow(BooleanSupplier condition) {
        if (!await.until(condition, START_SECONDS)) {
            throw new IllegalStateException(
                    "the cluster did not start: " + processes.cluster().unready());
        }
    }

    void start(String name) {
        processes.start(name);
    }

    /** Waits until a share of the feed's duration has passed. */
    void awaitShare(double share) {
        await.sleep(Math.max(0, feedStart + (long) (share * ticks.seconds() * 1_000) - Clock.SYSTEM.millis()));
    }

    void sleep(long millis) {
        await.sleep(millis);
    }

    /**
     * Injects a fault and measures the longest stall of any partition. It waits for the backups first, because they
     * cover one failure at a time.
     */
    void injectFault(String what, Runnable act) {
        if (!await.until(
                () -> membership.node().hazelcast().getPartitionService().isClusterSafe(), RECOVERY_SECONDS)) {
            report("some data has no backup after " + RECOVERY_SECONDS + " s, continuing without it");
        }
        long began = Clock.SYSTEM.millis();
        act.run();
        await.sleep(MIN_OBSERVATION_MILLIS);
        await.until(() -> observer.longestCurrentPause() < MAX_PAUSE_MILLIS, MAX_OBSERVATION_SECONDS);
        long stall = observer.longestPauseSince(began);
        stalls.computeIfAbsent(what, first -> new ArrayList<>()).add(stall);
        report(what + ": the slowest partition stalled for " + stall + " ms" + failovers(began));
    }

    /** Waits until all partitions work again, so that a previous stall does not count for the next fault. */
    void awaitRecovery() {
        await.until(
                () -> observer.longestCurrentPause() < MAX_PAUSE_MILLIS
                        && processes.cluster().allReady(),
                RECOVERY_SECONDS);
    }

    /** Whether a share of the feed's duration has not passed yet. */
    boolean isBefore(double share) {
        return Clock.SYSTEM.millis() < feedStart + (long) (share * ticks.seconds() * 1_000);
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

    ClusterUnderTest processes() {
        return processes;
    }

    void kill(String name) {
        processes.get(name).kill();
    }

    /** Restarts a process that was killed or has ended, and waits until it is ready. */
    void restart(String name) {
        processes.start(name);
        awaitReady(name);
    }

    void awaitReady(String name) {
        if (!await.until(() -> processes.get(name).isReady(), START_SECONDS)) {
            report(name + " is not ready: " + processes.get(name).readiness());
        }
    }

    void terminate(String name) {
        processes.get(name).terminate();
        if (!processes.get(name).awaitEnd(END_SECONDS)) {
            report(name + " did not end within " + END_SECONDS + " s after SIGTERM and is killed");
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

    void report(String what) {
        log.accept(what);
    }

    /** Waits for all results of the feed and compares them with the expected ones. */
    ScenarioResult result(String name, ExpectedResult expectedResult) throws ExecutionException, InterruptedException {
        long timeoutSeconds = 3L * ticks.seconds() + 90;
        await.until(() -> observer.count().signals() >= expectedResult.signalCount(), timeoutSeconds);
        report("the results of " + ticks.seconds() + " s of ticks arrived " + (Clock.SYSTEM.millis() - feedStart)
                + " ms after the first signal");
        processes.news().close();
        report(processes.news().accepted() + " news items were accepted");
        // Repeated signals would arrive now. Restarted partitions answer after they are up to date.
        await.sleep(3_000);
        await.until(processes.cluster()::allReady, RECOVERY_SECONDS);
        long missed = processes.metric("bourse_batches_lost_total{stage=\"signals\"");
        if (missed > 0) {
            report("web processes missed " + missed + " batches of signals that are no longer in the log");
        }
        return ScenarioResult.of(name, expectedResult, observer, get(observer.newestStates()), processes, stalls);
    }

    private static <T> T get(Future<T> future) throws ExecutionException, InterruptedException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new IllegalStateException("the cluster did not answer the observer", late);
        }
    }

    @Override
    public void close() {
        processes.close();
        membership.end().onComplete(ended -> environment.close());
    }
}
