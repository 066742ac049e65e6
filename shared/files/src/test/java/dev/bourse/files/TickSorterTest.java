package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.layout.FileTick;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class TickSorterTest {
    @Property(tries = 20)
    void runsOnDiskGiveTheOrderOfAStableSort(@ForAll long seed, @ForAll @IntRange(min = 50, max = 6_000) int runTicks)
            throws IOException {
        Random random = new Random(seed);
        assertSorted(Stream.generate(() -> randomTick(random)).limit(5_000).toList(), runTicks);
    }

    @Test
    void ticksThatArriveInOrderAreMergedWithEarlierOnesThatFollow() throws IOException {
        Random random = new Random(1);
        List<FileTick> ticks =
                Stream.generate(() -> randomTick(random)).limit(60_000).toList();
        for (int index = 0; index < ticks.size(); index++) {
            ticks.get(index).nanos = index % 35_000;
        }

        assertSorted(ticks, 20_000);
    }

    private static void assertSorted(List<FileTick> ticks, int runTicks) throws IOException {
        List<List<Number>> merged = new ArrayList<>();

        try (TickSorter sorter = new TickSorter(runTicks)) {
            ticks.forEach(sorter::add);
            sorter.finish();
            FileTick tick = new FileTick();
            for (TickSorter.Merge merge = sorter.read(0); merge.next(tick); ) {
                merged.add(values(tick));
            }
        }

        assertThat(merged)
                .isEqualTo(ticks.stream()
                        .sorted(Comparator.<FileTick>comparingLong(tick -> tick.nanos)
                                .thenComparingLong(tick -> TickFlags.kind(tick.flags) == TickFlags.SPLIT
                                        ? -2
                                        : TickFlags.kind(tick.flags) == TickFlags.DIVIDEND ? -1 : Math.max(0, tick.id))
                                .thenComparingLong(tick -> tick.origin))
                        .map(TickSorterTest::values)
                        .toList());
    }

    private static FileTick randomTick(Random random) {
        FileTick tick = new FileTick();
        tick.nanos = random.nextLong(100);
        tick.id = random.nextLong(-2, 3);
        tick.origin = random.nextLong(3);
        tick.symbol = random.nextInt(1_000_000);
        tick.price = random.nextLong();
        tick.size = random.nextLong();
        tick.priceDecimals = random.nextInt(41);
        tick.sizeDecimals = random.nextInt(41);
        tick.flags = random.nextInt(1 << 16);
        return tick;
    }

    private static List<Number> values(FileTick tick) {
        return List.of(
                tick.nanos,
                tick.id,
                tick.origin,
                tick.symbol,
                tick.price,
                tick.size,
                tick.priceDecimals,
                tick.sizeDecimals,
                tick.flags);
    }
}
