package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.util.List;

/** What a broker reports about one stock. Times are nanoseconds since 1970, and flags are {@link TickFlags}. */
public sealed interface StockEvent {
    /** The terms of a trade that no longer stands. */
    Level NOTHING = new Level(BigDecimal.ZERO, BigDecimal.ZERO);

    /** A trade. Ids are in no order, and two trades can have the same one. */
    record Sale(String id, long time, Level terms, int flags) implements StockEvent {}

    /** New terms of an earlier trade, which can get a new id. {@link #NOTHING} cancels it. */
    record Revision(String id, String newId, Level before, Level after, int flags) implements StockEvent {}

    /** The best level of each side, if it has one. */
    record BestLevels(long time, List<Level> bid, List<Level> ask) implements StockEvent {}

    /** The trades of a minute. */
    record MinuteBar(long start, BigDecimal open, BigDecimal high, BigDecimal low, Level closeAndVolume) {}
}
