package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Numbered;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.files.format.JsonValue;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Binance Spot: the streams {@code trade} and {@code depth@100ms}. Changes of the book are numbered. */
final class Binance implements Venue {
    @Override
    public Profile profile() {
        return new Profile(
                "binance", "BTCUSDT", "wss://stream.binance.com", "https://api.binance.com", Duration.ofSeconds(1));
    }

    @Override
    public Request<Listing> listing(String symbol) {
        return new Request<>("/api/v3/exchangeInfo?symbol=" + symbol, answer -> {
            JsonValue filters = answer.get("symbols").get(0).get("filters");
            return new Listing(
                    symbol,
                    filter(filters, "PRICE_FILTER").get("tickSize").decimal(),
                    filter(filters, "LOT_SIZE").get("stepSize").decimal());
        });
    }

    @Override
    public Subscription subscription(String symbol) {
        String stream = symbol.toLowerCase(Locale.ROOT);
        return new Subscription("/stream?streams=" + stream + "@trade/" + stream + "@depth@100ms", List.of());
    }

    @Override
    public List<VenueEvent> read(Listing listing, JsonValue message) {
        JsonValue data = message.get("data");
        return switch (data.get("e").text()) {
            case "trade" ->
                List.of(new Trade(
                        data.get("t").whole(),
                        data.get("T").whole(),
                        data.get("p").decimal(),
                        data.get("q").decimal(),
                        data.get("m").is(false)));
            case "depthUpdate" ->
                List.of(new Levels(
                        false,
                        data.get("E").whole(),
                        Level.ofPairs(data.get("b")),
                        Level.ofPairs(data.get("a")),
                        new Numbered(data.get("U").whole(), data.get("u").whole())));
            default -> List.of();
        };
    }

    @Override
    public Request<List<Trade>> tradesAfter(String symbol, long id, long time) {
        return new Request<>(
                "/api/v3/historicalTrades?symbol=" + symbol + "&limit=" + PAGE + "&fromId=" + (id + 1),
                answer -> answer.items().map(Binance::pastTrade).toList());
    }

    @Override
    public Optional<Request<Levels>> snapshot(String symbol) {
        return Optional.of(new Request<>(
                "/api/v3/depth?symbol=" + symbol + "&limit=" + VenueBook.SNAPSHOT_DEPTH,
                answer -> new Levels(
                        true,
                        0,
                        Level.ofPairs(answer.get("bids")),
                        Level.ofPairs(answer.get("asks")),
                        new Numbered(0, answer.get("lastUpdateId").whole()))));
    }

    private static Trade pastTrade(JsonValue trade) {
        return new Trade(
                trade.get("id").whole(),
                trade.get("time").whole(),
                trade.get("price").decimal(),
                trade.get("qty").decimal(),
                trade.get("isBuyerMaker").is(false));
    }

    private static JsonValue filter(JsonValue filters, String type) {
        return filters.items()
                .filter(filter -> filter.get("filterType").is(type))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the market has no filter " + type));
    }
}
