package dev.bourse.market.message;

import java.util.Arrays;

/**
 * State records of one partition, one for each tick that changed a state, in the order of the ticks. One array of longs
 * contains all records. {@link StateLayout} describes their columns.
 */
public final class StateBatch implements Batch {
    private final BatchHeader header;
    private final StateLayout layout;
    private final int stride;
    private final int[] instruments;
    private final long[] records;
    private final BarValues bars;

    /** Uses the arrays without a copy, so they must not be changed afterwards. */
    public StateBatch(BatchHeader header, StateLayout layout, int[] instruments, long[] records) {
        this(header, layout, instruments, records, BarValues.NONE);
    }

    /** A batch with the values that engines have requested from the bars. */
    public StateBatch(BatchHeader header, StateLayout layout, int[] instruments, long[] records, BarValues bars) {
        this.header = header;
        this.bars = bars;
        this.layout = layout;
        this.stride = layout.stride();
        this.instruments = instruments;
        this.records = records;
        if (records.length != instruments.length * stride) {
            throw new IllegalArgumentException(
                    records.length + " longs are not " + instruments.length + " records of " + stride);
        }
    }

    @Override
    public BatchHeader header() {
        return header;
    }

    public StateLayout layout() {
        return layout;
    }

    @Override
    public int size() {
        return instruments.length;
    }

    public int instrument(int index) {
        return instruments[index];
    }

    public long value(int index, StateField field) {
        return records[index * stride + field.ordinal()];
    }

    /** The value in a column of {@link StateLayout#column}. */
    public long value(int index, int column) {
        return records[index * stride + column];
    }

    /** Copies one record into an array. */
    public void copyRecord(int index, long[] target, int offset) {
        System.arraycopy(records, index * stride, target, offset, stride);
    }

    /** The values that engines have requested from the bars. */
    public BarValues bars() {
        return bars;
    }

    /** This batch without the bar values, which only engines need. */
    public StateBatch withoutBars() {
        return bars.inputs().isEmpty() ? this : new StateBatch(header, layout, instruments, records);
    }

    /** Whether the records come from imported history. They set the engines' classes, but cause no signals. */
    public boolean isSeed() {
        return size() > 0 && StateDecimals.isSeed(value(0, StateField.DECIMALS));
    }

    long[] records() {
        return records;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StateBatch that
                && header.equals(that.header)
                && layout.equals(that.layout)
                && Arrays.equals(instruments, that.instruments)
                && Arrays.equals(records, that.records)
                && bars.equals(that.bars);
    }

    @Override
    public int hashCode() {
        return 31 * header.hashCode() + Arrays.hashCode(instruments);
    }

    @Override
    public String toString() {
        return "StateBatch[" + header + ", " + size() + " states]";
    }
}
