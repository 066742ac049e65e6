package dev.bourse.data.tick;

import dev.bourse.files.record.TickSink;
import dev.bourse.market.message.TickFlags;
import org.jspecify.annotations.Nullable;

/**
 * A record of a live feed: one tick, the two ticks of a quote, or the four ticks of a bar. See {@link TickSink#tick}
 * for the units.
 *
 * @param next the next tick of the same quote or bar
 */
public record LiveTick(
        int instrument,
        long time,
        long price,
        long size,
        int flags,
        @Nullable LiveTick next) {
    /** A single tick. */
    public LiveTick(int instrument, long time, long price, long size, int flags) {
        this(instrument, time, price, size, flags, null);
    }

    /** This tick, followed by the rest of its record. */
    public LiveTick followedBy(@Nullable LiveTick rest) {
        return new LiveTick(instrument, time, price, size, flags, rest);
    }

    /** The number of ticks in the record. */
    public int count() {
        return next == null ? 1 : 1 + next.count();
    }

    /** Whether the record is a bar. */
    public boolean isBar() {
        return TickFlags.isOfBar(flags);
    }

    /** The quote of this bid and an ask. */
    public LiveTick withAsk(LiveTick other) {
        return new LiveTick(instrument, time, price, size, flags | TickFlags.ASK_FOLLOWS, other);
    }
}
