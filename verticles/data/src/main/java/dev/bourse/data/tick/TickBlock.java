package dev.bourse.data.tick;

import dev.bourse.files.layout.FileTick;
import dev.bourse.files.record.TickSink;
import dev.bourse.market.bar.BarRecord;
import org.jspecify.annotations.Nullable;

/**
 * Up to {@link #CAPACITY} ticks in columns, passed from the thread that reads to the one that processes them. Used by
 * one thread at a time. See {@link TickSink} for the units.
 */
public final class TickBlock implements TickSink {
    /** Maximum number of ticks in a block. */
    public static final int CAPACITY = 4096;

    private final int[] instruments = new int[CAPACITY];
    private final long[] times = new long[CAPACITY];
    private final long[] prices = new long[CAPACITY];
    private final long[] sizes = new long[CAPACITY];
    private final int[] flags = new int[CAPACITY];
    private final @Nullable BarRecord[] records = new BarRecord[CAPACITY];
    private int size;

    public int size() {
        return size;
    }

    public boolean isFull() {
        return size == CAPACITY;
    }

    public int instrument(int index) {
        return instruments[index];
    }

    public long time(int index) {
        return times[index];
    }

    public long price(int index) {
        return prices[index];
    }

    public long size(int index) {
        return sizes[index];
    }

    public int flags(int index) {
        return flags[index];
    }

    /** The bar or dividend, or null for a tick. */
    public @Nullable BarRecord record(int index) {
        return records[index];
    }

    /** Appends a tick or a bar of a file. The block must not be full. */
    public void add(FileTick tick) {
        tick(tick.instrument, tick.millis(), tick.price, tick.size, tick.flags);
        records[size - 1] = tick.bar;
    }

    /** Appends a tick. The block must not be full. */
    @Override
    public void tick(int instrument, long time, long price, long tickSize, int tickFlags) {
        instruments[size] = instrument;
        times[size] = time;
        prices[size] = price;
        sizes[size] = tickSize;
        flags[size] = tickFlags;
        records[size] = null;
        size++;
    }

    /** Removes all ticks. */
    public void clear() {
        size = 0;
    }
}
