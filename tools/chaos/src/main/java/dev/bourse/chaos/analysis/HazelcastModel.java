package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.log.PartitionLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A model of Hazelcast's guarantees with the timeouts of {@code cluster.xml}. It promises nothing about data: when
 * members come and go, entries can be lost or revert to older values. It removes a dead member within a second and a
 * silent one after five. A removed member finds itself alone with some old entries, until it is merged again.
 */
final class HazelcastModel {
    static final long HEARTBEAT_TIMEOUT_MILLIS = 5_000;

    private static final Duration HEARTBEAT = Duration.ofMillis(500);
    private static final long UNCOPIED_NANOS = 20_000_000;

    private final World world;
    private final Watcher changed;
    private final List<ModelMember> removed = new ArrayList<>();
    private Side majority = new Side();
    private double indeterminate;

    /** Members that see each other, with their entries. */
    final class Side {
        final List<ModelMember> members = new ArrayList<>();
        private final Map<String, Map<Object, Object>> maps = new TreeMap<>();
        private final Map<Object, Uncopied> leases = new LinkedHashMap<>();

        Map<Object, Object> map(String name) {
            return maps.computeIfAbsent(name, first -> new LinkedHashMap<>());
        }

        /** The member that holds an entry (index 0) or its backup (index 1). Null if no member has data. */
        @Nullable
        ModelMember replica(Object key, int index) {
            int count = 0;
            for (ModelMember member : members) {
                count += member.hasData() ? 1 : 0;
            }
            int wanted = count == 0 ? -1 : Math.floorMod(key.hashCode() + index, count);
            for (ModelMember member : members) {
                if (member.hasData() && wanted-- == 0) {
                    return member;
                }
            }
            return null;
        }

        void put(String name, Object key, @Nullable Object value) {
            Object before = value == null ? map(name).remove(key) : map(name).put(key, value);
            if (name.equals(ClusterNames.LEASES) && before != null) {
                leases.put(key, new Uncopied(before, world.now()));
            }
            members.forEach(member -> member.entryChanged(name, key, value));
        }

        /** Stores what an entry processor has changed. */
        void processed(String name, Object key, Object value, Object processor) {
            put(name, key, value);
            changed.processed(name, key, value, processor);
        }

        /** Sends no events, like a lost partition or a merge that the wrong side wins. */
        private void replaceSomeEntries(Side other) {
            maps.forEach((name, entries) -> List.copyOf(entries.keySet()).forEach(key -> {
                if (world.chance(0.5)) {
                    world.count(other.map(name).containsKey(key) ? "entry reverted" : "entry lost");
                    entries.compute(key, (same, current) -> other.map(name).get(key));
                }
            }));
        }

        private void loseUncopiedLeases(ModelMember dead) {
            leases.forEach((key, change) -> {
                if (dead.equals(replica(key, 0)) && world.now() - change.nanos() < UNCOPIED_NANOS) {
                    world.count("change of a lease lost");
                    map(ClusterNames.LEASES).put(key, change.before());
                }
            });
        }
    }

    /** Is told of each value that an entry processor changes. */
    interface Watcher {
        void processed(String map, Object key, Object value, Object processor);
    }

    private record Uncopied(Object before, long nanos) {}

    HazelcastModel(World world, Watcher changed) {
        this.world = world;
        this.changed = changed;
        world.after(HEARTBEAT, this::checkHeartbeats);
    }

    /** Lets this share of all changes fail so that the caller cannot tell whether they took place. */
    void failChanges(double share) {
        indeterminate = share;
    }

    boolean failsChange() {
        return world.chance(indeterminate);
    }

    /** Whether all members are running and belong to the majority. */
    boolean isWhole() {
        return removed.isEmpty()
                && majority.members.stream().allMatch(member -> member.process().isRunning());
    }

    /** Forgets all entries and members, since all processes have died. */
    void restart() {
        majority = new Side();
        removed.clear();
    }

    void join(ModelMember member) {
        add(member);
        member.process().onDeath(() -> {
            member.side().loseUncopiedLeases(member);
            removed.remove(member);
            world.after(world.millis(20, 1_000), () -> remove(member));
        });
    }

    private void add(ModelMember member) {
        majority.members.add(member);
        member.enter(majority);
        List<ModelMember> view = List.copyOf(majority.members);
        view.stream().filter(other -> !other.equals(member)).forEach(other -> other.learn(view));
    }

    private void remove(ModelMember member) {
        if (majority.members.remove(member)) {
            world.note("the cluster removes " + member);
            if (member.hasData() && world.chance(0.3)) {
                majority.replaceSomeEntries(new Side());
            }
            world.bus().advertise(member.process(), false);
            List<ModelMember> view = List.copyOf(majority.members);
            view.forEach(other -> other.learn(view));
        }
    }

    private void checkHeartbeats() {
        world.after(HEARTBEAT, this::checkHeartbeats);
        for (ModelMember member : List.copyOf(majority.members)) {
            if (member.silentMillis(isHeard(member)) >= HEARTBEAT_TIMEOUT_MILLIS) {
                world.count("silent member removed");
                remove(member);
                if (member.process().isAlive()) {
                    removed.add(member);
                    separate(member);
                }
            }
        }
    }

    private boolean isHeard(ModelMember member) {
        int reached = 0;
        for (ModelMember other : majority.members) {
            reached += world.network().connects(member.process(), other.process()) ? 1 : 0;
        }
        return member.process().isRunning() && 2 * reached > majority.members.size();
    }

    /** The member keeps its old view for up to two seconds of its own time. */
    private void separate(ModelMember member) {
        Side alone = new Side();
        alone.members.add(member);
        majority.maps.forEach((name, entries) -> entries.forEach((key, value) -> {
            if (member.hasData() && world.chance(0.5)) {
                alone.map(name).put(key, value instanceof PartitionLog log ? PartitionLog.of(log.toBytes()) : value);
            }
        }));
        SimulatedProcess process = member.process();
        process.after(
                Duration.ZERO,
                () -> process.after(world.millis(0, 2_000), () -> {
                    world.note(member + " is alone");
                    member.enter(alone);
                    process.after(world.millis(1_000, 5_000), () -> merge(member));
                }));
    }

    private void merge(ModelMember member) {
        if (!isHeard(member) && !majority.members.isEmpty()) {
            member.process().after(world.millis(1_000, 5_000), () -> merge(member));
            return;
        }
        world.note(member + " is merged");
        if (world.chance(0.3)) {
            majority.replaceSomeEntries(member.side());
        }
        removed.remove(member);
        add(member);
        member.merged();
        member.process().after(world.millis(0, 1_000), () -> world.bus().advertise(member.process(), true));
    }
}
