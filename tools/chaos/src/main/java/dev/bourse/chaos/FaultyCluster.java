package dev.bourse.chaos;

import dev.bourse.chaos.FaultPlan.Fault;
import dev.bourse.chaos.FaultPlan.Kind;
import dev.bourse.chaos.FaultPlan.Layout;
import dev.bourse.chaos.HttpProbe.Response;
import dev.bourse.cli.Bourse;
import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.IoUtil;

/**
 * The hosts, disks, processes and Redis of a {@link FaultPlan}. One thread injects faults, and any may send requests.
 */
final class FaultyCluster implements TestEnvironment {
    static final String TOKEN = "token-of-the-failure-suite";
    private static final int FEED_PORT = 9402;

    private final ThreeMachines network = new ThreeMachines();
    private final Map<String, SmallDisk> disks = new LinkedHashMap<>();
    private final Path folder;
    private final Layout layout;
    private final EmbeddedRedis redis;
    private final ClusterUnderTest processes;
    private List<Fault> active = List.of();

    FaultyCluster(RunContext context, Layout layout) {
        this.layout = layout;
        folder = context.folder();
        redis = EmbeddedRedis.at(
                folder.resolve("redis"),
                FreePorts.tcp(),
                "bind 127.0.0.1 " + network.observer().host());
        processes = new ClusterUnderTest(context, this, this::settings);
    }

    /** Stores a setting and an engine in Redis, and starts all processes without waiting for them. */
    void start(String setting, Path engine) throws IOException {
        Files.writeString(
                folder.resolve("cluster-lite.xml"),
                Files.readString(Application.root().resolve("cluster.xml"))
                        .replace("</hazelcast>", "<lite-member enabled='true'/></hazelcast>"));
        layout.dataHolders().forEach(name -> disks.put(name, new SmallDisk(folder.resolve(name + "/disk"))));
        redis.start();
        Program.runOrThrow(bourse("config", "set", setting, redisOption()));
        Program.runOrThrow(bourse("engine", "put", StoredEngine.ID, engine.toString(), redisOption()));
        layout.processes().forEach(processes::start);
    }

    private List<String> settings(String name) {
        Path home = folder.resolve(name);
        GroupName group = GroupName.of(name);
        List<String> settings = new ArrayList<>(List.of(
                "--calendar=" + BarVendor.CALENDAR,
                "--cluster.port=" + clusterPort(name),
                "--cluster.members="
                        + layout.processes().stream()
                                .map(each -> locationOf(each).host() + ":" + clusterPort(each))
                                .collect(Collectors.joining(",")),
                "--cluster.partitions=" + ScenarioRun.PARTITIONS,
                "--cluster.size=" + disks.size(),
                "--log.folders=" + disks.size(),
                "--log.folder=" + home.resolve("disk/analysis"),
                "--log.file=" + home.resolve("disk/bourse.log"),
                "--log.signals-megabytes=4",
                "--management.port=" + managementPort(name),
                "--management.token=" + TOKEN,
                "--redis.url="
                        + redis.url(group.toString())
                                .replace("127.0.0.1", network.observer().host()),
                "--redis.copy=" + home.resolve("configuration.json")));
        if (layout == Layout.TWO_ZONES) {
            settings.add("--cluster.failure-domain=zone-" + layout.zoneOf(name));
        }
        settings.addAll(
                switch (group) {
                    case DATA ->
                        List.of(
                                "--data.feed=http",
                                "--data.http.address=0.0.0.0:" + FEED_PORT,
                                "--data.http.tokens=anonymous=" + TOKEN,
                                "--data.rejects.file=" + home.resolve("disk/rejects"));
                    case CLASSIFICATION ->
                        List.of(
                                "--classification.payload-folder=" + home.resolve("engines"),
                                "--classification.log=signals",
                                "--classification.log-file=" + home.resolve("disk/signals.log"));
                    case WEB -> List.of("--cluster.config=" + folder.resolve("cluster-lite.xml"));
                    default -> List.<String>of();
                });
        return settings;
    }

    /** Makes these the active faults: injects the new ones, and ends all others. */
    void setFaults(List<Fault> faults) {
        List<Fault> before = active;
        active = faults;
        List<Fault> added =
                faults.stream().filter(fault -> !before.contains(fault)).toList();
        Set<String> dead = targets(faults, Kind.KILL, Kind.LOST_DISK);
        // All signals go out before the first wait, so that the processes die together.
        dead.forEach(name -> processes.get(name).process().toHandle().destroyForcibly());
        dead.forEach(processes::kill);
        disks.forEach((name, disk) -> {
            if (targets(added, Kind.LOST_DISK).contains(name)) {
                disk.erase();
            } else if (!targets(faults, Kind.FULL_DISK).contains(name)) {
                disk.free();
            }
        });
        keepDisksFull();
        network.partition(
                targets(faults, Kind.PARTITION).stream().map(layout::hostOf).collect(Collectors.toSet()));
        if (!targets(faults, Kind.EMPTY_REDIS).isEmpty()) {
            redis.kill();
        } else if (!targets(before, Kind.EMPTY_REDIS).isEmpty()) {
            IoUtil.delete(folder.resolve("redis/data/appendonlydir").toFile(), false);
            redis.start();
        }
        targets(before, Kind.KILL, Kind.LOST_DISK).stream()
                .filter(name -> !dead.contains(name))
                .forEach(processes::start);
        Set<String> paused = targets(faults, Kind.PAUSE);
        running().stream()
                .map(processes::get)
                .filter(GroupProcess::isAlive)
                .forEach(process -> process.signal(paused.contains(process.name()) ? "STOP" : "CONT"));
    }

    void keepDisksFull() {
        targets(active, Kind.FULL_DISK)
                .forEach(name -> Objects.requireNonNull(disks.get(name)).fill());
    }

    static Set<String> targets(List<Fault> faults, Kind... kinds) {
        return faults.stream()
                .filter(fault -> List.of(kinds).contains(fault.kind()))
                .flatMap(fault -> fault.targets().stream())
                .collect(Collectors.toSet());
    }

    /** The processes that no active fault has killed. */
    List<String> running() {
        Set<String> dead = targets(active, Kind.KILL, Kind.LOST_DISK);
        return layout.processes().stream().filter(name -> !dead.contains(name)).toList();
    }

    Program.Result refillRedis() {
        return Program.run(bourse("config", "refill", redisOption()));
    }

    /** What the CLI prints about the configuration and the engines in Redis. */
    String redisContents() {
        return Program.run(bourse("config", "get", redisOption())).text()
                + Program.run(bourse("engine", "list", redisOption())).text();
    }

    private String redisOption() {
        return "--redis.url=" + redis.url();
    }

    /** The command line of {@code ./bourse} with these arguments. */
    static String[] bourse(String... arguments) {
        List<String> command = JavaCommand.of(Bourse.class, JavaCommand.QUICK_START.toArray(String[]::new));
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }

    ClusterUnderTest processes() {
        return processes;
    }

    List<String> feeds() {
        return layout.processes().stream()
                .filter(name -> GroupName.of(name) == GroupName.DATA)
                .map(name -> "http://" + locationOf(name).host() + ":" + FEED_PORT + "/v1/ticks")
                .toList();
    }

    Response rest(String path) {
        return processes
                .get(FaultPlan.WEB)
                .page()
                .map(page -> HttpProbe.send(page + "/v1/analysis" + path))
                .orElse(new Response(0, "web is not running"));
    }

    /** The port is fixed, because a waiting process may not have logged its address yet. */
    String management(String name) {
        return "http://" + locationOf(name).host() + ":" + managementPort(name);
    }

    /** The reasons of the readiness checks that are down, by check. */
    Map<String, String> failedChecks(String name) {
        Response response = HttpProbe.send(management(name) + "/health/ready");
        if (response.status() != 503) {
            return response.isOk() ? Map.of() : Map.of("probe", response.body());
        }
        JsonObject checks = new JsonObject(response.body()).getJsonObject("checks");
        return checks.fieldNames().stream()
                .filter(check -> "down".equals(checks.getJsonObject(check).getString("status")))
                .collect(Collectors.toMap(
                        check -> check, check -> checks.getJsonObject(check).getString("reason")));
    }

    private int clusterPort(String name) {
        return 5701 + layout.processes().indexOf(name);
    }

    private int managementPort(String name) {
        return 9081 + layout.processes().indexOf(name);
    }

    @Override
    public ProcessLocation locationOf(String name) {
        return network.location(layout.hostOf(name));
    }

    @Override
    public void close() {
        processes.close();
        redis.close();
        disks.values().forEach(SmallDisk::close);
        network.close();
    }
}
