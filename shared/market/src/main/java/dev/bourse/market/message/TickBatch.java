package dev.bourse.market.message;

import dev.bourse.market.bar.TickPayload;
import dev.bourse.market.snapshot.DataVersion;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Ticks of one partition in the order in which the data stage accepted them. Index {@code i} of all arrays belongs to
 * one tick. A tick has the instrument id, the instrument's own sequence from 1 without gaps, and the event time in
 * milliseconds since 1970. Price and size are in the instrument's units. {@link TickFlags} tell what the tick is.
 */
public final class TickBatch implements Batch {
    static final @Nullable TickPayload[] NO_PAYLOADS = {};

    private final int version;
    private final BatchHeader header;
    private final int[] instruments;
    private final long[] sequences;
    private final long[] times;
    private final long[] prices;
    private final long[] sizes;
    private final int[] flags;
    private @Nullable TickPayload[] payloads = NO_PAYLOADS;

    /** A batch of plain trades. */
    public TickBatch(
            BatchHeader header, int[] instruments, long[] sequences, long[] times, long[] prices, long[] sizes) {
        this(header, instruments, sequences, times, prices, sizes, new int[instruments.length]);
    }

    /** Uses the arrays without a copy, so they must not be changed afterwards. All need the same length. */
    public TickBatch(
            BatchHeader header,
            int[] instruments,
            long[] sequences,
            long[] times,
            long[] prices,
            long[] sizes,
            int[] flags) {
        this(DataVersion.ofCluster(), header, instruments, sequences, times, prices, sizes, flags);
    }

    TickBatch(
            int version,
            BatchHeader header,
            int[] instruments,
            long[] sequences,
            long[] times,
            long[] prices,
            long[] sizes,
            int[] flags) {
        int size = instruments.length;
        if (sequences.length != size
                || times.length != size
                || prices.length != size
                || sizes.length != size
                || flags.length != size) {
            throw new IllegalArgumentException("columns of different length in a batch of " + size + " ticks");
        }
        this.version = version;
        this.header = header;
        this.instruments = instruments;
        this.sequences = sequences;
        this.times = times;
        this.prices = prices;
        this.sizes = sizes;
        this.flags = flags;
    }

    /** The data version in which the batch was logged. It selects the state rules, so a replay uses the same ones. */
    public int version() {
        return version;
    }

    @Override
    public BatchHeader header() {
        return header;
    }

    @Override
    public int size() {
        return instruments.length;
    }

    /** Whether the batch consists of {@link TickFlags#SEED} ticks. */
    public boolean isSeed() {
        return flags.length > 0 && (flags[0] & TickFlags.SEED) != 0;
    }

    /** The index after the consecutive ticks that belong to the same instrument as tick {@code from}. */
    public int endOfInstrument(int from) {
        int end = from;
        while (end < instruments.length && instruments[end] == instruments[from]) {
            end++;
        }
        return end;
    }

    /** Completes the construction. The array may be shorter than the batch. */
    TickBatch with(@Nullable TickPayload[] ofEntries) {
        payloads = ofEntries;
        return this;
    }

    /** The bar, corporate action or warm-up of an entry, or null for a tick. */
    public @Nullable TickPayload payload(int index) {
        return index < payloads.length ? payloads[index] : null;
    }

    public int instrument(int index) {
        return instruments[index];
    }

    public long sequence(int index) {
        return sequences[index];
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

    @Override
    public boolean equals(Object other) {
        return other instanceof TickBatch that
                && header.equals(that.header)
                && Arrays.equals(instruments, that.instruments)
                && Arrays.equals(sequences, that.sequences)
                && Arrays.equals(times, that.times)
                && Arrays.equals(prices, that.prices)
                && Arrays.equals(sizes, that.sizes)
                && Arrays.equals(flags, that.flags)
                && Arrays.equals(BatchCodec.encodePayloads(this), BatchCodec.encodePayloads(that));
    }

    @Override
    public int hashCode() {
        return 31 * header.hashCode() + Arrays.hashCode(instruments);
    }

    @Override
    public String toString() {
        return "TickBatch[" + header + ", " + size() + " ticks]";
    }
}
