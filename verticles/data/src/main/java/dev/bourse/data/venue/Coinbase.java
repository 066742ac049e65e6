package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Heartbeat;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.data.venue.VenueEvent.Unchecked;
import dev.bourse.files.format.JsonValue;
import io.vertx.redis.client.Request;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Coinbase Exchange: the channels {@code matches}, {@code heartbeat} and {@code level2_batch}, which need no key. */
final class Coinbase implements Venue {
    private static final String SUBSCRIBE = """
        {"type":"subscribe","product_ids":["SYMBOL"],"channels":["matches","heartbeat","level2_batch"]}\
        """;

    @Override
    public Profile profile() {
        return new Profile(
                "coinbase",
                "BTC-USD",
                "wss://ws-feed.exchange.coinbase.com",
                "https://api.exchange.coinbase.com",
                Duration.ofMillis(250));
    }

    @Override
    public Request<Listing> listing(String symbol) {
        return new Request<>(
                "/products/" + symbol,
                product -> new Listing(
                        symbol,
                        product.get("quote_increment").decimal(),
                        product.get("base_increment").decimal()));
    }

    @Override
    public Subscription subscription(String symbol) {
        return new Subscription("/", List.of(SUBSCRIBE.replace("SYMBOL", symbol)));
    }

    @Override
    public List<VenueEvent> read(Listing listing, JsonValue message) {
        JsonValue time = message.get("time");
        return switch (message.get("type").text()) {
            case "match", "last_match" -> List.of(trade(message));
            case "heartbeat" ->
                List.of(new Heartbeat(message.get("last_trade_id").whole()));
            case "snapshot" ->
                List.of(new Levels(
                        true,
                        time.isPresent() ? time.millis() : 0,
                        levels(message.get("bids")),
                        levels(message.get("asks")),
                        new Unchecked()));
            case "l2update" ->
                List.of(new Levels(
                        false, time.millis(), changes(message, "buy"), changes(message, "sell"), new Unchecked()));
            case "error" ->
                throw new IllegalArgumentException(message.get("message").text() + ": "
                        + message.get("reason").text());
            default -> List.of();
        };
    }

    /** Pages go back in time, so {@code after} selects the trades with lower ids. */
    @Override
    public Request<List<Trade>> tradesAfter(String symbol, long id, long time) {
        return new Request<>(
                "/products/" + symbol + "/trades?limit=" + PAGE + "&after=" + (id + PAGE + 1),
                answer -> answer.items().map(Coinbase::trade).toList());
    }

    @Override
    public Optional<Request<Levels>> snapshot(String symbol) {
        return Optional.empty();
    }

    /** The side is that of the resting order. */
    private static Trade trade(JsonValue trade) {
        return new Trade(
                trade.get("trade_id").whole(),
                trade.get("time").millis(),
                trade.get("price").decimal(),
                trade.get("size").decimal(),
                trade.get("side").is("sell"));
    }

    private static List<Level> changes(JsonValue message, String side) {
        return message.get("changes")
                .items()
                .filter(change -> change.get(0).is(side))
                .map(change -> level(change.get(1), change.get(2)))
                .toList();
    }

    private static List<Level> levels(JsonValue pairs) {
        return pairs.items().map(pair -> level(pair.get(0), pair.get(1))).toList();
    }

    /**
     * Coinbase has sent negative sizes such as {@code 0.-10000}. They count as 0, because a reconnect could get the
     * same level again.
     */
    private static Level level(JsonValue price, JsonValue size) {
        return new Level(price.decimal(), size.text().contains(".-") ? BigDecimal.ZERO : size.decimal());
    }
}
