package dev.bourse.data.feed;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.BarRecord;
import java.util.function.Consumer;

/** Accepts ticks from one feed. Call it on the data verticle's context. */
public interface TickIntake {
    /** The result of an offer. */
    enum Result {
        /** The tick was accepted, or dropped and counted as configured. */
        ACCEPTED,
        /** The partition's queue is full. Offer the tick again after {@link Feed#resume}. */
        FULL,
        /** Another process owns the partition. */
        NOT_OWNED
    }

    /**
     * Offers a tick.
     *
     * @param firstSequence the sequence number to use if this is the instrument's first tick here. Pass 1 unless the
     *     feed numbers its ticks
     */
    Result offer(int instrument, long firstSequence, long time, long price, long size, int flags);

    /** Offers a bar or a corporate action. */
    Result offer(int instrument, BarRecord record);

    /** Offers all ticks in a record. If the first tick fits, the rest are accepted into the same batch. */
    default Result offer(LiveTick tick) {
        if (tick.record() != null) {
            return offer(tick.instrument(), tick.record());
        }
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

    /** Declares that any further ticks for this partition from before {@code time} are late. */
    void watermark(int partition, long time);

    /** Whether ticks are waiting for a warm-up. */
    default boolean isSeeding() {
        return false;
    }
}
