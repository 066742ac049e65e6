package dev.bourse.data.venue;

import dev.bourse.files.format.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;

/** A market data event from a venue. Times are epoch milliseconds on the venue's clock. */
public sealed interface VenueEvent {
    /**
     * A trade.
     *
     * @param id increases by one with each trade in the market
     * @param buy whether the buyer was the aggressor
     */
    record Trade(long id, long time, BigDecimal price, BigDecimal size, boolean buy) implements VenueEvent {}

    /** Reports the ID of the latest trade. */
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

    /** How the receiver detects a missed order book update. */
    sealed interface Check {}

    /** The venue guarantees delivery. */
    record Unchecked() implements Check {}

    /** The levels cover this range of update numbers. Snapshots must be requested, and have a limited depth. */
    record Numbered(long first, long last) implements Check {}

    /** The order book must match a checksum after being truncated to {@code depth} levels. */
    record Checksum(int depth, Predicate<VenueBook> matches) implements Check {}
}
