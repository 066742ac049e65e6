package dev.bourse.data.record;

/**
 * Up to {@link #CAPACITY} ticks in columns, passed from the thread that reads to the one that processes them. Used by
 * one thread at a time. See {@link TickSink} for the units.
 */
public final class TickBlock {
    /** Maximum number of ticks in a block. */
    public static final int CAPACITY = 4096;

    private final int[] instruments = new int[CAPACITY];
    private final long[] times = new long[CAPACITY];
    private final long[] prices = new long[CAPACITY];
    private final long[] sizes = new long[CAPACITY];
    private final int[] flags = new int[CAPACITY];
    private final long[] records = new long[CAPACITY];
    private int size;
    private long startByte;
    private long recordsBefore;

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

    /** Number of the record with the tick, from 1. */
    public long record(int index) {
        return records[index];
    }

    /**
     * Byte of the source from which a new reading gets all records of this block, after {@link #recordsBefore} others.
     * Both are 0 if reading has to start at the beginning.
     */
    public long startByte() {
        return startByte;
    }

    /** See {@link #startByte}. */
    public long recordsBefore() {
        return recordsBefore;
    }

    /** Sets {@link #startByte} and {@link #recordsBefore}. */
    public void startsAt(long atByte, long afterRecords) {
        startByte = atByte;
        recordsBefore = afterRecords;
    }

    /** Appends a tick. The block must not be full. */
    public void add(int instrument, long time, long price, long tickSize, int tickFlags, long record) {
        instruments[size] = instrument;
        times[size] = time;
        prices[size] = price;
        sizes[size] = tickSize;
        flags[size] = tickFlags;
        records[size] = record;
        size++;
    }

    /** Removes all ticks. */
    public void clear() {
        size = 0;
    }
}
