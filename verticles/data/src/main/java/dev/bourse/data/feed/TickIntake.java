package dev.bourse.data.feed;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.record.RecordVerdict;
import java.util.function.Consumer;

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

    /** Offers all ticks of a record. If there is room for the first, there is room for the others in the same batch. */
    default Result offer(LiveTick tick) {
        Result result = offer(tick.instrument(), 1, tick.time(), tick.price(), tick.size(), tick.flags());
        return result == Result.ACCEPTED && tick.next() != null ? offer(tick.next()) : result;
    }

    /**
     * Compares a vendor's record with the earlier ones of its instrument, and offers it if it can take effect.
     *
     * @param outcome receives the verdict if the result is {@link Result#ACCEPTED}
     */
    Result admit(LiveTick tick, Consumer<RecordVerdict> outcome);

    /** Whether all feeds of the process {@linkplain Feed#isForVendors are for vendors}. */
    boolean hasOnlyVendors();

    /** The feed will send no more ticks of this partition from before {@code time}, except late ones. */
    void watermark(int partition, long time);

    /** Whether ticks are waiting behind seeds from the imported history. */
    default boolean isSeeding() {
        return false;
    }

    /** Whether this process owns the partition of the instrument. */
    boolean owns(int instrument);
}
