package dev.bourse.data.tick;

import dev.bourse.files.record.TickSink;
import dev.bourse.market.message.TickFlags;
import org.jspecify.annotations.Nullable;

/**
 * A record of a live feed: one tick, or the two ticks of a quote. See {@link TickSink#tick} for the units.
 *
 * @param ask the second tick if this one is the bid of a quote
 */
public record LiveTick(
        int instrument,
        long time,
        long price,
        long size,
        int flags,
        @Nullable LiveTick ask) {
    /** A single tick. */
    public LiveTick(int instrument, long time, long price, long size, int flags) {
        this(instrument, time, price, size, flags, null);
    }

    /** The quote of this bid and an ask. */
    public LiveTick withAsk(LiveTick other) {
        return new LiveTick(instrument, time, price, size, flags | TickFlags.ASK_FOLLOWS, other);
    }
}
