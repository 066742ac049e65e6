package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.venue.ChildOrder;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.order.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Books, child orders and executions as JSON. The API and the database have the same form. */
final class VenueJson {
    private static final int AVERAGE_DIGITS = 12;

    private VenueJson() {}

    static JsonObject book(String symbol, GlobalBook book, int depth) {
        Function<GlobalBook.Level, JsonObject> level = each ->
                priced(each.price(), each.quantity()).put("venue", each.venue()).put("ageMicros", each.age());
        return JsonObject.of("symbol", symbol, "time", book.time())
                .put("bids", array(book.levels(true, depth), level))
                .put("asks", array(book.levels(false, depth), level))
                .put("venues", array(book.venues(), venue -> venue(venue, book.time())));
    }

    static JsonObject venue(VenueQuotes venue, long now) {
        JsonObject json =
                JsonObject.of("venue", venue.venue(), "access", Fields.word(venue.access()), "feeBps", venue.feeBps());
        return venue.access() == VenueQuotes.Access.UNAVAILABLE
                ? json
                : json.put("ageMicros", venue.age(now)).put("latencyMicros", venue.latency());
    }

    static JsonObject priced(BigDecimal price, BigDecimal quantity) {
        return JsonObject.of("price", price.toPlainString(), "quantity", quantity.toPlainString());
    }

    static List<VenueQuotes.Quote> quotes(JsonObject json, String name) {
        return list(json, name, level -> new VenueQuotes.Quote(decimal(level, "price"), decimal(level, "quantity")));
    }

    static JsonArray writeChildren(List<ChildOrder> children) {
        return array(children, child -> priced(child.price(), child.quantity()).put("venue", child.venue()));
    }

    static List<ChildOrder> readChildren(JsonObject json) {
        return list(
                json,
                "children",
                child -> new ChildOrder(child.getString("venue"), decimal(child, "quantity"), decimal(child, "price")));
    }

    static JsonObject writeFills(FillTotals filled) {
        JsonObject json = JsonObject.of("filledQuantity", filled.quantity().toPlainString())
                .put("value", shortest(filled.value()))
                .put("fee", shortest(filled.fee()));
        return filled.quantity().signum() == 0
                ? json
                : json.put(
                        "averagePrice",
                        shortest(filled.value().divide(filled.quantity(), new MathContext(AVERAGE_DIGITS))));
    }

    static FillTotals readFills(JsonObject json) {
        return new FillTotals(decimal(json, "filledQuantity"), decimal(json, "value"), decimal(json, "fee"));
    }

    static BigDecimal decimal(JsonObject json, String name) {
        return new BigDecimal(json.getString(name, "0"));
    }

    static Optional<BigDecimal> limit(JsonObject json) {
        return Optional.ofNullable(json.getString("price")).map(BigDecimal::new);
    }

    static <E extends Enum<E>> E constant(JsonObject json, String name, Class<E> type) {
        return Enum.valueOf(type, json.getString(name).toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    static void putUnlessEmpty(JsonObject json, String name, String text) {
        if (!text.isEmpty()) {
            json.put(name, text);
        }
    }

    static <T> JsonArray array(List<T> items, Function<T, JsonObject> writer) {
        return new JsonArray(items.stream().map(writer).toList());
    }

    static <T> List<T> list(JsonObject json, String name, Function<JsonObject, T> reader) {
        return json.getJsonArray(name).stream()
                .map(JsonObject.class::cast)
                .map(reader)
                .toList();
    }

    private static String shortest(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
