package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.SimulatedDisk;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Injects faults into a cluster at random times. Each seed uses only some kinds of faults, because a fault that is
 * always present hides the bugs that only appear without it. Faults overlap freely, and hit any number of processes.
 */
final class AnalysisFaults {
    /** The longest pause and the longest partition. */
    private static final long LONG_MILLIS = 25_000;

    private final World world;
    private final SimulatedCluster cluster;
    private final List<Kind> kinds = new ArrayList<>();
    private final long gapMillis;
    /** The process that gets most of the faults, so that they accumulate. Empty if faults are spread evenly. */
    private final String target;
    /**
     * Until this time, faults come in quick succession, so that they hit the creation of the first instruments, slots
     * and files.
     */
    private final long denseNanos;

    private int lostDisks;
    private boolean partitioned;
    private boolean ended;

    private enum Kind {
        KILL,
        STOP,
        PAUSE,
        PARTITION,
        LOST_MESSAGES,
        CONGESTION,
        FAILED_CHANGES,
        CLOCK_STEP,
        FULL_DISK,
        TORN_WRITE,
        KILL_ALL,
        POWER_LOSS,
        LOST_DISK
    }

    AnalysisFaults(World world, SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        for (Kind kind : Kind.values()) {
            boolean possible = kind != Kind.LOST_DISK || cluster.layout().folders() != Deployment.Folders.SHARED;
            if (possible && world.chance(0.5)) {
                kinds.add(kind);
            }
        }
        gapMillis = world.oneOf(List.of(1_000L, 3_000L, 8_000L));
        target = world.chance(0.3)
                ? world.oneOf(List.copyOf(cluster.layout().processes().keySet()))
                : "";
        denseNanos = world.chance(0.3) ? world.millis(0, 5_000).toNanos() : 0;
        if (!kinds.isEmpty()) {
            later();
        }
    }

    int lostDisks() {
        return lostDisks;
    }

    /** Begins no further fault. Those that have begun end by themselves. */
    void end() {
        world.note("the faults end");
        ended = true;
    }

    /** Some faults come in quick succession, so that they hit the failover that the previous one caused. */
    private void later() {
        long maxMillis = world.now() < denseNanos ? 400 : gapMillis;
        world.after(world.millis(0, world.chance(0.3) ? 50 : maxMillis), () -> {
            if (!ended) {
                Kind kind = world.oneOf(kinds);
                if (!cluster.instances().isEmpty() && strike(kind, victim())) {
                    world.count("fault " + kind);
                }
                later();
            }
        });
    }

    private SimulatedCluster.Instance victim() {
        return cluster.instances().stream()
                .filter(instance -> instance.process.name().equals(target) && world.chance(0.8))
                .findFirst()
                .orElseGet(() -> world.oneOf(cluster.instances()));
    }

    private boolean strike(Kind kind, SimulatedCluster.Instance victim) {
        SimulatedProcess process = victim.process;
        SimulatedDisk disk = cluster.disk(process.name());
        if (!isAllowed(kind, victim)) {
            return false;
        }
        switch (kind) {
            case KILL -> process.kill();
            case STOP -> victim.stop();
            case PAUSE -> process.pause(duration());
            case PARTITION -> partition(process);
            case LOST_MESSAGES ->
                during(
                        "messages are lost",
                        () -> world.network().lose(world.oneOf(List.of(0.02, 0.3, 1.0))),
                        () -> world.network().lose(0));
            case CONGESTION ->
                during(
                        "the network is slow",
                        () -> world.network().congest(0.2, world.millis(1, 400)),
                        () -> world.network().congest(0, Duration.ZERO));
            case FAILED_CHANGES ->
                during(
                        "changes of maps fail",
                        () -> cluster.hazelcast().failChanges(world.oneOf(List.of(0.2, 0.9))),
                        () -> cluster.hazelcast().failChanges(0));
            case CLOCK_STEP -> stepClock(process);
            case FULL_DISK ->
                during("a disk is full", () -> disk.fill(world.random().nextLong(4_096)), disk::repair);
            case TORN_WRITE ->
                during("a write kills", () -> disk.killAtChange(world.random().nextInt(1, 20)), disk::repair);
            case KILL_ALL -> killAll();
            case POWER_LOSS -> withOthers(process).forEach(this::cutPower);
            case LOST_DISK -> {
                process.kill();
                cluster.replaceDisk(process.name());
                lostDisks++;
            }
        }
        return true;
    }

    private boolean isAllowed(Kind kind, SimulatedCluster.Instance victim) {
        return switch (kind) {
            case STOP -> victim.isUp();
            case PARTITION, KILL_ALL -> !partitioned;
            // With all disks empty, the cluster would be a new one.
            case LOST_DISK -> lostDisks < 2 && victim.isUp() && cluster.layout().hasData(victim.process.name());
            case KILL,
                    PAUSE,
                    TORN_WRITE,
                    POWER_LOSS,
                    LOST_MESSAGES,
                    CONGESTION,
                    FAILED_CHANGES,
                    CLOCK_STEP,
                    FULL_DISK -> true;
        };
    }

    private List<SimulatedProcess> withOthers(SimulatedProcess victim) {
        return cluster.instances().stream()
                .map(instance -> instance.process)
                .filter(process -> process.equals(victim) || world.chance(0.25))
                .toList();
    }

    private void cutPower(SimulatedProcess victim) {
        SimulatedDisk disk = cluster.disk(victim.name());
        cluster.instances().stream()
                .filter(instance -> cluster.disk(instance.process.name()).equals(disk))
                .forEach(instance -> instance.process.kill());
        disk.losePower();
    }

    private Duration duration() {
        return world.millis(1, world.oneOf(List.of(500L, 4_000L, 8_000L, LONG_MILLIS)));
    }

    private void during(String what, Runnable begin, Runnable end) {
        Duration time = world.millis(1, 6_000);
        world.note(what + " for " + time.toMillis() + " ms");
        begin.run();
        world.after(time, end);
    }

    private void partition(SimulatedProcess process) {
        partitioned = true;
        world.network().partition(withOthers(process));
        world.after(duration(), () -> {
            partitioned = false;
            world.network().heal();
        });
    }

    private void stepClock(SimulatedProcess process) {
        Duration step = world.millis(1, world.oneOf(List.of(1_000L, 30_000L, 3 * 86_400_000L)))
                .multipliedBy(world.chance(0.5) ? 1 : -1);
        world.note("the clock of " + process + " steps by " + step.toMillis() + " ms");
        process.stepClock(step);
    }

    private void killAll() {
        cluster.instances().forEach(instance -> instance.process.kill());
        cluster.hazelcast().restart();
    }
}
