package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.files.format.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A stateless adapter for a venue's market data protocol. Its parsers throw {@link IllegalArgumentException} if a
 * message is invalid or reports an error.
 */
public interface Venue {
    /** All supported venues. */
    List<Venue> ALL = List.of(new Binance(), new Coinbase(), new Kraken());

    /** The number of trades per response. All venues support this page size. */
    int PAGE = 1_000;

    /**
     * A venue's name, URLs and rate limit.
     *
     * @param name the name used in {@code data.feed}
     * @param example a symbol in the venue's notation
     * @param socket the WebSocket URL
     * @param rest the REST API's base URL
     * @param pace the average interval between requests that stays within the venue's rate limit
     */
    record Profile(String name, String example, String socket, String rest, Duration pace) {}

    /** A REST GET request and the parser for its response. */
    record Request<T>(String path, Function<JsonValue, T> reader) {}

    /** A WebSocket path and the messages to send after connecting. */
    record Subscription(String path, List<String> messages) {}

    /** Name, addresses and limits. */
    Profile profile();

    /** Builds the request for a market's reference data. */
    Request<Listing> listing(String symbol);

    /** Builds the subscription to a market's trades and order book. */
    Subscription subscription(String symbol);

    /** Parses a WebSocket message into events. Returns an empty list for unknown message types. */
    List<? extends VenueEvent> read(Listing listing, JsonValue message);

    /**
     * Builds the request that backfills trades after the given trade. The response may be in any order and may include
     * earlier trades.
     */
    Request<List<Trade>> tradesAfter(String symbol, long id, long time);

    /** Builds the request for an order book snapshot, or returns empty if the WebSocket sends one first. */
    Optional<Request<Levels>> snapshot(String symbol);
}
