package dev.bourse.market.bar;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

final class BarColumnsTest {
    /** The kind, the flags, the decimals and the minutes are not longs. */
    private static final int NARROW = 1 | 1 << 1 | 1 << 4 | 1 << 9 | 1 << 13 | 1 << 16;

    @Property(tries = 500)
    void keepsAndEncodesEveryValueWhereverAColumnStopsBeingConstant(
            @ForAll long seed, @ForAll @IntRange(max = 60) int rows) {
        Random random = new Random(seed);
        long[][] values = new long[BarColumns.WIDTH][rows];
        for (int column = 0; column < BarColumns.WIDTH; column++) {
            int constantRows = 1 + random.nextInt(rows + 1);
            for (int row = 0; row < rows; row++) {
                long next = ((NARROW >> column) & 1) == 1 ? random.nextInt(6) : random.nextLong();
                values[column][row] = row > 0 && row < constantRows ? values[column][0] : next;
            }
        }

        BarColumns bars = new BarColumns();
        while (bars.size() < rows) {
            bars.addRows(values, bars.size(), Math.min(rows, bars.size() + 1 + random.nextInt(8)));
        }

        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < BarColumns.WIDTH; column++) {
                assertThat(BarColumns.value(bars.get(row), column)).isEqualTo(values[column][row]);
            }
        }
        assertThat(BarColumns.decode(ByteBuffer.wrap(BarColumns.encode(bars)))).isEqualTo(bars);
    }
}
