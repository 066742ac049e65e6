package dev.bourse.alpaca.market;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.StockHistory;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls and streams of the Market Data API. Each call for stocks exists for a list of symbols and for one. */
public final class MarketDataCalls {
    private static final String STOCKS = "GET /v2/stocks/";
    private static final Pattern SYMBOL = Pattern.compile("[A-Z0-9][A-Z0-9._-]{0,31}");

    private final TradingVenue venue;
    private final TradingCalendar calendar;

    /** Reads the parameters of one kind of series. */
    private interface SeriesReader {
        Series read(AlpacaFields query);
    }

    /** Finds the rows of a stock, oldest first, on the market's thread. It may include some outside the span. */
    private interface Series {
        Stream<DataPage.Row> rows(StockMessages stock, StockActions actions, DataPage.Span span, long now);
    }

    /** The calls of a venue. */
    public MarketDataCalls(TradingVenue venue) {
        this.venue = venue;
        calendar = venue.calendar();
    }

    /** Adds all calls and WebSockets. */
    public void addTo(CallTable calls) {
        series(calls, "bars", query -> StockBars.read(query, calendar)::rows);
        series(calls, "trades", _ -> (stock, _, _, _) -> stock.tradeRows());
        series(calls, "quotes", _ -> (stock, _, _, _) -> stock.quoteRows());
        latest(calls, "bar", (stock, now) -> stock.latestBar(now, calendar));
        latest(calls, "trade", (stock, _) -> stock.latestTrade());
        latest(calls, "quote", (stock, _) -> stock.latestQuote());
        BiFunction<StockMessages, Long, Optional<JsonObject>> snapshot =
                (stock, now) -> Optional.of(stock.snapshot(now, calendar));
        calls.put(STOCKS + "snapshots", request -> newest(request, snapshot, found -> found))
                .put(
                        STOCKS + "{}/snapshot",
                        request -> newest(
                                request,
                                snapshot,
                                found -> only(request, found, "snapshot").put("symbol", request.variable())))
                .put("GET /v1/corporate-actions", request -> StockActions.list(venue, request.query()))
                .put("GET /v1beta1/news", this::news);
        new MarketSockets(venue).addTo(calls);
    }

    /** Whether a text has the form of a stock's symbol. */
    static boolean isSymbol(String text) {
        return SYMBOL.matcher(text).matches();
    }

    /** The stock with a symbol. A simulated market begins to trade it. */
    static Optional<ListedInstrument> listed(TradingVenue venue, String symbol) {
        try {
            return Optional.of(venue.instrument(symbol)).filter(StockActions::isStock);
        } catch (Problem unknown) {
            return Optional.empty();
        }
    }

    private void series(CallTable calls, String name, SeriesReader reader) {
        calls.put(
                        STOCKS + name,
                        request -> page(
                                request, reader, (found, token) -> JsonObject.of(name, found, DataPage.TOKEN, token)))
                .put(
                        STOCKS + "{}/" + name,
                        request -> page(
                                request,
                                reader,
                                (found, token) -> JsonObject.of(
                                        name,
                                        found.getOrDefault(request.variable(), List.of()),
                                        "symbol",
                                        request.variable(),
                                        DataPage.TOKEN,
                                        token)));
    }

    private CallTable.Action page(
            AlpacaRequest request,
            SeriesReader reader,
            BiFunction<Map<String, List<JsonObject>>, @Nullable String, JsonObject> answer) {
        AlpacaFields query = request.query();
        SortedSet<String> symbols = symbols(request);
        Series series = reader.read(query);
        Instant present = AlpacaValues.instant(venue.marketMicros());
        LocalDate today = calendar.dateOf(present);
        DataPage.Span span = DataPage.Span.read(
                query, calendar.zone(), today.atStartOfDay(calendar.zone()).toInstant());
        DataPage page = new DataPage(query, "asc", 1_000, 10_000);
        // A dash asks for the data under a symbol only, whatever the instrument was called before or after.
        boolean mapsSymbols = !query.text("asof").equals(Optional.of("-"));
        Optional<LocalDate> asOf = mapsSymbols ? query.date("asof").or(() -> Optional.of(today)) : Optional.empty();
        Collection<CorporateAction> all = venue.corporateActions();
        Map<String, StockActions> stocks = new TreeMap<>();
        symbols.stream()
                .filter(page::reaches)
                .forEach(symbol -> listed(venue, symbol)
                        .ifPresent(stock -> stocks.put(symbol, new StockActions(stock, all, calendar))));
        return () -> venue.readMarket((market, now) -> {
            stocks.forEach((symbol, actions) -> {
                if (!page.hasMore()) {
                    DataPage.Span named = actions.narrow(span, symbol, asOf);
                    market.stock(symbol)
                            .ifPresent(stock -> page.add(
                                    symbol, named, series.rows(new StockMessages(stock), actions, named, now)));
                }
            });
            return answer.apply(page.found(), page.nextToken());
        });
    }

    private void latest(CallTable calls, String name, BiFunction<StockMessages, Long, Optional<JsonObject>> value) {
        calls.put(
                        STOCKS + name + "s/latest",
                        request -> newest(request, value, found -> JsonObject.of(name + "s", found)))
                .put(
                        STOCKS + "{}/" + name + "s/latest",
                        request -> newest(
                                request,
                                value,
                                found ->
                                        JsonObject.of("symbol", request.variable(), name, only(request, found, name))));
    }

    private CallTable.Action newest(
            AlpacaRequest request,
            BiFunction<StockMessages, Long, Optional<JsonObject>> value,
            UnaryOperator<JsonObject> answer) {
        List<String> symbols = symbols(request).stream()
                .filter(symbol -> listed(venue, symbol).isPresent())
                .toList();
        return () -> venue.readMarket((market, now) -> {
                    JsonObject found = new JsonObject();
                    symbols.forEach(symbol -> market.stock(symbol)
                            .flatMap(stock -> value.apply(new StockMessages(stock), now))
                            .ifPresent(json -> found.put(symbol, json)));
                    return found;
                })
                .map(answer);
    }

    private static JsonObject only(AlpacaRequest request, JsonObject found, String name) {
        if (found.isEmpty()) {
            throw AlpacaError.of(404, "no " + name + " found for " + request.variable());
        }
        return found.getJsonObject(request.variable());
    }

    /** Also checks the feed and the currency. Both feeds are the whole market. */
    private static SortedSet<String> symbols(AlpacaRequest request) {
        AlpacaFields query = request.query();
        requireSupported(query, "feed", "sip", "iex");
        requireSupported(query, "currency", StockHistory.CURRENCY);
        List<String> symbols = request.variable().isEmpty() ? query.list("symbols") : List.of(request.variable());
        if (symbols.isEmpty()) {
            throw query.missing("symbols");
        }
        for (String symbol : symbols) {
            if (!isSymbol(symbol)) {
                throw AlpacaError.invalid("invalid symbol: " + symbol)
                        .because("A symbol consists of up to 32 uppercase"
                                + " letters, digits, dots, dashes and underscores");
            }
        }
        return new TreeSet<>(symbols);
    }

    private static void requireSupported(AlpacaFields query, String name, String... supported) {
        try {
            var _ = query.choice(name, supported);
        } catch (AlpacaError other) {
            throw other.lacking(name + "=" + query.required(name));
        }
    }

    private CallTable.Action news(AlpacaRequest request) {
        AlpacaFields query = request.query();
        Set<String> symbols = Set.copyOf(query.list("symbols"));
        DataPage.Span span = DataPage.Span.read(query, calendar.zone(), Instant.EPOCH);
        DataPage page = new DataPage(query, "desc", 10, 50);
        // A story has no content beyond its summary, so there is none to include.
        var _ = query.flag("include_content");
        boolean needsContent = query.flag("exclude_contentless");
        return () -> venue.readMarket((_, _) -> {
            page.add(
                    "",
                    span,
                    venue.news().stories().stream()
                            .filter(story -> !needsContent
                                    && (symbols.isEmpty()
                                            || story.symbols().stream().anyMatch(symbols::contains)))
                            .map(story -> new DataPage.Row(
                                    story.time(),
                                    story.id(),
                                    () -> StockMessages.story(story).put("images", List.of()))));
            return JsonObject.of("news", page.found().getOrDefault("", List.of()), DataPage.TOKEN, page.nextToken());
        });
    }
}
