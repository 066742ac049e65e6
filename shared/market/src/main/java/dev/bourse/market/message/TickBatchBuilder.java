package dev.bourse.market.message;

import dev.bourse.market.bar.TickPayload;
import dev.bourse.market.bar.WarmUp;
import java.util.Arrays;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/** Collects ticks of one partition for a batch, up to its capacity. Used by one thread. */
public final class TickBatchBuilder {
    private final int capacity;
    private int[] instruments;
    private int[] flags;
    private long[] columns;
    private @Nullable TickPayload[] payloads = TickBatch.NO_PAYLOADS;
    private int size;
    private long ingestedNanos;

    /** A builder for batches of 1 to {@code capacity} ticks. */
    public TickBatchBuilder(int capacity) {
        this.capacity = capacity;
        int initial = Math.min(capacity, 16);
        instruments = new int[initial];
        flags = new int[initial];
        columns = new long[initial * 4];
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public boolean isFull() {
        return size == capacity;
    }

    public int size() {
        return size;
    }

    /** The time at which the oldest tick arrived, in nanoseconds since 1970. 0 without ticks. */
    public long ingestedNanos() {
        return ingestedNanos;
    }

    /**
     * Adds one tick. {@link TickBatch} describes the units.
     *
     * @throws IllegalStateException if the builder is full
     */
    public void add(int instrument, long sequence, long time, long price, long tickSize, int tickFlags, long nowNanos) {
        if (size == capacity) {
            throw new IllegalStateException("the batch is full with " + capacity + " ticks");
        }
        if (size == instruments.length) {
            int grown = Math.min(capacity, size * 2);
            instruments = Arrays.copyOf(instruments, grown);
            flags = Arrays.copyOf(flags, grown);
            columns = Arrays.copyOf(columns, grown * 4);
        }
        if (size == 0) {
            ingestedNanos = nowNanos;
        }
        instruments[size] = instrument;
        flags[size] = tickFlags;
        int at = size * 4;
        columns[at] = sequence;
        columns[at + 1] = time;
        columns[at + 2] = price;
        columns[at + 3] = tickSize;
        size++;
    }

    /** Gives the latest entry a payload, unless that is null. */
    public void attach(@Nullable TickPayload payload) {
        if (payload != null) {
            payloads = size > payloads.length ? Arrays.copyOf(payloads, instruments.length) : payloads;
            payloads[size - 1] = payload;
            flags[size - 1] |= payload instanceof WarmUp ? TickFlags.WARM_UP : TickFlags.RECORD;
        }
    }

    /** Replaces each sequence with a function of the instrument and that sequence, in tick order. */
    public void renumber(LongBinaryOperator sequence) {
        for (int i = 0; i < size; i++) {
            columns[i * 4] = sequence.applyAsLong(instruments[i], columns[i * 4]);
        }
    }

    /** Returns the collected ticks as a batch and empties the builder. */
    public TickBatch build(BatchHeader header) {
        long[] sequences = new long[size];
        long[] times = new long[size];
        long[] prices = new long[size];
        long[] sizes = new long[size];
        for (int i = 0, at = 0; i < size; i++, at += 4) {
            sequences[i] = columns[at];
            times[i] = columns[at + 1];
            prices[i] = columns[at + 2];
            sizes[i] = columns[at + 3];
        }
        TickBatch batch = new TickBatch(
                        header,
                        Arrays.copyOf(instruments, size),
                        sequences,
                        times,
                        prices,
                        sizes,
                        Arrays.copyOf(flags, size))
                .with(payloads);
        payloads = TickBatch.NO_PAYLOADS;
        size = 0;
        ingestedNanos = 0;
        return batch;
    }
}
