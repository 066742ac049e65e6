package dev.bourse.files.record;

/** Accepts ticks one at a time, in the order of the feed. */
@FunctionalInterface
public interface TickSink {
    /**
     * Accepts a tick.
     *
     * @param instrument id of the instrument
     * @param time event time in milliseconds since 1970
     * @param price of any sign, in the instrument's price units
     * @param size 0 or more, in the instrument's size units, 0 if the source has none
     * @param flags see {@link dev.bourse.market.message.TickFlags}
     */
    void tick(int instrument, long time, long price, long size, int flags);
}
