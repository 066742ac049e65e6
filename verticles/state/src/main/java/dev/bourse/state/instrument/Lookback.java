package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.StateField;
import java.util.Arrays;

/**
 * Maximum, minimum, mean and deviation of the {@code length} prices before the newest one, in the order of the ring.
 * Sums are exact. Prices are counted off in blocks of {@code length}, so the window is a suffix of the last whole block
 * and a prefix of the next one. The extremes of each suffix are found once, when a block is whole. So a tick costs the
 * same for any length on average, and needs no branch that depends on its price. Used by one thread.
 */
final class Lookback {
    private final int length;
    private final WideSum squares = new WideSum();
    private final WideSum sum = new WideSum();
    private int count;

    /** For each suffix of the last whole block, the positions of its maximum and its minimum in the block. */
    private char[] places = {};

    /** The number of prices since the last whole block. The next fields hold their extremes. */
    private int started;

    private long startHigh;
    private long startLow;
    private long high;
    private long low;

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
        started = 0;
        int newest = ticks.next() - 1;
        for (int position = newest - Math.clamp(ticks.size() - 1L, 0, length); position != newest; position++) {
            enter(ticks, position, ticks.price(position));
        }
    }

    private void enter(TickRing ticks, int position, long price) {
        if (count == length) {

            long leavingPrice = ticks.price(position - length);
            sum.add(-leavingPrice);
            squares.addProduct(-leavingPrice, leavingPrice);

        } else {
            count++;
        }
        sum.add(price);
        squares.addProduct(price, price);
        startHigh = started == 0 ? price : Math.max(startHigh, price);
        startLow = started == 0 ? price : Math.min(startLow, price);
        if (++started == length) {
            closeBlock(ticks, position + 1 - length);
        } else if (count == length) {
            int block = position + 1 - started - length;
            high = Math.max(startHigh, ticks.price(block + places[2 * started]));
            low = Math.min(startLow, ticks.price(block + places[2 * started + 1]));
        }
    }

    private void closeBlock(TickRing ticks, int block) {
        if (places.length == 0) {
            places = new char[2 * length];
        }
        started = 0;
        high = Long.MIN_VALUE;
        low = Long.MAX_VALUE;
        int highest = 0;
        int lowest = 0;
        for (int place = length - 1; place >= 0; place--) {
            long price = ticks.price(block + place);
            highest = price >= high ? place : highest;
            lowest = price <= low ? place : lowest;
            high = Math.max(high, price);
            low = Math.min(low, price);
            places[2 * place] = (char) highest;
            places[2 * place + 1] = (char) lowest;
        }
    }

    /** Writes the columns of {@link LookbackField}. */
    void write(long fine, long[] record, int at) {
        if (count < length) {
            Arrays.fill(record, at, at + LookbackField.COUNT, StateField.ABSENT);
            return;
        }
        record[at] = high;
        record[at + 1] = low;
        record[at + 2] = sum.average(length, fine);
        record[at + 3] = squares.deviation(sum, length, fine);
    }
}
