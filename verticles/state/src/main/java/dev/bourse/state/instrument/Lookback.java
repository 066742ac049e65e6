package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.StateField;
import java.util.Arrays;

/**
 * Maximum, minimum, mean and deviation of the {@code length} prices before the newest one, in the order of the ring.
 * Sums are exact. Maximum and minimum are the heads of two queues of candidates, so a tick costs the same for any
 * length. Used by one thread.
 */
final class Lookback {
    private final int length;
    private final WideSum squares = new WideSum();
    private final Candidates highs = new Candidates(true);
    private final Candidates lows = new Candidates(false);
    private final WideSum sum = new WideSum();
    private int count;

    Lookback(int length) {
        this.length = length;
    }

    /** Adds the newest tick of the ring, if there is one. Called before the next tick is appended. */
    void advance(TickRing ticks) {
        if (ticks.size() > 0) {
            enter(ticks, ticks.next() - 1, ticks.newestPrice());
        }
    }

    /** Recomputes all values after ticks in the ring have changed. */
    void rebuild(TickRing ticks) {
        sum.clear();
        count = 0;
        squares.clear();
        highs.clear();
        lows.clear();
        int newest = ticks.next() - 1;
        for (int position = newest - Math.clamp(ticks.size() - 1L, 0, length); position != newest; position++) {
            enter(ticks, position, ticks.price(position));
        }
    }

    private void enter(TickRing ticks, int position, long price) {
        if (count == length) {
            int leaving = position - length;
            long leavingPrice = ticks.price(leaving);
            sum.add(-leavingPrice);
            squares.addProduct(-leavingPrice, leavingPrice);
            highs.leave(ticks, leaving);
            lows.leave(ticks, leaving);
        } else {
            count++;
        }
        sum.add(price);
        squares.addProduct(price, price);
        highs.enter(ticks, position, price);
        lows.enter(ticks, position, price);
    }

    /** Writes the columns of {@link LookbackField}. */
    void write(long fine, long[] record, int at) {
        if (count < length) {
            Arrays.fill(record, at, at + LookbackField.COUNT, StateField.ABSENT);
            return;
        }
        record[at] = highs.extreme;
        record[at + 1] = lows.extreme;
        record[at + 2] = sum.average(length, fine);
        record[at + 3] = squares.deviation(sum, length, fine);
    }

    /** Positions of the prices that are or may become the extreme of the window, oldest first. */
    private static final class Candidates {
        private final boolean highest;
        private int[] positions = new int[4];
        private int mask = 3;
        private int first;
        private int next;

        /** The prices of the oldest and of the newest candidate. Most ticks need no others. */
        private long extreme;

        private long newest;

        Candidates(boolean highest) {
            this.highest = highest;
        }

        void clear() {
            first = 0;
            next = 0;
        }

        void leave(TickRing ticks, int position) {
            if (positions[first & mask] == position && ++first != next) {
                extreme = ticks.price(positions[first & mask]);
            }
        }

        void enter(TickRing ticks, int position, long price) {
            if (next == first || beaten(extreme, price)) {
                next = first;
                extreme = price;
            } else if (price == newest) {
                next--;
            } else {
                while (beaten(newest, price)) {
                    next--;
                    newest = ticks.price(positions[(next - 1) & mask]);
                }
            }
            newest = price;
            if (next - first > mask) {
                grow();
            }
            positions[next & mask] = position;
            next++;
        }

        private boolean beaten(long older, long price) {
            return highest ? older <= price : older >= price;
        }

        private void grow() {
            int places = (mask + 1) * 2;
            int[] grown = new int[places];
            for (int index = first; index != next; index++) {
                grown[index & (places - 1)] = positions[index & mask];
            }
            positions = grown;
            mask = places - 1;
        }
    }
}
