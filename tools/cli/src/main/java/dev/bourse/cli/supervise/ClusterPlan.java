package dev.bourse.cli.supervise;

import dev.bourse.platform.config.SettingSources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The processes of a cluster and their arguments. Settings of a group are passed to its processes only, all other
 * settings to every process. Names and ports are numbered, so that they differ between processes.
 *
 * @param members the processes in the order in which they are started
 */
record ClusterPlan(List<Member> members) {
    /** The groups in the order of the data flow. */
    static final List<String> GROUPS = List.of("data", "state", "classification", "web", ClusterPlan.HISTORY);

    /** The group that has one process, because only one can write to the folder. */
    static final String HISTORY = "history";

    /** The groups of the analysis and those of {@link TradingLayout}. */
    static final List<String> ALL_GROUPS =
            List.of("data", "state", "classification", "web", TradingLayout.EXCHANGE, TradingLayout.TRADING, HISTORY);

    private static final int FIRST_MANAGEMENT = 9081;
    private static final int FIRST_WEB = 8080;
    /** Files that only one process can write. The process's name is inserted into the file's name. */
    private static final List<String> FILES = List.of("log.file", "data.rejects.file", "classification.log-file");

    /** Addresses at which only one process can listen. The port is increased for each further process. */
    private static final List<String> ADDRESSES = List.of("data.tcp.address", "data.http.address");

    /** Distance between the ports of two processes of one group. */
    private static final int MANAGEMENT_STEP = 10;

    ClusterPlan {
        members = List.copyOf(members);
    }

    /**
     * A process.
     *
     * @param name the name, for example {@code data-1}
     * @param managementPort the management port, 0 for any
     * @param webPort the port of the web page, 0 for any, -1 if it has none
     * @param arguments the arguments of the process
     */
    record Member(String name, String group, int managementPort, int webPort, List<String> arguments) {
        Member {
            arguments = List.copyOf(arguments);
        }
    }

    /**
     * Creates the plan of a cluster.
     *
     * @param counts number of processes of each group
     * @param settings settings for all processes, without those that this class sets
     * @param managementPort port of the first data process, -1 for the default, 0 for any
     * @param webPort port of the first web process, -1 for the default, 0 for any
     * @param minimum number of members that a process needs to work, -1 for the majority
     */
    static ClusterPlan of(
            Map<String, Integer> counts, Map<String, String> settings, int managementPort, int webPort, int minimum) {
        int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        // The nodes of the exchange are no members of the cluster.
        int required = minimum < 0 ? majority(all - counts.getOrDefault(TradingLayout.EXCHANGE, 0)) : minimum;
        List<Member> members = new ArrayList<>();
        for (int number = 1; members.size() < all; number++) {
            for (String group : ALL_GROUPS) {
                if (number <= counts.getOrDefault(group, 0)) {
                    // The ports after that of web belong to the exchange and its services.
                    int place = group.equals(HISTORY) ? -1 : ALL_GROUPS.indexOf(group);
                    int management = port(managementPort, FIRST_MANAGEMENT, place + MANAGEMENT_STEP * (number - 1));
                    int web = group.equals("web") ? port(webPort, FIRST_WEB, number - 1) : -1;
                    members.add(member(group, number, management, web, settings, required));
                }
            }
        }
        return new ClusterPlan(members);
    }

    /** Returns the smallest number of members that only one side of a network partition can have. */
    static int majority(int members) {
        return members / 2 + 1;
    }

    /** Whether the other members can start while the processes of a group do not run. */
    boolean hasQuorumWithout(String group) {
        List<Member> others = members.stream()
                .filter(member ->
                        !member.group().equals(group) && !member.group().equals(TradingLayout.EXCHANGE))
                .toList();
        String option = "--cluster.minimum=";
        return others.stream()
                .flatMap(member -> member.arguments().stream())
                .filter(argument -> argument.startsWith(option))
                .allMatch(argument -> Integer.parseInt(argument.substring(option.length())) <= others.size());
    }

    private static Member member(
            String group, int number, int management, int web, Map<String, String> settings, int minimum) {
        String name = group + "-" + number;
        Map<String, String> own = new LinkedHashMap<>();
        settings.forEach((key, value) -> {
            if (reads(group, key)) {
                own.put(key, individual(key, value, name, number));
            }
        });

        own.put("cluster.minimum", String.valueOf(minimum));
        own.put("management.port", String.valueOf(management));
        if (group.equals(TradingLayout.EXCHANGE)) {
            own.put("exchange.node", String.valueOf(number - 1));
            own.put("cluster.join", "false");
            own.remove("log.folder");
        }
        if (web >= 0) {
            own.put("web.port", String.valueOf(web));
        }
        return new Member(name, group, management, web, SettingSources.asArguments(own));
    }

    private static boolean reads(String group, String key) {
        String section = key.split("\\.", 2)[0];
        if (section.equals(group) || (Set.of("data", HISTORY).contains(group) && TradingLayout.ADDRESS.contains(key))) {
            return true;
        }
        return TradingLayout.SECTIONS.contains(section)
                ? group.equals(TradingLayout.TRADING)
                : !GROUPS.contains(section);
    }

    private static String individual(String key, String value, String name, int number) {
        if (key.equals("exchange.directory")) {
            return Path.of(value, name).toString();
        }
        if (FILES.contains(key)) {
            int dot = value.lastIndexOf('.');
            return dot > value.lastIndexOf('/') + 1
                    ? value.substring(0, dot) + "-" + name + value.substring(dot)
                    : value + "-" + name;
        }
        int colon = value.lastIndexOf(':');
        if (ADDRESSES.contains(key) && colon > 0 && value.substring(colon + 1).matches("[1-9]\\d{0,4}")) {
            return value.substring(0, colon + 1) + (Integer.parseInt(value.substring(colon + 1)) + number - 1);
        }
        return value;
    }

    private static int port(int given, int fallback, int offset) {
        return given == 0 ? 0 : (given < 0 ? fallback : given) + offset;
    }
}
