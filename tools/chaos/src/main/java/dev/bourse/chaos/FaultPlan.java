package dev.bourse.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The layout and the faults that a seed determines. The cluster recovers between the three rounds.
 *
 * @param single a fault without any other, which must lose nothing
 * @param rounds overlapping faults. Only the last round may destroy disks
 */
record FaultPlan(Layout layout, Fault single, List<List<Fault>> rounds) {
    /** A lite member, which holds no data. */
    static final String WEB = "web-1";

    /** The processes on each of three hosts. */
    enum Layout {
        /** The first two hosts are one zone. */
        TWO_ZONES("data-1 state-1", "classification-1 web-1", "data-2 state-2 classification-2"),
        K8S_BASE("data-1", "state-1", "classification-1 web-1"),
        THREE_HOSTS("data-1 state-1", "classification-1 data-2", "state-2 classification-2 web-1");

        @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
        private final List<List<String>> hosts;

        Layout(String... hosts) {
            this.hosts = Stream.of(hosts).map(host -> List.of(host.split(" "))).toList();
        }

        List<String> processes() {
            return hosts.stream().flatMap(List::stream).toList();
        }

        List<String> dataHolders() {
            return processes().stream().filter(name -> !name.equals(WEB)).toList();
        }

        int hostOf(String name) {
            return hosts.stream().map(host -> host.contains(name)).toList().indexOf(true);
        }

        int zoneOf(String name) {
            return hostOf(name) / 2;
        }
    }

    enum Kind {
        KILL,
        PAUSE,
        PARTITION,
        FULL_DISK,
        EMPTY_REDIS,
        LOST_DISK
    }

    /** A fault that lasts from one second of its round until another. */
    record Fault(Kind kind, List<String> targets, int from, int until) {
        @Override
        public String toString() {
            return kind + " " + targets;
        }
    }

    /** Layouts and single faults rotate, so that any six consecutive seeds cover all their combinations. */
    static FaultPlan of(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Layout layout = Layout.values()[Math.floorMod(seed, Layout.values().length)];
        List<String> victims = pick(layout.dataHolders(), 1, random);
        if (seed % 2 != 0 && layout == Layout.TWO_ZONES) {
            int zone = layout.zoneOf(victims.getFirst());
            victims = layout.dataHolders().stream()
                    .filter(name -> layout.zoneOf(name) == zone)
                    .toList();
        }
        Fault single = new Fault(seed % 2 == 0 ? Kind.FULL_DISK : Kind.LOST_DISK, victims, 0, 0);
        Kind last = random.nextBoolean() ? Kind.LOST_DISK : Kind.PARTITION;
        return new FaultPlan(layout, single, List.of(round(Kind.KILL, layout, random), round(last, layout, random)));
    }

    /** Each fault starts before the previous one ends. Durations lie on both sides of the 5 s heartbeat timeout. */
    private static List<Fault> round(Kind required, Layout layout, Random random) {
        List<Kind> others = List.of(Kind.KILL, Kind.PAUSE, Kind.PARTITION, Kind.FULL_DISK, Kind.EMPTY_REDIS);
        List<Kind> kinds = new ArrayList<>(pick(others, random.nextInt(1, 4), random));
        kinds.add(random.nextInt(kinds.size() + 1), required);
        List<Fault> faults = new ArrayList<>();
        int from = 0;
        for (Kind kind : kinds) {
            int seconds = random.nextInt(3, kind == Kind.PARTITION ? 30 : 15);
            faults.add(new Fault(kind, targets(kind, layout, random), from, from + seconds));
            from += random.nextInt(seconds);
        }
        return faults;
    }

    private static List<String> targets(Kind kind, Layout layout, Random random) {
        List<String> all = layout.processes();
        return switch (kind) {
            case KILL -> random.nextInt(5) == 0 ? all : pick(all, random.nextInt(1, all.size()), random);
            case PAUSE -> pick(all, random.nextInt(1, 3), random);
            case PARTITION -> pick(layout.hosts, 1, random).getFirst();
            case FULL_DISK, LOST_DISK -> pick(layout.dataHolders(), random.nextInt(1, 3), random);
            case EMPTY_REDIS -> List.of("redis");
        };
    }

    private static <T> List<T> pick(List<T> all, int count, Random random) {
        return random.ints(0, all.size())
                .distinct()
                .limit(count)
                .mapToObj(all::get)
                .toList();
    }
}
