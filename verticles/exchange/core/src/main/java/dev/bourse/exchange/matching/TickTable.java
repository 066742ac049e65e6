package dev.bourse.exchange.matching;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * The prices that an instrument allows, which are its <em>grid</em>: in each range of prices, the multiples of a step.
 * All numbers are ticks. Immutable, and no query allocates.
 *
 * @param ranges from the lowest price up. Without a range, every tick is allowed
 */
public record TickTable(List<Range> ranges) {
    /** The table of a new instrument. */
    public static final TickTable EVERY_TICK = new TickTable(List.of());

    /** Maximum number of ranges. The table of MiFID II has 19. */
    public static final int MAX_RANGES = 20;

    /**
     * A range of prices, which ends where the next range starts.
     *
     * @param from lowest price
     * @param step each price is a multiple of it
     */
    public record Range(long from, long step) {}

    /** Copies the ranges. */
    public TickTable {
        ranges = ranges.equals(List.of(new Range(0, 1))) ? List.of() : List.copyOf(ranges);
    }

    /** Returns the table with one step for all prices. */
    public static TickTable of(long step) {
        return new TickTable(List.of(new Range(0, step)));
    }

    /** Reads the two columns of a message, up to the last row that is not zero. */
    public static TickTable read(IntUnaryOperator starts, IntUnaryOperator steps) {
        List<Range> ranges = new ArrayList<>();
        for (int i = MAX_RANGES - 1; i >= 0; i--) {
            if (!ranges.isEmpty() || (starts.applyAsInt(i) | steps.applyAsInt(i)) != 0) {
                ranges.addFirst(new Range((long) starts.applyAsInt(i) * steps.applyAsInt(i), steps.applyAsInt(i)));
            }
        }
        return new TickTable(ranges);
    }

    /** Returns a row of the column {@code starts} of a message. The table must be valid. */
    public int startAt(int row) {
        return row < ranges.size() ? (int) (ranges.get(row).from / ranges.get(row).step) : 0;
    }

    /** Returns a row of the column {@code steps} of a message. */
    public int stepAt(int row) {
        return row < ranges.size() ? (int) ranges.get(row).step : 0;
    }

    /**
     * Returns whether the ranges ascend from 0, each starts at a multiple of its own step and of the previous step, and
     * all fit into a message.
     */
    public boolean isValid() {
        Range before = new Range(-1, 1);
        for (Range range : ranges) {
            if (range.step < 1
                    || range.from <= before.from
                    || (before.from < 0 && range.from != 0)
                    || range.from % range.step != 0
                    || range.from % before.step != 0
                    || Math.max(range.step, range.from / range.step) > Integer.MAX_VALUE) {
                return false;
            }
            before = range;
        }
        return ranges.size() <= MAX_RANGES;
    }

    /** Returns whether every tick is allowed. */
    public boolean allowsEveryTick() {
        return ranges.isEmpty();
    }

    /** Returns the step at a price. Prices below 0 have the first one. */
    public long step(long price) {
        int at = ranges.size() - 1;
        while (at > 0 && price < ranges.get(at).from) {
            at--;
        }
        return at < 0 ? 1 : ranges.get(at).step;
    }

    /** Returns the smallest step of all ranges. */
    public long smallestStep() {
        return ranges.stream().mapToLong(Range::step).min().orElse(1);
    }

    /** Returns the lowest price above 0. */
    public long lowest() {
        return step(0);
    }

    /** Returns whether a price is on the grid. 0, which stands for no price, always is. */
    public boolean contains(long price) {
        return ranges.isEmpty() || price % step(price) == 0;
    }

    /** Rounds a price down to the grid. The result can be 0. A price below 0 stays as it is. */
    public long floor(long price) {
        return ranges.isEmpty() || price < 0 ? price : price - price % step(price);
    }

    /** Rounds a price up to the grid, or down if that would overflow. A price below 0 stays as it is. */
    public long ceil(long price) {
        long below = floor(price);
        return below == price ? price : Math.max(below, below + step(price));
    }

    /** Rounds a price to the nearest one on the grid, and up in a tie. A price above 0 stays above 0. */
    public long nearest(long price) {
        long below = floor(price);
        long above = ceil(price);
        return below > 0 && price - below < above - price ? below : above;
    }
}
