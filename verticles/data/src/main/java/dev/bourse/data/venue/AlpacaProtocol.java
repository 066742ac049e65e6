package dev.bourse.data.venue;

import dev.bourse.data.venue.StockEvent.MinuteBar;
import dev.bourse.data.venue.StockEvent.Sale;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.format.SaleConditions;
import dev.bourse.market.message.TickFlags;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Alpaca's Market Data API for stocks. Readers throw {@link IllegalArgumentException} if a message is invalid or
 * reports an error.
 *
 * @param source {@code iex} or {@code sip}
 */
public record AlpacaProtocol(String source) {
    /** The free plan has only the source IEX, and 200 requests a minute. */
    public static final Venue.Profile PROFILE = new Venue.Profile(
            "alpaca",
            "AAPL",
            "wss://stream.data.alpaca.markets/v2/iex",
            "https://data.alpaca.markets",
            Duration.ofMillis(400));

    private static final Pattern UNSAFE = Pattern.compile("\\W");

    /** A page of trades, with the token of the next one, which is empty on the last. */
    record Sales(List<Sale> sales, String next) {}

    /** Corrections and cancellations come with the trades. */
    public static Venue.Subscription subscription(List<String> symbols) {
        String list = symbols.stream().collect(Collectors.joining("\",\"", "[\"", "\"]"));
        return new Venue.Subscription(
                "", List.of("{\"action\":\"subscribe\",\"trades\":" + list + ",\"quotes\":" + list + "}"));
    }

    /** Whether an item of a message confirms the subscription. */
    public static boolean confirms(JsonValue item) {
        return item.get("T").is("subscription");
    }

    /** The symbol of an item of a message, or empty. */
    public static String symbol(JsonValue item) {
        return item.get("S").text();
    }

    /** The event in an item of a message. Unknown types have none. */
    public static Optional<StockEvent> read(JsonValue item) {
        return Optional.ofNullable(
                switch (item.get("T").text()) {
                    case "t" -> sale(item);
                    case "q" -> new StockEvent.BestLevels(nanos(item), side(item, "bp", "bs"), side(item, "ap", "as"));
                    case "x" ->
                        new StockEvent.Revision(
                                id(item, "i"),
                                id(item, "i"),
                                level(item, "p", "s"),
                                StockEvent.NOTHING,
                                TickFlags.TRADE);
                    case "c" ->
                        new StockEvent.Revision(
                                id(item, "oi"),
                                id(item, "ci"),
                                level(item, "op", "os"),
                                level(item, "cp", "cs"),
                                flags(item.get("cc")));
                    case "error" ->
                        throw new IllegalArgumentException("error %.10s, %.100s"
                                .formatted(
                                        item.get("code").text(), item.get("msg").text())
                                .replaceAll("\\p{Cntrl}", " "));
                    default -> null;
                });
    }

    /** Requests the minutes from a time on, or today's if it is 0. */
    Venue.Request<List<MinuteBar>> bars(String symbol, long from) {
        return new Venue.Request<>(
                path(symbol, "bars", from) + "&timeframe=1Min&adjustment=raw",
                answer -> items(answer.get("bars"))
                        .map(bar -> new MinuteBar(
                                nanos(bar),
                                bar.get("o").decimal(),
                                bar.get("h").decimal(),
                                bar.get("l").decimal(),
                                level(bar, "c", "v")))
                        .toList());
    }

    /** Requests the trades from one time to before another. A time of 0 is no limit within today. */
    Venue.Request<Sales> sales(String symbol, long from, long until, String page) {
        return new Venue.Request<>(
                path(symbol, "trades", from)
                        + (until == 0 ? "" : "&end=" + Instant.EPOCH.plusNanos(until - 1))
                        + (page.isEmpty() ? "" : "&page_token=" + escaped(page)),
                answer -> new Sales(
                        items(answer.get("trades")).map(AlpacaProtocol::sale).toList(),
                        answer.get("next_page_token").text()));
    }

    private String path(String symbol, String series, long from) {
        return "/v2/stocks/" + symbol + "/" + series + "?limit=10000&feed=" + source
                + (from == 0 ? "" : "&start=" + Instant.EPOCH.plusNanos(from));
    }

    private static String escaped(String token) {
        return UNSAFE.matcher(token)
                .replaceAll(found ->
                        HexFormat.of().withPrefix("%").formatHex(found.group().getBytes(StandardCharsets.UTF_8)));
    }

    /** An empty list can come as null. */
    private static Stream<JsonValue> items(JsonValue list) {
        return list.isPresent() ? list.items() : Stream.of();
    }

    private static Sale sale(JsonValue trade) {
        boolean stands = !trade.get("u").is("canceled") && !trade.get("u").is("incorrect");
        Level terms = stands ? level(trade, "p", "s") : StockEvent.NOTHING;
        return new Sale(id(trade, "i"), nanos(trade), terms, flags(trade.get("c")));
    }

    /** Each exchange numbers its own trades. */
    private static String id(JsonValue item, String field) {
        return item.get("x").text() + item.get(field).decimal();
    }

    private static int flags(JsonValue conditions) {
        byte[] letters = items(conditions)
                .map(JsonValue::text)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.US_ASCII);
        return SaleConditions.flags(letters, 0, letters.length);
    }

    private static List<Level> side(JsonValue quote, String price, String size) {
        return quote.get(price).decimal().signum() == 0 ? List.of() : List.of(level(quote, price, size));
    }

    private static Level level(JsonValue item, String price, String size) {
        return new Level(
                item.get(price).decimal().stripTrailingZeros(),
                item.get(size).decimal().stripTrailingZeros());
    }

    private static long nanos(JsonValue item) {
        try {
            return ChronoUnit.NANOS.between(
                    Instant.EPOCH, Instant.parse(item.get("t").text()));
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new IllegalArgumentException(
                    "t must be a time, but is '%.60s'".formatted(item.get("t").text()), invalid);
        }
    }
}
