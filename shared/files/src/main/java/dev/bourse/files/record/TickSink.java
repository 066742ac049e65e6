package dev.bourse.files.record;

/** Accepts ticks one at a time, in feed order. */
@FunctionalInterface
public interface TickSink {
    /**
     * Accepts a tick.
     *
     * @param instrument the instrument ID
     * @param time event time in milliseconds since 1970
     * @param price a scaled integer in the instrument's price units, which may be zero or negative
     * @param size a non-negative scaled integer in the instrument's size units, or 0 if the source has none
     * @param flags see {@link dev.bourse.market.message.TickFlags}
     */
    void tick(int instrument, long time, long price, long size, int flags);
}
