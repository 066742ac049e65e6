package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Checksum;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.files.format.JsonValue;
import dev.bourse.market.instrument.Decimals;
import io.vertx.redis.client.Request;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Kraken Spot, version 2: the channels {@code trade} and {@code book}. Each change of the book has a checksum. */
final class Kraken implements Venue {
    private static final int CHECKED_LEVELS = 10;

    @Override
    public Profile profile() {
        return new Profile("kraken", "BTC/USD", "wss://ws.kraken.com", "https://api.kraken.com", Duration.ofSeconds(1));
    }

    @Override
    public Request<Listing> listing(String symbol) {
        return new Request<>(
                "/0/public/AssetPairs?pair=" + symbol,
                answer -> results(answer)
                        .findFirst()
                        .map(pair ->
                                new Listing(symbol, step(pair.get("pair_decimals")), step(pair.get("lot_decimals"))))
                        .orElseThrow(() -> new IllegalArgumentException("the response contains no pair")));
    }

    @Override
    public Subscription subscription(String symbol) {
        String trades = """
            {"method":"subscribe","params":{"channel":"trade","symbol":["%s"],"snapshot":true}}\
            """.formatted(symbol);
        String book = """
            {"method":"subscribe","params":{"channel":"book","symbol":["%s"],"depth":%s}}\
            """.formatted(symbol, VenueBook.DEPTH);
        return new Subscription("/v2", List.of(trades, book));
    }

    @Override
    public List<? extends VenueEvent> read(Listing listing, JsonValue message) {
        if (message.get("success").is(false)) {
            throw new IllegalArgumentException(message.get("error").text());
        }
        JsonValue data = message.get("data");
        boolean snapshot = message.get("type").is("snapshot");
        return switch (message.get("channel").text()) {
            case "trade" -> data.items().map(Kraken::trade).toList();
            case "book" ->
                data.items().map(book -> levels(listing, snapshot, book)).toList();
            default -> List.of();
        };
    }

    /** Pages begin after a time in nanoseconds. The next trade may have the same time as the last one. */
    @Override
    public Request<List<Trade>> tradesAfter(String symbol, long id, long time) {
        return new Request<>(
                "/0/public/Trades?pair=" + symbol + "&count=" + PAGE + "&since=" + (time - 1) * 1_000_000,
                answer -> results(answer)
                        .filter(JsonValue::isList)
                        .flatMap(JsonValue::items)
                        .map(Kraken::pastTrade)
                        .toList());
    }

    @Override
    public Optional<Request<Levels>> snapshot(String symbol) {
        return Optional.empty();
    }

    /** Errors come with status 200. The key of a result can be another name of the pair. */
    private static Stream<JsonValue> results(JsonValue answer) {
        if (!answer.get("result").isPresent()) {
            throw new IllegalArgumentException(answer.get("error").text());
        }
        return answer.get("result").items();
    }

    private static BigDecimal step(JsonValue decimals) {
        return BigDecimal.ONE.movePointLeft(Math.clamp(decimals.whole(), 0, Decimals.MAX_DECIMALS));
    }

    private static Trade trade(JsonValue trade) {
        return new Trade(
                trade.get("trade_id").whole(),
                trade.get("timestamp").millis(),
                trade.get("price").decimal(),
                trade.get("qty").decimal(),
                trade.get("side").is("buy"));
    }

    /** A row has price, size, seconds, side, type of order, remarks and id. */
    private static Trade pastTrade(JsonValue row) {
        return new Trade(
                row.get(6).whole(),
                row.get(2).decimal().movePointRight(3).longValue(),
                row.get(0).decimal(),
                row.get(1).decimal(),
                row.get(3).is("b"));
    }

    private static Levels levels(Listing listing, boolean snapshot, JsonValue data) {
        JsonValue time = data.get("timestamp");
        long expected = data.get("checksum").whole();
        // Numbers normally come with the pair's current decimals, which may differ from those of its listing.
        Predicate<VenueBook> matches = book -> checksum(book, 0, 0) == expected
                || checksum(book, listing.priceDecimals(), listing.sizeDecimals()) == expected;
        return new Levels(
                snapshot,
                time.isPresent() ? time.millis() : 0,
                side(data.get("bids")),
                side(data.get("asks")),
                new Checksum(VenueBook.DEPTH, matches));
    }

    private static List<Level> side(JsonValue levels) {
        return levels.items()
                .map(level ->
                        new Level(level.get("price").decimal(), level.get("qty").decimal()))
                .toList();
    }

    /** CRC-32 of the digits of the best asks and then the best bids, without points and leading zeros. */
    private static long checksum(VenueBook book, int priceDecimals, int sizeDecimals) {
        CRC32 crc = new CRC32();
        for (List<Level> side : List.of(book.asks(CHECKED_LEVELS), book.bids(CHECKED_LEVELS))) {
            for (Level level : side) {
                crc.update(digits(level.price(), priceDecimals));
                crc.update(digits(level.size(), sizeDecimals));
            }
        }
        return crc.getValue();
    }

    private static byte[] digits(BigDecimal number, int minDecimals) {
        return number.setScale(Math.max(minDecimals, number.scale()))
                .unscaledValue()
                .toString()
                .getBytes(StandardCharsets.US_ASCII);
    }
}
