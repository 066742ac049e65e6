package dev.bourse.cli.supervise;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.cli.site.LastStart;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.MultiHostCheck;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.SecretMask;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.servers.EmbeddedRedis;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code bourse start all}: runs a cluster of processes on this machine. */
@Command(
        name = "all",
        exitCodeOnInvalidInput = 1,
        description = {
            "Run a local signal pipeline cluster, and restart any process that crashes.",
            "All other options are treated as settings. Group-specific settings are passed only to that"
                    + " group's processes, and the rest to every process. management.port and web.port apply to the"
                    + " first process, and the others use higher ports. cluster.minimum defaults to a majority of the"
                    + " processes. Unless redis.url is set, an embedded Redis server is started in redis.folder. The"
                    + " exit code is 1 if the cluster cannot start, and 2 if a process fails too often."
        })
public sealed class SuperviseCommand implements Callable<Integer>, RunsGroups {
    private static final int MAX_PROCESSES = 32;

    /** Longer than the maximum time for all processes to end. */
    private static final long END_SECONDS = 20;

    /** The same interval as the probes in Kubernetes. */
    private static final long PROBE_MILLIS = 5_000;

    /** Settings of the supervisor, which are not passed to the processes. */
    private static final Set<String> SUPERVISOR_KEYS = Set.of("redis.url", "redis.folder", "database.folder");

    /** Default addresses at which feeds listen. */
    private static final Map<String, String> FEED_ADDRESSES = Map.of("tcp", "127.0.0.1:9401", "http", "127.0.0.1:9402");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--groups",
            split = ",",
            paramLabel = "GROUP",
            description = "The groups to start (default: data,state,classification,web,history).")
    private List<String> chosen = ClusterPlan.GROUPS;

    @Option(names = "--data", paramLabel = "N", description = "Number of data processes (default: 2).")
    private int data = 2;

    @Option(names = "--state", paramLabel = "N", description = "Number of state processes (default: 2).")
    private int state = 2;

    @Option(
            names = "--classification",
            paramLabel = "N",
            description = "Number of classification processes (default: 2).")
    private int classification = 2;

    @Option(names = "--web", paramLabel = "N", description = "Number of web processes (default: 2).")
    private int web = 2;

    @Option(names = "--history", paramLabel = "N", description = "Number of history processes, 0 or 1 (default: 1).")
    private int history = 1;

    @Option(
            names = "--trading",
            description = "Add a three-node exchange, its services, PostgreSQL and simulated traders. With"
                    + " --market FILE, add a real market instead.")
    boolean trading;

    @Option(names = "--logs", paramLabel = "DIR", description = "Log directory (default: logs/cluster).")
    private Path logs = Path.of("logs", "cluster");

    @Unmatched
    List<String> arguments = new ArrayList<>();

    /** The processes get the flags of this JVM, and so the heap and the options that the user has chosen. */
    final List<String> flags = new ArrayList<>();

    /** {@code bourse start demo}. */
    @Command(
            name = "demo",
            exitCodeOnInvalidInput = 1,
            description = {
                "Run a local cluster with an exchange, whose processes you can kill from the web UI.",
                "Equivalent to 'start all --trading --node.killable', and accepts the same options."
            })
    public static final class Demo extends SuperviseCommand {
        private static final int ENOUGH_PROCESSORS = 8;

        @Override
        public Integer call() throws InterruptedException, ExecutionException {
            trading = true;
            arguments.addAll(List.of("--node.killable=true", "--market.simulated=true"));
            if (Runtime.getRuntime().availableProcessors() < ENOUGH_PROCESSORS) {
                // With few processors, the C2 compilers of twelve JVMs would use most of the processor time for
                // minutes.
                flags.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
            }
            return super.call();
        }
    }

    /** Runs until the cluster has ended. */
    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        CommandSpec command = Objects.requireNonNull(spec);
        String second =
                command.root().commandLine().getParseResult().originalArgs().get(1);
        if (!second.equals(command.name())) {
            throw new StartFailure("'" + SecretMask.text(second) + "' is not allowed before " + command.name()
                    + ", move it after the subcommand");
        }
        SettingSources sources = SettingSources.read(arguments, System.getenv());
        Settings settings = Settings.of(sources);
        trading |= settings.text(MarketOptions.FILE).isPresent();
        SharedRedis sharedRedis = SharedRedis.from(settings);
        Optional<SharedDatabase> database = trading ? Optional.of(SharedDatabase.from(settings)) : Optional.empty();
        ClusterPlan plan = plan(sources, settings, System.getenv());
        settings.warnings().forEach(warning -> System.err.println("bourse: warning: " + warning));
        PortCheck.requireFree(
                plan, settings.text("management.host", "127.0.0.1"), settings.text("web.host", "127.0.0.1"));

        for (ClusterPlan.Member member : plan.members()) {
            Application.checkData(
                    Settings.of(SettingSources.read(member.arguments(), System.getenv())),
                    GroupName.of(member.group()).create());
        }
        Optional<EmbeddedRedis> redis = sharedRedis.start();
        if (trading) {
            LastStart.note(SiteLayout.TRADING, arguments, System.getenv());
        }
        Optional<EmbeddedPostgres> postgres = database.flatMap(SharedDatabase::start);
        Logins logins = new Logins(
                group -> redis.map(own -> own.url(group)).or(sharedRedis::url).orElseThrow(),
                postgres.map(EmbeddedPostgres::settings)
                        .or(() -> database.map(SharedDatabase::logins))
                        .orElse(Map.of()));
        flags.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        Supervisor supervisor = new Supervisor(
                plan,
                new LocalCluster(logs, logins::giveTo),
                member -> GroupName.of(member.group()).command(flags, member.arguments()),
                () -> new RestartPolicy(RestartPolicy.Limits.DEFAULT, new Random()),
                new ConsoleEvents(System.out, Clock.SYSTEM, logs),
                GroupProcess::isLive,
                PROBE_MILLIS);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(supervisor, redis, postgres), "end"));
        return supervisor.start().get();
    }

    /**
     * The processes and their settings, which each group has checked.
     *
     * @throws StartFailure with all faults
     */
    ClusterPlan plan(SettingSources sources, Settings settings, Map<String, String> environment) {
        ClusterOptions cluster = ClusterOptions.from(settings, true);
        ClusterPlan plan = ClusterPlan.of(
                counts(settings),
                forwarded(sources, settings),
                settings.integer("management.port", -1, -1, 65_000),
                settings.integer("web.port", -1, -1, 65_000),
                cluster.quorum().configured() ? cluster.quorum().minimum() : -1);
        // Keys that are unknown here may belong to a group, which checks them itself.
        Set<String> faults = new LinkedHashSet<>(settings.faults());
        faults.removeIf(fault -> fault.contains(" is not known"));
        // The database starts after this check.
        Map<String, String> variables = new HashMap<>(environment);
        SharedDatabase.from(settings).planned().forEach((key, url) -> variables.put(SettingSources.variable(key), url));
        Set<String> checked = new HashSet<>();
        for (ClusterPlan.Member member : plan.members()) {
            if (checked.add(member.group())) {
                faults.addAll(Application.faults(
                        member.arguments(),
                        variables,
                        GroupName.of(member.group()).create()));
            }
        }
        StartFailure.unlessEmpty(List.copyOf(faults));
        // The default minimum counts only the processes on this host.
        MultiHostCheck.requireQuorum(cluster);
        return plan;
    }

    private Map<String, Integer> counts(Settings settings) {
        Map<String, Integer> counts = new TreeMap<>(Map.of(
                "data",
                data,
                "state",
                state,
                "classification",
                classification,
                "web",
                web,
                ClusterPlan.HISTORY,
                history));
        counts.replaceAll((group, count) -> {
            int max = group.equals(ClusterPlan.HISTORY) ? 1 : MAX_PROCESSES;
            if (count < 0 || count > max) {
                settings.fault("--" + group, "must be 0 to " + max + " processes, but is " + count);
            }
            return chosen.contains(group) ? Math.clamp(count, 0, max) : 0;
        });
        chosen.stream()
                .filter(group -> !counts.containsKey(group))
                .forEach(group -> settings.fault(
                        "--groups",
                        "must be one of " + String.join(", ", ClusterPlan.GROUPS) + ", but is '" + group + "'"));
        if (counts.values().stream().allMatch(count -> count == 0)) {
            settings.fault("--groups", "must include at least one process");
        }
        if (trading) {
            counts.putAll(Map.of(
                    TradingLayout.EXCHANGE, TradingLayout.NODES, TradingLayout.TRADING, 1, ClusterPlan.HISTORY, 0));
        }
        return counts;
    }

    private Map<String, String> forwarded(SettingSources sources, Settings settings) {
        Map<String, String> forwarded = new LinkedHashMap<>();
        sources.configFile().ifPresent(file -> forwarded.put("config", file));
        forwarded.putAll(sources.arguments());
        forwarded.keySet().removeAll(SUPERVISOR_KEYS);
        EmbeddedPostgres.KEYS.forEach(forwarded::remove);
        for (String key : List.of("log.file", "data.rejects.file", "data.tcp.address", "data.http.address")) {
            settings.text(key).ifPresent(value -> forwarded.put(key, value));
        }
        FEED_ADDRESSES.forEach((feed, address) -> {
            if (settings.list("data.feed", List.of()).contains(feed)) {
                forwarded.putIfAbsent("data." + feed + ".address", address);
            }
        });
        if (trading) {
            forwarded.putAll(TradingLayout.settings(settings));
        } else {
            forwarded.put("log.folder", settings.text("log.folder", "data/cluster"));
            // The cluster has no exchange.
            forwarded.putIfAbsent("history.exchange", "false");
        }
        forwarded.put(
                "classification.log-file",
                settings.text("classification.log-file")
                        .orElse(logs.resolve("results.log").toString()));
        return forwarded;
    }

    /** Redis ends last, since the processes use it until their end. */
    private static void end(Supervisor supervisor, Optional<EmbeddedRedis> redis, Optional<EmbeddedPostgres> postgres) {
        try {
            supervisor.end().get(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException timedOut) {
            supervisor.kill();
        }
        postgres.ifPresent(EmbeddedPostgres::close);
        redis.ifPresent(EmbeddedRedis::close);
    }
}
