package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedDisk;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The faults of a run, and what a supervisor and an operator do about them. Each seed uses only some kinds, since a mix
 * of all would hide those that need a quiet system. Nothing is restarted only because it is stuck.
 */
final class TradingFaults {
    private static final long LONG_MILLIS = 20_000;

    private final World world;
    private final RaftModel raft;
    private final Builds builds;
    private final PostgresModel postgres;
    private final List<FollowingGroup> groups;
    private final Map<String, Runnable> kinds = new LinkedHashMap<>();
    /** For each process of a group, the timeline of the exchange when the process started. */
    private final Map<SimulatedProcess, Integer> timelines = new HashMap<>();
    /** When a dead process may be started again. */
    private final Map<SimulatedProcess, Long> returns = new HashMap<>();

    private final Map<FollowingGroup, SimulatedDisk> savedDisks = new HashMap<>();
    private ReportTables savedReports = new ReportTables();
    private final int opened;
    private boolean upgrading;
    private boolean calm;

    TradingFaults(World world, RaftModel raft, Builds builds, PostgresModel postgres, List<FollowingGroup> groups) {
        this.world = world;
        this.raft = raft;
        this.builds = builds;
        this.postgres = postgres;
        this.groups = groups;
        opened = raft.log.entries().size();
        kinds.put("death", () -> world.oneOf(processes()).kill());
        kinds.put(
                "death of the leader",
                () -> raft.leader().ifPresent(leader -> leader.process().kill()));
        kinds.put("pause", () -> world.oneOf(processes()).pause(outage()));
        kinds.put("partition", this::partition);
        kinds.put("loss in one direction", this::cut);
        kinds.put("slow network", this::congest);
        kinds.put("full disk", this::fillDisk);
        kinds.put(
                "torn write",
                () -> world.oneOf(groups).disk().killAtChange(world.random().nextInt(1, 8)));
        kinds.put("loss of power", this::losePower);
        kinds.put(
                "purge",
                () -> raft.nodes.stream().filter(node -> world.chance(0.8)).forEach(NodeModel::purge));
        kinds.put("node with an empty disk", this::emptyNode);
        kinds.put("outage of the archive", this::loseArchive);
        kinds.put("lost lock of the reports", postgres::dropLock);
        kinds.put("store from a backup", () -> putBack(world.oneOf(groups)));
        kinds.put("restore", this::restore);
        kinds.put("upgrade", this::upgrade);
        supervise();
    }

    /** Runs the world with faults, and then repairs the network and the disks. */
    void strikeFor(Duration time) {
        List<String> chosen = new ArrayList<>(kinds.keySet());
        chosen.removeIf(kind -> world.chance(0.5));
        world.note("faults: " + chosen);
        long pauseMillis = world.oneOf(List.of(1_500L, 4_000L, 8_000L));
        long end = world.now() + time.toNanos();
        while (world.now() < end) {
            world.runFor(world.millis(0, pauseMillis));
            if (world.chance(0.15)) {
                backUp();
            }
            if (!chosen.isEmpty()) {
                String kind = world.oneOf(chosen);
                world.note("fault: " + kind);
                world.count(kind);
                kinds.getOrDefault(kind, () -> {}).run();
            }
        }
        world.runFor(world.millis(0, 5_000));
        calm = true;
        world.network().heal();
        world.network().congest(0, Duration.ZERO);
        groups.forEach(group -> group.disk().repair());
        raft.hasArchive = true;
        if (upgrading) {
            raft.nodes.stream().filter(node -> !node.upgraded).forEach(node -> upgrade(node, true));
            groups.stream().filter(group -> !group.upgraded).forEach(group -> upgrade(group, true));
        }
    }

    /** Whether an upgrade that has begun is complete. */
    boolean hasUpgraded() {
        return !upgrading || raft.log.view().version() == builds.next;
    }

    private void supervise() {
        world.after(Duration.ofMillis(500), this::supervise);
        raft.nodes.stream().filter(node -> isDue(node.process())).forEach(NodeModel::start);
        if (isDue(postgres.process())) {
            postgres.start();
        }
        for (FollowingGroup group : groups) {
            if (isDue(group.process())) {
                group.start();
            }
            int began = timelines.computeIfAbsent(group.process(), process -> raft.timeline());
            if (group.isUp()
                    && group.endsAfterRestore()
                    && began < raft.timeline()
                    && group.failure().isPresent()) {
                world.count("gateway ends after a restore");
                group.process().kill();
            }
        }
    }

    private boolean isDue(SimulatedProcess process) {
        return !process.isAlive()
                && (calm || returns.computeIfAbsent(process, dead -> world.now() + outage().toNanos()) <= world.now());
    }

    private Duration outage() {
        return world.millis(0, world.chance(0.25) ? LONG_MILLIS : 3_000);
    }

    private List<SimulatedProcess> processes() {
        List<SimulatedProcess> all = new ArrayList<>(List.of(postgres.process()));
        raft.nodes.forEach(node -> all.add(node.process()));
        groups.forEach(group -> all.add(group.process()));
        return all;
    }

    private void partition() {
        world.network()
                .partition(processes().stream()
                        .filter(process -> world.chance(0.3))
                        .toList());
        world.after(outage(), world.network()::heal);
    }

    /** Drops the messages from the leader, or less often from the database, to some processes for a while. */
    private void cut() {
        SimulatedProcess from = world.chance(0.3)
                ? postgres.process()
                : raft.leader().orElseGet(() -> world.oneOf(raft.nodes)).process();
        processes().stream()
                .filter(to -> !to.equals(from) && world.chance(0.4))
                .forEach(to -> world.network().cut(from, to));
        world.after(outage(), world.network()::heal);
    }

    private void congest() {
        world.network().congest(0.2, world.millis(100, 3_000));
        world.after(outage(), () -> world.network().congest(0, Duration.ZERO));
    }

    private void fillDisk() {
        SimulatedDisk disk = (world.chance(0.5) ? groups.getLast() : world.oneOf(groups)).disk();
        disk.fill(world.random().nextInt(2_000));
        world.after(outage(), disk::repair);
    }

    private void losePower() {
        FollowingGroup group = world.chance(0.5) ? groups.getLast() : world.oneOf(groups);
        group.process().kill();
        group.disk().losePower();
    }

    private void emptyNode() {
        NodeModel node = world.oneOf(raft.nodes);
        node.process().kill();
        node.replaceDisk(raft.log.snapshots().size());
    }

    private void loseArchive() {
        raft.hasArchive = false;
        world.after(outage(), () -> raft.hasArchive = true);
    }

    private void backUp() {
        world.note("the stores are saved");
        savedReports = postgres.tables().copy();
        groups.forEach(group -> savedDisks.put(group, group.disk().copy()));
    }

    /** Replaces the store of a group by an older or an empty one. */
    private void putBack(FollowingGroup group) {
        boolean empty = world.chance(0.3);
        world.note(group.name + " gets " + (empty ? "an empty" : "the saved") + " store");
        if (group instanceof SimulatedReporting) {
            postgres.replace(empty ? new ReportTables() : savedReports.copy());
        } else {
            SimulatedDisk saved = savedDisks.get(group);
            group.replace(empty || saved == null ? new SimulatedDisk(world, group.name) : saved.copy());
        }
    }

    /**
     * Restores the exchange from an archive that lacks the end of the journal. Each group's store can be older or newer
     * than the archive, and its process may still be running.
     */
    private void restore() {
        int size = raft.log.entries().size();
        raft.restore(Math.max(opened, size - world.random().nextInt(world.oneOf(List.of(1, 10, 100, size)))));
        for (FollowingGroup group : groups) {
            if (world.chance(0.2)) {
                putBack(group);
            } else if (world.chance(0.3)) {
                group.process().kill();
            }
        }
    }

    /** Gives some machines the next build, and rarely one of them the earlier build again. */
    private void upgrade() {
        upgrading = true;
        raft.nodes.stream()
                .filter(node -> world.chance(node.upgraded ? 0.1 : 0.6))
                .forEach(node -> upgrade(node, !node.upgraded));
        groups.stream()
                .filter(group -> world.chance(group.upgraded ? 0.1 : 0.5))
                .forEach(group -> upgrade(group, !group.upgraded));
    }

    private static void upgrade(NodeModel node, boolean upgraded) {
        node.upgraded = upgraded;
        node.process().kill();
    }

    private static void upgrade(FollowingGroup group, boolean upgraded) {
        group.upgraded = upgraded;
        group.process().kill();
    }
}
