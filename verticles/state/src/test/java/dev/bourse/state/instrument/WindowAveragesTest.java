package dev.bourse.state.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.ByteSnapshot;
import java.nio.ByteOrder;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class WindowAveragesTest {
    private static final int BUCKETS = 60;

    @Property(tries = 200)
    void windowsThatAreRarelyReadEqualThoseThatGetEachTickAtOnce(@ForAll long seed, @ForAll boolean huge) {
        SplittableRandom random = new SplittableRandom(seed);
        WindowAverages together = new WindowAverages(BUCKETS);
        List<WindowAverage> singles = LongStream.of(1, 5, 15, 60)
                .mapToObj(minutes -> new WindowAverage(minutes * 60_000 / BUCKETS, BUCKETS))
                .toList();
        long largest = huge ? Long.MAX_VALUE / 2 : 1_000;
        long now = 1_700_000_000_000L;
        for (int tick = 0; tick < 500; tick++) {
            now += random.nextInt(random.nextInt(50) == 0 ? 4_000_000 : 200);
            long time = now - (random.nextInt(10) == 0 ? random.nextInt(5_000) : 0);
            long price = random.nextLong(-largest, largest);
            together.add(time, price);
            singles.forEach(window -> window.add(time, price));
            switch (random.nextInt(60)) {
                case 0 -> {
                    together.remove(time, price);
                    singles.forEach(window -> window.remove(time, price));
                }
                case 1 -> {
                    together.adjust(Ratio.of(2, 3));
                    singles.forEach(window -> window.adjust(Ratio.of(2, 3)));
                }
                case 2 -> assertSameAverages(together, singles);
                case 3 -> assertSameBytes(together, singles);
                default -> {}
            }
        }
        assertSameBytes(together, singles);
    }

    private static void assertSameAverages(WindowAverages together, List<WindowAverage> singles) {
        long[] record = new long[StateField.COUNT];
        together.write(1, record, 0);
        for (int index = 0; index < singles.size(); index++) {
            assertThat(record[StateField.AVERAGE_1M.ordinal() + index])
                    .isEqualTo(singles.get(index).average(1));
        }
    }

    private static void assertSameBytes(WindowAverages together, List<WindowAverage> singles) {
        ByteSnapshot found = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        ByteSnapshot expected = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        together.transfer(found);
        singles.forEach(window -> window.transfer(expected));
        assertThat(found.toByteArray()).isEqualTo(expected.toByteArray());
    }
}
