package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.venue.ChildOrder;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.platform.api.Api;
import io.vertx.core.json.JsonObject;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** Books, child orders and executions as JSON. The API and the database have the same form. */
final class VenueJson {
    private static final int AVERAGE_DIGITS = 12;

    private VenueJson() {}

    static Api.GlobalBook book(String symbol, GlobalBook book, int depth) {
        return new Api.GlobalBook()
                .symbol(symbol)
                .time(book.time())
                .bids(levels(book.levels(true, depth)))
                .asks(levels(book.levels(false, depth)))
                .venues(book.venues().stream()
                        .map(venue -> venue(venue, book.time()))
                        .toList());
    }

    private static List<Api.GlobalLevel> levels(List<GlobalBook.Level> levels) {
        return levels.stream()
                .map(level -> new Api.GlobalLevel()
                        .price(level.price())
                        .quantity(level.quantity())
                        .venue(level.venue())
                        .ageMicros(level.age()))
                .toList();
    }

    static Api.RoutingVenue venue(VenueQuotes venue, long now) {
        Api.RoutingVenue json = new Api.RoutingVenue()
                .venue(venue.venue())
                .access(venue.access())
                .feeBps(venue.feeBps());
        return venue.access() == VenueQuotes.Access.UNAVAILABLE
                ? json
                : json.ageMicros(venue.age(now)).latencyMicros(venue.latency());
    }

    static List<Api.VenueLevel> writeQuotes(List<VenueQuotes.Quote> quotes) {
        return quotes.stream()
                .map(quote -> new Api.VenueLevel().price(quote.price()).quantity(quote.quantity()))
                .toList();
    }

    static List<VenueQuotes.Quote> readQuotes(List<Api.VenueLevel> levels) {
        return levels.stream()
                .map(level -> new VenueQuotes.Quote(level.price(), level.quantity()))
                .toList();
    }

    static List<Api.ChildOrder> writeChildren(List<ChildOrder> children) {
        return children.stream()
                .map(child -> new Api.ChildOrder()
                        .price(child.price())
                        .quantity(child.quantity())
                        .venue(child.venue()))
                .toList();
    }

    static List<ChildOrder> readChildren(List<Api.ChildOrder> children) {
        return children.stream()
                .map(child -> new ChildOrder(child.venue(), child.quantity(), child.price()))
                .toList();
    }

    static Api.ChildResult writeFills(FillTotals filled) {
        Api.ChildResult json = new Api.ChildResult()
                .filledQuantity(filled.quantity())
                .value(filled.value().stripTrailingZeros())
                .fee(filled.fee().stripTrailingZeros());
        return filled.quantity().signum() == 0
                ? json
                : json.averagePrice(filled.value()
                        .divide(filled.quantity(), new MathContext(AVERAGE_DIGITS))
                        .stripTrailingZeros());
    }

    /** Reads the fields of {@link #writeFills} from any object that has them. */
    static FillTotals readFills(JsonObject json) {
        Api.ChildResult fills = new Api.ChildResult(json);
        return new FillTotals(fills.filledQuantity(), fills.value(), fills.fee());
    }

    static <E extends Enum<E>> E constant(String wireName, Class<E> type) {
        return Enum.valueOf(type, wireName.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
