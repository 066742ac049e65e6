package dev.bourse.data.tick;

import dev.bourse.files.record.TickSink;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.DataVersion;
import org.jspecify.annotations.Nullable;

/**
 * A record of a live feed: one tick, the two ticks of a quote, or a {@link BarRecord}. See {@link TickSink#tick} for
 * the units.
 *
 * @param next the next tick of the same quote or bar
 */
public record LiveTick(
        int instrument,
        long time,
        long price,
        long size,
        int flags,
        @Nullable LiveTick next,
        @Nullable BarRecord record) {
    /** A single tick. */
    public LiveTick(int instrument, long time, long price, long size, int flags) {
        this(instrument, time, price, size, flags, null, null);
    }

    /** A bar or a corporate action. */
    public LiveTick(int instrument, BarRecord record) {
        this(instrument, record.time(), 0, 0, TickFlags.RECORD, null, record);
    }

    /**
     * A record in the cluster's data version. Version 4 has four ticks for a bar, and one for a split.
     *
     * @return null if that version cannot express the record
     */
    public static @Nullable LiveTick of(Instrument instrument, BarRecord record, RegularHours hours) {
        if (DataVersion.ofCluster() >= 5) {
            return new LiveTick(instrument.id(), record);
        }
        if (record.kind() == BarRecord.Kind.SPLIT && !record.has(BarRecord.DELETED)) {
            return new LiveTick(instrument.id(), record.start(), record.close(), record.volume(), TickFlags.SPLIT);
        }
        BarRecord bar = record.in(new Scale(
                Math.max(instrument.priceDecimals(), record.priceDecimals()),
                Math.max(instrument.sizeDecimals(), record.sizeDecimals()),
                0));
        if (!record.kind().isBar()
                || record.has(BarRecord.DELETED)
                || !bar.in(new Scale(record.priceDecimals(), record.sizeDecimals(), 0))
                        .equals(record)) {
            return null;
        }
        int flags = hours.flagsOf(bar)
                | TickFlags.extraDecimals(
                        bar.priceDecimals() - instrument.priceDecimals(),
                        bar.sizeDecimals() - instrument.sizeDecimals());
        RegularHours.Day day = hours.at(bar.time());
        long opening = bar.kind() == BarRecord.Kind.DAILY && day.minutes() > 0 ? day.open() : bar.start();
        LiveTick ticks = null;
        for (BarPrice part : BarPrice.inOrder(bar.close() >= bar.open()).reversed()) {
            long size = part == BarPrice.OPEN
                    ? BarPrice.sizeOfOpen(bar.end() - opening)
                    : part == BarPrice.CLOSE ? bar.volume() : 0;
            ticks = new LiveTick(instrument.id(), bar.time(), part.of(bar), size, flags | part.flags())
                    .followedBy(ticks);
        }
        return ticks;
    }

    /** The length of a bar in milliseconds, 0 for other records. */
    public long barMillis() {
        if (!isBar()) {
            return 0;
        }
        return record == null ? BarPrice.lengthMillis(size) : record.end() - record.start();
    }

    /** This tick, followed by the rest of its record. */
    public LiveTick followedBy(@Nullable LiveTick rest) {
        return new LiveTick(instrument, time, price, size, flags, rest, record);
    }

    /** The number of ticks in the record. */
    public int count() {
        return next == null ? 1 : 1 + next.count();
    }

    /** Whether the record is a bar. */
    public boolean isBar() {
        return record == null ? TickFlags.isOfBar(flags) : record.kind().isBar();
    }

    /** The quote of this bid and an ask. */
    public LiveTick withAsk(LiveTick other) {
        return new LiveTick(instrument, time, price, size, flags | TickFlags.ASK_FOLLOWS, other, null);
    }
}
