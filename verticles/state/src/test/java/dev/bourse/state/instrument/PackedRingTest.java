package dev.bourse.state.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Numbers are read as they were written, however far apart they are. */
class PackedRingTest {
    @Property(tries = 200)
    void numbersAreReadExactlyWhileRowsAreAddedChangedAndDropped(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 4) int columns) {
        Random random = new Random(seed);
        PackedRing ring = new PackedRing(columns);
        ring.clear(random.nextBoolean() ? 0 : Integer.MAX_VALUE - 20);
        int maxBits = random.nextInt(1, Long.SIZE + 1);
        ArrayDeque<long[]> expected = new ArrayDeque<>();
        long[] last = new long[4];
        for (int step = 0; step < 400; step++) {
            if (expected.size() > 50 || (!expected.isEmpty() && random.nextInt(4) == 0)) {
                ring.removeFirst();
                expected.removeFirst();
            } else if (!expected.isEmpty() && random.nextInt(4) == 0) {
                int row = random.nextInt(expected.size());
                int column = random.nextInt(columns);
                long value = last[column] + distance(random, maxBits);
                ring.set(ring.first() + row, column, value);
                List.copyOf(expected).get(row)[column] = value;
            } else {
                long[] row = new long[4];
                for (int column = 0; column < columns; column++) {
                    last[column] += distance(random, maxBits);
                    row[column] = last[column];
                }
                ring.append(row[0], row[1], row[2], row[3]);
                expected.addLast(row);
            }
            assertThat(rows(ring)).as("after step %d", step).isEqualTo(rows(expected.iterator()));
        }
    }

    @Test
    void theFullRangeOf64BitsCanBeStored() {
        PackedRing ring = new PackedRing(1);
        List<Long> values = List.of(0L, Long.MAX_VALUE, Long.MIN_VALUE, -1L, 1L << 62, -(1L << 62));
        for (long value : values) {
            ring.append(value, 0, 0, 0);
        }
        List<Long> stored = new ArrayList<>();
        for (int position = ring.first(); position != ring.next(); position++) {
            stored.add(ring.get(position, 0));
        }
        assertThat(stored).isEqualTo(values);
    }

    private static long distance(Random random, int maxBits) {
        long size = random.nextLong() >>> (Long.SIZE - random.nextInt(1, maxBits + 1));
        return random.nextInt(3) == 0 ? -size : random.nextInt(3) == 0 ? 0 : size;
    }

    private static List<List<Long>> rows(PackedRing ring) {
        List<List<Long>> rows = new ArrayList<>();
        for (int position = ring.first(); position != ring.next(); position++) {
            rows.add(List.of(
                    ring.get(position, 0), ring.get(position, 1), ring.get(position, 2), ring.get(position, 3)));
        }
        return rows;
    }

    private static List<List<Long>> rows(Iterator<long[]> expected) {
        List<List<Long>> rows = new ArrayList<>();
        expected.forEachRemaining(row -> rows.add(List.of(row[0], row[1], row[2], row[3])));
        return rows;
    }
}
