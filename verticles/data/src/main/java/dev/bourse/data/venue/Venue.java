package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.files.format.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The protocol of a venue, without any state. Readers throw {@link IllegalArgumentException} if a message is invalid or
 * reports an error.
 */
public interface Venue {
    /** All supported venues. */
    List<Venue> ALL = List.of(new Binance(), new Coinbase(), new Kraken());

    /** Trades in one answer. All venues allow this number. */
    int PAGE = 1_000;

    /**
     * The facts of a venue.
     *
     * @param name name in {@code data.feed}
     * @param example a symbol in the venue's notation
     * @param socket URL of the WebSocket
     * @param rest URL of the REST API
     * @param pace average time between two requests that stays within the venue's limits
     */
    record Profile(String name, String example, String socket, String rest, Duration pace) {}

    /** A GET request to the REST API, and the reader of its answer. */
    record Request<T>(String path, Function<JsonValue, T> reader) {}

    /** The path of a WebSocket, and the messages to send first. */
    record Subscription(String path, List<String> messages) {}

    /** Name, addresses and limits. */
    Profile profile();

    /** Requests the description of a market. */
    Request<Listing> listing(String symbol);

    /** Subscribes to the trades and the book of a market. */
    Subscription subscription(String symbol);

    /** The events in a message of the WebSocket. Unknown types of messages have none. */
    List<? extends VenueEvent> read(Listing listing, JsonValue message);

    /** Requests the trades that follow one. The answer may include earlier ones, and may have any order. */
    Request<List<Trade>> tradesAfter(String symbol, long id, long time);

    /** Requests the book. Empty if the WebSocket begins with a snapshot. */
    Optional<Request<Levels>> snapshot(String symbol);
}
