package dev.bourse.exchange.core;

import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The free numbers of records. The number that was released last is used first, because its record is most likely in
 * the CPU cache. Numbers that were never used follow in ascending order. A full array doubles its capacity. Not
 * thread-safe.
 */
final class FreeNumbers {
    private int[] free;
    private int count;
    /** The first number that was never used. */
    private int end;

    FreeNumbers(int expected) {
        free = new int[Math.max(64, expected)];
    }

    /** Returns the highest number that was ever used plus 1. */
    int end() {
        return end;
    }

    /** Returns the number that {@link #take} takes next. */
    int next() {
        return count > 0 ? free[count - 1] : end;
    }

    /** Takes the next number. */
    void take() {
        if (count > 0) {
            count--;
        } else {
            end++;
        }
    }

    /** Releases a number. */
    void release(int number) {
        if (count == free.length) {
            free = Arrays.copyOf(free, Math.multiplyExact(free.length, 2));
        }
        free[count++] = number;
    }

    /** Saves or loads the free numbers. Below {@code usedEnd}, {@code used} numbers are in use. */
    void transfer(Snapshot snapshot, int used, int usedEnd) {
        end = usedEnd;
        count = snapshot.integer("free order records", count, end - used, end - used);
        if (snapshot.isLoading()) {
            free = new int[Math.max(64, Integer.highestOneBit(Math.max(1, end)) * 2)];
        }
        snapshot.integers("free order record", free, 0, count);
    }
}
