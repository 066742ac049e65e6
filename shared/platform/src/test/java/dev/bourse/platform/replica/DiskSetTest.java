package dev.bourse.platform.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskSetTest {
    private final Random random = new Random(Long.getLong("bourse.seed", 1));

    @Test
    void noDomainAndNoHostHasAllReplicasIfThereIsAnother() {
        for (int round = 0; round < 2_000; round++) {
            List<Disk> disks = IntStream.range(0, random.nextInt(1, 10))
                    .mapToObj(this::disk)
                    .toList();
            DiskSet diskSet = new DiskSet(disks);
            int replicas = random.nextInt(2, 5);

            List<Disk> placed = diskSet.place("ticks-" + round, "0", replicas);

            assertThat(placed)
                    .doesNotHaveDuplicates()
                    .hasSize(Math.min(replicas, disks.size()))
                    .contains(disks.getFirst());
            for (Function<Disk, String> level : List.<Function<Disk, String>>of(Disk::domain, Disk::host)) {
                assertThat(placed.stream().map(level).distinct().count() > 1)
                        .as("%s of %s", placed, disks)
                        .isEqualTo(disks.stream().map(level).distinct().count() > 1);
            }
            assertThat(diskSet.isWellPlaced(placed, replicas)).isTrue();
            assertThat(diskSet.isWellPlaced(placed.subList(1, placed.size()), replicas))
                    .isFalse();
        }
    }

    @Test
    void replicasInOneZoneMoveWhenASecondZoneReturns() {
        List<Disk> east = List.of(new Disk("1", "a", "east", "a"), new Disk("2", "b", "east", "b"));
        DiskSet both = new DiskSet(List.of(east.get(0), east.get(1), new Disk("3", "c", "west", "c")));

        assertThat(new DiskSet(east).isWellPlaced(east, 2)).isTrue();
        assertThat(both.isWellPlaced(east, 2)).isFalse();
    }

    private Disk disk(int id) {
        int host = random.nextInt(6);
        return new Disk(String.valueOf(id), "member-" + id, "zone-" + host / 2, "host-" + host);
    }
}
