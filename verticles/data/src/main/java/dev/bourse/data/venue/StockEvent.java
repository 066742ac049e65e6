package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.util.List;

/** What a broker reports about one stock. Times are nanoseconds since 1970, and flags are {@link TickFlags}. */
public sealed interface StockEvent {
    /**
     * A trade.
     *
     * @param id unique within a day, in no order
     * @param terms with the size 0 if the trade no longer stands
     */
    record Sale(String id, long time, Level terms, int flags) implements StockEvent {}

    /** New terms of an earlier trade, which can get a new id. The size 0 cancels it. */
    record Revision(String id, String newId, Level terms, int flags) implements StockEvent {}

    /** The best level of each side, if it has one. */
    record BestLevels(long time, List<Level> bid, List<Level> ask) implements StockEvent {}

    /** The trades of a minute. */
    record MinuteBar(long start, BigDecimal open, BigDecimal high, BigDecimal low, Level closeAndVolume) {}
}
