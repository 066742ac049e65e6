package dev.bourse.chaos;

import dev.bourse.chaos.FaultPlan.Fault;
import dev.bourse.chaos.FaultPlan.Kind;
import dev.bourse.chaos.HttpProbe.Response;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs one seed's {@link FaultPlan}, and acts as vendor, consumer and operator through the public APIs only. */
final class OverlappingFaults {
    static final String NAME = "overlapping-faults";
    /** This seed injects no faults, which tests the checker. */
    private static final long CONTROL = 0;
    /** The deployed engine depends on the previous close. */
    private static final String SCAN = "change > 0";
    /** Exists only in Redis, and affects states and signals. */
    private static final String SHARED_SETTING = "state.exponential-short=5";

    private static final int RECOVERY_SECONDS = 180;
    private static final int REACTION_SECONDS = 60;
    private static final int SILENT_STALL_SECONDS = 30;
    /** How long the operator lets a waiting cluster try to recover by itself. */
    private static final int PATIENCE_SECONDS = 15;

    private static final int FINAL_MINUTES = 10;
    private static final int EXIT_AFTER_LOSS = 3;

    private final Await await = new Await();
    private final Set<String> findings = new CopyOnWriteArraySet<>();
    private final Map<String, Set<String>> failedChecks = new ConcurrentHashMap<>();
    private final Set<String> lostSymbols = new HashSet<>();
    private final RunContext context;
    private final FaultPlan plan;
    private final FaultyCluster cluster;
    private final BarVendor vendor;
    private final CursorConsumer consumer;
    private boolean lossAccepted;
    private boolean lossUncertain;
    private int waitingSeconds;
    private int silentSeconds;
    private int lastSignalCount;

    private OverlappingFaults(RunContext context, long seed, FaultPlan plan, FaultyCluster cluster) {
        this.context = context;
        this.plan = plan;
        this.cluster = cluster;
        vendor = new BarVendor(seed, cluster.feeds(), context::report);
        consumer = new CursorConsumer(cluster::rest);
    }

    static SuiteEntry entry(String name, long seed) {
        return new SuiteEntry(
                name,
                Set.of("--seed"),
                () -> ThreeMachines.possible() && SmallDisk.possible()
                        ? Optional.empty()
                        : Optional.of("only root can create network namespaces and mount disks"),
                context -> {
                    FaultPlan plan = FaultPlan.of(seed);
                    context.report(seed == CONTROL ? "control run without faults" : plan.toString());
                    try (FaultyCluster cluster = new FaultyCluster(context, plan.layout());
                            ScheduledExecutorService clients = Executors.newScheduledThreadPool(3)) {
                        return new OverlappingFaults(context, seed, plan, cluster).run(clients, seed != CONTROL);
                    }
                });
    }

    private List<String> run(ScheduledExecutorService clients, boolean withFaults) throws IOException {
        Path engine = Files.writeString(context.folder().resolve(StoredEngine.ID + ".scan"), SCAN);
        cluster.start(SHARED_SETTING, engine);
        context.await(
                "the cluster has started",
                () -> {
                    await.sleep(1_000);
                    cluster.processes().requireAlive(cluster.running());
                    return isReadyAndSafe() && isEngineRunning();
                },
                cluster.processes().cluster()::unready);
        List<Future<?>> tasks = Stream.<Runnable>of(vendor::post, consumer::poll, this::watchHealth)
                .<Future<?>>map(task -> clients.scheduleWithFixedDelay(task, 0, 1, TimeUnit.SECONDS))
                .toList();
        boolean recovered = recover(Set.of());
        if (withFaults) {
            recovered = recovered && injectAlone(plan.single());
            for (List<Fault> round : plan.rounds()) {
                recovered = recovered && injectTogether(round);
            }
        }
        int firstCalmMinute = vendor.minutes();
        vendor.finishAt(Math.max(firstCalmMinute, BarVendor.MINUTES_UNTIL_ALL_SYMBOLS) + FINAL_MINUTES);
        require(within(RECOVERY_SECONDS, vendor::isFinished), "the feed does not accept the last bars");
        List<String> result = vendor.isFinished() ? compare(engine) : new ArrayList<>();
        requireSignalsSince(vendor.startOf(firstCalmMinute));
        require(isEngineRunning(), "the deployed engine is not running");
        require(
                consumer.expiredAfter().isPresent() == lossAccepted,
                lossAccepted
                        ? "the cursor did not expire after the loss"
                        : "the cursor expired without an accepted loss");
        tasks.stream().filter(Future::isDone).forEach(task -> findings.add("a client failed: " + task.exceptionNow()));
        result.addAll(findings);
        clients.shutdown();
        cluster.processes().archiveClasses();
        return result;
    }

    private boolean injectAlone(Fault fault) {
        setFaults(List.of(fault));
        if (fault.kind() == Kind.FULL_DISK) {
            String name = fault.targets().getFirst();
            require(
                    within(REACTION_SECONDS, () -> cluster.failedChecks(name).containsKey("disk")),
                    name + " does not report its full disk");
            int minutes = vendor.minutes();
            require(within(REACTION_SECONDS, () -> vendor.minutes() > minutes + 5), "a full disk stopped ingestion");
            require(!cluster.failedChecks(name).isEmpty(), name + " is ready with a full disk");
        } else if (fault.targets().size() > 1) {
            require(
                    within(REACTION_SECONDS, () -> acceptLoss(Set.copyOf(fault.targets())))
                            && within(RECOVERY_SECONDS, progress()),
                    "the remaining zone did not wait for a confirmation and then continue");
            require(!lossAccepted, "losing one of two zones lost data");
        }
        setFaults(List.of());
        return recover(Set.of());
    }

    private boolean injectTogether(List<Fault> round) {
        int now = 0;
        for (int next : round.stream()
                .flatMapToInt(fault -> IntStream.of(fault.from(), fault.until()))
                .distinct()
                .sorted()
                .toArray()) {
            within(next - now, () -> false);
            setFaults(round.stream()
                    .filter(fault -> fault.from() <= next && next < fault.until())
                    .toList());
            now = next;
        }
        boolean recovered = recover(FaultyCluster.targets(round, Kind.LOST_DISK));
        if (!FaultyCluster.targets(round, Kind.EMPTY_REDIS).isEmpty()) {
            context.report("config refill: " + cluster.refillRedis());
            String contents = cluster.redisContents();
            require(
                    contents.contains(SHARED_SETTING.replace("=", " = ")) && contents.contains(StoredEngine.ID + " "),
                    "config refill did not restore the setting and the engine");
        }
        return recovered;
    }

    private void setFaults(List<Fault> faults) {
        context.report("FAULTS at minute " + vendor.minutes() + ": " + faults);
        cluster.setFaults(faults);
    }

    /** @param destroyed the members that lost their disks during another fault, which the operator may give up */
    private boolean recover(Set<String> destroyed) {
        BooleanSupplier progress = progress();
        waitingSeconds = 0;
        boolean recovered = within(
                RECOVERY_SECONDS,
                () -> (destroyed.isEmpty() || !acceptLoss(destroyed)) && progress.getAsBoolean() && isReadyAndSafe());
        if (recovered) {
            context.report("ready and safe at minute " + vendor.minutes());
        } else {
            cluster.running()
                    .forEach(name -> context.report(name + " " + cluster.failedChecks(name) + " " + view(name)));
            context.stalled("no recovery within " + RECOVERY_SECONDS + " s, failed checks: " + failedChecks);
        }
        return recovered;
    }

    /** Gives up the destroyed disks if the cluster keeps waiting for them and no others. Returns whether it did. */
    private boolean acceptLoss(Set<String> destroyed) {
        List<String> waiting = cluster.running().stream()
                .filter(name -> cluster.failedChecks(name).containsKey("storage"))
                .toList();
        boolean allRespond = cluster.running().stream()
                .noneMatch(name -> failedChecks.getOrDefault(name, Set.of()).contains("probe"));
        waitingSeconds = allRespond && !waiting.isEmpty() ? waitingSeconds + 1 : 0;
        if (waitingSeconds < PATIENCE_SECONDS) {
            return false;
        }
        String member = waiting.get(waitingSeconds % waiting.size());
        JsonObject preview = postAcceptLoss(member, JsonObject.of());
        JsonArray missing = preview.getJsonArray("missing");
        if (missing == null || !missing.stream().allMatch(name -> destroyed.contains((String) name))) {
            return false;
        }
        JsonObject report = postAcceptLoss(member, JsonObject.of("confirm", preview.getString("id")));
        if (!report.getBoolean("accepted", false)) {
            return false;
        }
        JsonArray lost = report.getJsonArray("lost");
        lost.forEach(part ->
                ((JsonObject) part).getJsonArray("symbols").forEach(symbol -> lostSymbols.add((String) symbol)));
        lossUncertain |= report.getBoolean("uncertain");
        lossAccepted |= lossUncertain || !lost.isEmpty();
        waitingSeconds = 0;
        return true;
    }

    private JsonObject postAcceptLoss(String member, JsonObject request) {
        String body = request.encode();
        Response response = HttpProbe.send(
                "POST",
                cluster.management(member) + "/v1/cluster/acceptLoss",
                FaultyCluster.TOKEN,
                body,
                REACTION_SECONDS * 1_000);
        context.report("accept-loss " + body + " on " + member + ": " + response);
        return response.json();
    }

    /** Logs each change of readiness, and detects a stall that no check reports. */
    private void watchHealth() {
        for (String name : plan.layout().processes()) {
            Map<String, String> failed = cluster.failedChecks(name);
            if (!failed.keySet().equals(failedChecks.put(name, failed.keySet()))) {
                context.report(name + (failed.isEmpty() ? " is ready" : " is unready: " + failed));
            }
        }
        int signalCount = consumer.signals().size();
        boolean stalled = signalCount == lastSignalCount && !vendor.isFinished();
        lastSignalCount = signalCount;
        silentSeconds = stalled && failedChecks.values().stream().allMatch(Set::isEmpty) ? silentSeconds + 1 : 0;
        require(silentSeconds < SILENT_STALL_SECONDS, "the pipeline stalled while all health checks were up");
    }

    private List<String> compare(Path engine) throws IOException {
        Path folder = context.folder();
        Program.runOrThrow(FaultyCluster.bourse(
                "analyse",
                vendor.write(folder.resolve("bars.csv")).toString(),
                "--out=" + folder.resolve("expected"),
                "--tables=bars,states,signals",
                "--calendar=" + BarVendor.CALENDAR,
                "--price-decimals=8",
                "--set=" + SHARED_SETTING,
                "--engines=range,crossover,reversion," + engine));
        BarChecker checker =
                new BarChecker(folder.resolve("expected"), symbol -> lossUncertain || lostSymbols.contains(symbol));
        List<String> differences = new ArrayList<>();
        within(SILENT_STALL_SECONDS, () -> {
            differences.clear();
            differences.addAll(checker.compareStates(cluster::rest));
            differences.addAll(checker.compareSignals(consumer));
            return differences.isEmpty();
        });
        Files.write(folder.resolve("differences.txt"), differences);
        Files.write(
                folder.resolve("signals.jsonl"),
                consumer.signals().stream().map(JsonObject::encode).toList());
        context.report("%d minutes, %d signals, symbols with an accepted loss: %s"
                .formatted(vendor.minutes(), consumer.signals().size(), lossUncertain ? "all" : lostSymbols.size()));
        differences.replaceAll(
                difference -> "%.300s".formatted(difference.lines().findFirst().orElseThrow()));
        return differences;
    }

    /** The signals of lost symbols cannot be compared, but must resume. */
    private void requireSignalsSince(Instant start) {
        require(
                consumer.signals().stream()
                        .filter(signal -> lostSymbols.isEmpty() || lostSymbols.contains(signal.getString("symbol")))
                        .anyMatch(signal -> signal.getLong("time") >= start.toEpochMilli() * 1_000),
                "signals did not resume after the last fault");
    }

    /** Becomes true when a bar that is sent after this call has caused a signal. */
    private BooleanSupplier progress() {
        long micros = vendor.startOf(vendor.minutes() + 2).toEpochMilli() * 1_000;
        return () -> consumer.signals().stream().anyMatch(signal -> signal.getLong("time") >= micros);
    }

    private boolean isReadyAndSafe() {
        return cluster.running().stream()
                        .allMatch(name -> cluster.failedChecks(name).isEmpty())
                && plan.layout().dataHolders().stream()
                        .allMatch(name -> view(name).getBoolean("safe", false));
    }

    private JsonObject view(String name) {
        return HttpProbe.send(cluster.management(name) + "/v1/cluster").json();
    }

    private boolean isEngineRunning() {
        return "running"
                .equals(cluster.rest("/engines/" + StoredEngine.ID).json().getString("status"));
    }

    /** Checks a condition once a second, and meanwhile restarts processes that exit, as a supervisor would. */
    private boolean within(int seconds, BooleanSupplier condition) {
        return await.until(
                () -> {
                    await.sleep(1_000);
                    cluster.keepDisksFull();
                    for (String name : cluster.running()) {
                        Process process = cluster.processes().get(name).process();
                        if (!process.isAlive()) {
                            int code = process.exitValue();
                            require(lossAccepted && code == EXIT_AFTER_LOSS, name + " exited with code " + code);
                            context.report("restarting " + name);
                            cluster.processes().start(name);
                        }
                    }
                    return condition.getAsBoolean();
                },
                seconds);
    }

    private void require(boolean condition, String finding) {
        if (!condition && findings.add(finding)) {
            context.report("WRONG: " + finding);
        }
    }
}
