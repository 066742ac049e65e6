package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.World;
import dev.bourse.data.DataOptions.BatchOptions;
import dev.bourse.state.StateOptions.Pacing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The processes and the settings of a run. Logs and windows are often tiny, so that their limits are reached.
 *
 * @param processes the groups of each process, by its name
 * @param ticksBytes size of each log of ticks
 * @param signalsBytes size of each log of signals
 */
record Deployment(
        Map<String, List<String>> processes,
        Folders folders,
        long ticksBytes,
        long signalsBytes,
        BatchOptions batches,
        Pacing pacing,
        Map<String, String> settings) {
    private static final List<String> STAGES = List.of("data", "state", "classification");

    /** Where the logs are copied. */
    enum Folders {
        SHARED,
        ONE_FOR_EACH
    }

    /** One process with all groups, and room for everything. */
    static Deployment singleProcess() {
        return new Deployment(
                Map.of("all", STAGES),
                Folders.SHARED,
                1 << 22,
                1 << 22,
                BatchOptions.DEFAULT,
                Pacing.DEFAULT,
                Map.of());
    }

    static Deployment of(World world) {
        Map<String, List<String>> processes = new TreeMap<>();
        if (world.chance(0.5)) {
            STAGES.forEach(group -> List.of(1, 2).forEach(number -> processes.put(group + number, List.of(group))));
        } else if (world.chance(0.3)) {
            STAGES.forEach(group -> processes.put(group, List.of(group)));
        } else {
            List.of("a", "b", "c").forEach(name -> processes.put(name, STAGES));
        }
        Map<String, String> settings = new TreeMap<>();
        settings.put("cluster.minimum", String.valueOf(processes.size() / 2 + 1));
        settings.put("cluster.size", String.valueOf(world.chance(0.5) ? processes.size() : 0));
        BatchOptions batches = new BatchOptions(
                BatchOptions.DEFAULT.ticks(), world.oneOf(List.of(8, 64, 2_048)), world.oneOf(List.of(1, 4, 64)));
        Pacing pacing = new Pacing(
                world.oneOf(List.of(1, 4, 32)), Duration.ofMillis(world.oneOf(List.of(100L, 1_000L, 5_000L))));
        processes.put("web", List.of("web"));
        return new Deployment(
                processes,
                world.chance(0.25) ? Folders.SHARED : Folders.ONE_FOR_EACH,
                world.oneOf(List.of(4_096L, 16_384L, 1L << 22)),
                world.oneOf(List.of(4_096L, 16_384L, 1L << 20)),
                batches,
                pacing,
                settings);
    }

    /** Two of each group run in two zones, and otherwise each process has its own host. */
    String domain(String process) {
        return process.replaceFirst(".*(\\d)", "zone-$1");
    }

    /** Readers are lite members, as in Kubernetes. */
    boolean hasData(String process) {
        return !process.equals("web");
    }
}
