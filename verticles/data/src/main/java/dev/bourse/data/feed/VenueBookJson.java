package dev.bourse.data.feed;

import dev.bourse.data.venue.Venue;
import dev.bourse.data.venue.VenueBook;
import dev.bourse.data.venue.VenueEvent;
import dev.bourse.data.venue.VenueMarket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The answer to a query for the book of a market: one book, or none while it is invalid. */
final class VenueBookJson {
    private VenueBookJson() {}

    static JsonArray of(Venue venue, VenueMarket market, OptionalLong latency, int depth) {
        VenueBook book = market.book();
        if (!book.isValid()) {
            return JsonArray.of();
        }
        JsonObject document = JsonObject.of("venue", venue.profile().name());
        if (book.time() > 0) {
            document.put("time", book.time() * 1_000);
        }
        latency.ifPresent(micros -> document.put("latencyMicros", micros));
        List<VenueEvent.Level> bids = book.bids(depth);
        List<VenueEvent.Level> asks = book.asks(depth);
        UnaryOperator<VenueEvent.Level> aligned =
                market.aligning(Stream.concat(bids.stream(), asks.stream()).toList());
        return JsonArray.of(document.put("bids", levels(bids.stream().map(aligned)))
                .put("asks", levels(asks.stream().map(aligned))));
    }

    private static JsonArray levels(Stream<VenueEvent.Level> levels) {
        return new JsonArray(levels.map(level -> JsonObject.of(
                        "price",
                        level.price().toPlainString(),
                        "quantity",
                        level.size().toPlainString()))
                .toList());
    }
}
