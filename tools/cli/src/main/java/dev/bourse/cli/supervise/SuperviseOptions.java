package dev.bourse.cli.supervise;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.exchange.ExchangeGroup;
import dev.bourse.history.HistoryGroup;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.process.GroupJars;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The options of {@code start all}.
 *
 * @param plan the processes
 * @param commands the command of each group, without settings
 * @param logs folder of the processes' logs
 * @param managementHost address of the management ports
 * @param webHost address of the web ports
 * @param redis the server with the configuration of all processes
 * @param database the server with users and reports, if the cluster has trading
 * @param faults errors in the options, a sentence each. The cluster must not start if there are any
 */
record SuperviseOptions(
        ClusterPlan plan,
        Map<String, List<String>> commands,
        Path logs,
        String managementHost,
        String webHost,
        SharedRedis redis,
        Optional<SharedDatabase> database,
        List<String> faults) {
    private static final int MAX_PROCESSES = 32;

    /** Settings of the supervisor, which are not passed to the processes. */
    private static final Set<String> SUPERVISOR_KEYS =
            Set.of("groups", "logs", "redis.url", "redis.folder", "trading", "database.url", "database.folder");

    /** Default addresses at which feeds listen. */
    private static final Map<String, String> FEED_ADDRESSES = Map.of("tcp", "127.0.0.1:9401", "http", "127.0.0.1:9402");

    /** Reads the options like a process reads its settings. Each group also checks its settings. */
    static SuperviseOptions from(SettingSources sources, Map<String, String> environment) {
        Settings settings = Settings.of(sources);
        List<String> groups = settings.list("groups", ClusterPlan.GROUPS);
        Path logs = settings.path("logs", Path.of("logs", "cluster"));
        List<String> faults = new ArrayList<>();
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (String group : ClusterPlan.GROUPS) {
            boolean single = group.equals(ClusterPlan.HISTORY);
            int count = settings.integer(group, single ? 1 : 2, 0, single ? 1 : MAX_PROCESSES);
            counts.put(group, groups.contains(group) ? count : 0);
        }
        groups.stream()
                .filter(group -> !ClusterPlan.GROUPS.contains(group))
                .forEach(group -> settings.fault(
                        "groups",
                        "'" + group + "' is not allowed, allowed are " + String.join(", ", ClusterPlan.GROUPS)));
        if (counts.values().stream().allMatch(count -> count == 0)) {
            settings.fault("groups", "have no process, at least one is required");
        }
        boolean trading = settings.flag("trading", false);
        if (trading) {
            counts.putAll(Map.of(
                    TradingLayout.EXCHANGE, TradingLayout.NODES, TradingLayout.TRADING, 1, ClusterPlan.HISTORY, 0));
        }
        Optional<SharedDatabase> database = trading ? Optional.of(SharedDatabase.from(settings)) : Optional.empty();
        ClusterPlan plan = ClusterPlan.of(
                counts,
                forwarded(sources, settings, logs, trading),
                settings.integer("management.port", -1, -1, 65_000),
                settings.integer("web.port", -1, -1, 65_000),
                settings.integer("cluster.minimum", -1, -1, 10_000));
        String managementHost = settings.text("management.host", "127.0.0.1");
        String webHost = settings.text("web.host", "127.0.0.1");
        SharedRedis redis = SharedRedis.from(settings);
        // Keys that are unknown here may belong to a group, which checks them itself.
        settings.faults().stream()
                .filter(fault -> !fault.contains(" is not known"))
                .forEach(faults::add);
        faults.addAll(faultsOfGroups(plan, environment));
        return new SuperviseOptions(
                plan, commands(plan, faults), logs, managementHost, webHost, redis, database, faults);
    }

    private static Map<String, String> forwarded(
            SettingSources sources, Settings settings, Path logs, boolean trading) {
        Map<String, String> forwarded = new LinkedHashMap<>();
        sources.configFile().ifPresent(file -> forwarded.put("config", file));
        sources.arguments().forEach((key, value) -> {
            if (!SUPERVISOR_KEYS.contains(key) && !ClusterPlan.GROUPS.contains(key)) {
                forwarded.put(key, value);
            }
        });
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

    private static Set<String> faultsOfGroups(ClusterPlan plan, Map<String, String> environment) {
        Set<String> faults = new LinkedHashSet<>();
        // The database starts after this check.
        Map<String, String> variables = new HashMap<>(environment);
        variables.putIfAbsent(SharedDatabase.VARIABLE, "postgresql://user:password@localhost/bourse");
        for (String group : ClusterPlan.ALL_GROUPS) {
            plan.members().stream()
                    .filter(member -> member.group().equals(group))
                    .findFirst()
                    .ifPresent(member ->
                            faults.addAll(Application.faults(member.arguments(), variables, implementation(group))));
        }
        return faults;
    }

    private static Group implementation(String group) {
        return switch (group) {
            case "data" -> new DataGroup();
            case "state" -> new StateGroup();
            case "classification" -> new ClassificationGroup();
            case ClusterPlan.HISTORY -> new HistoryGroup();
            case TradingLayout.EXCHANGE -> new ExchangeGroup();
            case TradingLayout.TRADING -> TradingGroup.withRemoteExchange();
            default -> new WebGroup();
        };
    }

    private static Map<String, List<String>> commands(ClusterPlan plan, List<String> faults) {
        String[] flags = Arrays.stream(
                        System.getProperty("bourse.java-flags", "").split(" "))
                .filter(flag -> !flag.isEmpty())
                .toArray(String[]::new);
        Map<String, List<String>> commands = new LinkedHashMap<>();
        plan.members().stream()
                .map(ClusterPlan.Member::group)
                .distinct()
                .forEach(group -> GroupJars.find(group.equals(TradingLayout.TRADING) ? "standalone" : group)
                        .ifPresentOrElse(
                                jar -> commands.put(group, JavaCommand.of(jar, flags)),
                                () -> faults.add("there is no jar of " + group + ", build it with './bourse build'")));
        // The standalone jar needs the name of its command.
        Optional.ofNullable(commands.get(TradingLayout.TRADING))
                .ifPresent(command -> command.add(TradingLayout.TRADING));
        return commands;
    }
}
