package dev.bourse.data.venue;

import dev.bourse.files.format.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;

/** What a venue reports about one market. Times are milliseconds since 1970 by the clock of the venue. */
public sealed interface VenueEvent {
    /**
     * A trade.
     *
     * @param id grows by one with each trade of the market
     * @param buy whether the buyer was the aggressor
     */
    record Trade(long id, long time, BigDecimal price, BigDecimal size, boolean buy) implements VenueEvent {}

    /** The id of the newest trade. */
    record Heartbeat(long lastTrade) implements VenueEvent {}

    /**
     * New sizes of price levels.
     *
     * @param snapshot whether the levels replace the whole book
     * @param time 0 if the message has none
     */
    record Levels(boolean snapshot, long time, List<Level> bids, List<Level> asks, Check check) implements VenueEvent {}

    /** The total size at a price. 0 removes the level. */
    record Level(BigDecimal price, BigDecimal size) {
        /** Reads {@code [[price, size], ...]}. */
        static List<Level> ofPairs(JsonValue pairs) {
            return pairs.items()
                    .map(pair -> new Level(pair.get(0).decimal(), pair.get(1).decimal()))
                    .toList();
        }
    }

    /** How a receiver notices that it has missed a change of the book. */
    sealed interface Check {}

    /** The venue guarantees delivery. */
    record Unchecked() implements Check {}

    /** The levels include the changes with these numbers. Snapshots have to be requested, and have a limited depth. */
    record Numbered(long first, long last) implements Check {}

    /** The book must pass a test after it was cut to a depth. */
    record Checksum(int depth, Predicate<VenueBook> matches) implements Check {}
}
