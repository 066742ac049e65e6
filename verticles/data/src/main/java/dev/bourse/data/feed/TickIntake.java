package dev.bourse.data.feed;

/** Accepts the ticks of one feed, on the context of the data verticle. */
public interface TickIntake {
    /** The result of an offer. */
    enum Result {
        /** The tick was accepted, or dropped and counted as configured. */
        ACCEPTED,
        /** There is no room. Offer the tick again after {@link Feed#resume}. */
        FULL,
        /** Another process owns the partition. */
        NOT_OWNED
    }

    /**
     * Offers a tick.
     *
     * @param firstSequence sequence of the tick if it is the first of its instrument here, 1 unless the feed numbers
     *     its ticks
     */
    Result offer(int instrument, long firstSequence, long time, long price, long size, int flags);

    /** Records the time of a trade that was accepted. Returns false if the trade is too late for its bar. */
    boolean recordTrade(int instrument, long time);

    /** The feed will send no more ticks of this partition from before {@code time}, except late ones. */
    void watermark(int partition, long time);

    /** Whether this process owns the partition of the instrument. */
    boolean owns(int instrument);
}
