package dev.bourse.platform.latency;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/** Counts items in windows of 5 ms, for a little over a minute. Safe for all threads. Adding allocates nothing. */
public final class BurstWindows {
    /** The length of a window. Windows are numbered from 1970, so those of several processes can be added. */
    public static final long WINDOW_NANOS = 5_000_000;

    private static final int SLOTS = 1 << 14;

    /**
     * Each slot has the low 32 bits of its window's number and the count, so one atomic write can reuse it and count.
     */
    private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

    /** Adds items at a time in nanoseconds since 1970. */
    public void add(long timeNanos, int items) {
        long window = timeNanos / WINDOW_NANOS;
        int slot = Math.floorMod(window, SLOTS);
        long before;
        do {
            before = slots.get(slot);
        } while (!slots.compareAndSet(slot, before, (window << Integer.SIZE) + count(before, window) + items));
    }

    /** The counts of consecutive windows, beginning with the number {@code first}. */
    public List<Integer> counts(long first, int windows) {
        return LongStream.range(first, first + windows)
                .mapToObj(window -> count(slots.get(Math.floorMod(window, SLOTS)), window))
                .toList();
    }

    private static int count(long slot, long window) {
        return (int) (slot >>> Integer.SIZE) == (int) window ? (int) slot : 0;
    }
}
