package dev.bourse.binance.market;

import dev.bourse.binance.market.SymbolMarket.TickerForm;
import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.protocol.HistoryRange;
import dev.bourse.binance.protocol.SymbolFilters;
import dev.bourse.binance.trading.PreventionMode;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.SymbolData;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Answers the public queries. It reads their parameters on the gateway's context, and the data on the market's thread.
 */
public final class MarketOperations {
    private static final List<String> ORDER_TYPES = List.of(
            "LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT");

    private static final Pattern WINDOW = Pattern.compile("^(([1-9]|[1-5][0-9])m|([1-9]|1[0-9]|2[0-3])h|[1-7]d)$");

    /** REST has the fields of a kline as a row, in this order. */
    private static final List<String> KLINE_ROW = List.of("t", "o", "h", "l", "c", "v", "T", "q", "n", "V", "Q", "B");

    private final TradingVenue venue;
    private final PublishedDepth depth;

    private interface SymbolQuery {
        Object answer(SymbolMarket symbol, long now);
    }

    public MarketOperations(TradingVenue venue, PublishedDepth depth) {
        this.venue = venue;
        this.depth = depth;
    }

    /** The symbols of {@code exchangeInfo}. */
    public List<JsonObject> symbols(BinanceParameters parameters) {
        boolean showsPermissions = parameters.flag("showPermissionSets", true);
        String permissions = parameters.text("permissions", "SPOT");
        boolean spot = permissions.startsWith("[")
                ? parameters.texts("permissions").contains("SPOT")
                : permissions.equals("SPOT");
        return chosen(parameters).stream()
                .filter(instrument -> spot)
                .map(instrument -> describe(instrument, showsPermissions))
                .toList();
    }

    /** A snapshot of the book. */
    public Action depth(BinanceParameters parameters) {
        int levels = parameters.limit(100, depth.levels());
        return ofOne(parameters, (symbol, now) -> symbol.depth(levels));
    }

    /** The stored trades. */
    public Action trades(BinanceParameters parameters, boolean aggregate) {
        HistoryRange range = HistoryRange.read(parameters, "fromId");
        return ofOne(parameters, (symbol, now) -> {
            SymbolData data = symbol.data();
            LongStream included = LongStream.range(data.oldestTradeId(), data.nextTradeId())
                    .filter(id -> !data.isCancelled(id)
                            && range.includes(id, data.trade(id).time()));
            return range.page(included.boxed()).stream()
                    .map(id -> aggregate ? symbol.shortTrade(id, true) : symbol.trade(id))
                    .toList();
        });
    }

    /** The stored klines. */
    public Action klines(BinanceParameters parameters) {
        KlineInterval interval = KlineInterval.of(parameters.text("interval"), parameters.text("timeZone", "0"));
        HistoryRange range = HistoryRange.read(parameters);
        return ofOne(
                parameters,
                (symbol, now) -> symbol.klines(interval, range, now).stream()
                        .map(kline -> KLINE_ROW.stream().map(kline::getValue).toList())
                        .toList());
    }

    public Action averagePrice(BinanceParameters parameters) {
        return ofOne(parameters, SymbolMarket::averagePrice);
    }

    /** The average prices of an instrument, by their lengths in minutes. They are 0 before the first trade. */
    public Future<Map<Integer, BigDecimal>> averagePrices(ListedInstrument instrument, Set<Integer> minutes) {
        int id = instrument.id();
        return venue.readMarket((market, now) -> minutes.stream()
                .collect(Collectors.toMap(
                        each -> each, each -> SymbolMarket.of(market, id).averageOver(each, now))));
    }

    /** The statistics of the last 24 hours. */
    public Action tickerOf24Hours(BinanceParameters parameters) {
        TickerForm form = form(parameters, TickerForm.FULL);
        return ofEach(parameters, (symbol, now) -> symbol.ticker(symbol.window("1d", now), form));
    }

    /** The statistics since midnight. */
    public Action tickerOfDay(BinanceParameters parameters) {
        TickerForm form = form(parameters, TickerForm.WINDOW);
        KlineInterval day = KlineInterval.of("1d", parameters.text("timeZone", "0"));
        return ofNamed(parameters, (symbol, now) -> symbol.ticker(symbol.current(day, now), form));
    }

    /** The statistics of a window that ends now. */
    public Action tickerOfWindow(BinanceParameters parameters) {
        TickerForm form = form(parameters, TickerForm.WINDOW);
        String size = parameters.has("windowSize") ? parameters.matching("windowSize", WINDOW) : "1d";
        return ofNamed(parameters, (symbol, now) -> symbol.ticker(symbol.window(size, now), form));
    }

    /** The last prices. */
    public Action priceTicker(BinanceParameters parameters) {
        List<JsonObject> prices = chosen(parameters).stream()
                .map(each -> JsonObject.of(
                        "symbol", each.symbol(), "price", BinanceNumbers.decimal(each.tick(), each.lastPrice())))
                .toList();
        return Action.answering(parameters.has("symbol") ? prices.getFirst() : prices);
    }

    public Action bookTicker(BinanceParameters parameters) {
        return ofEach(parameters, (symbol, now) -> symbol.bookTicker());
    }

    private Action ofOne(BinanceParameters parameters, SymbolQuery query) {
        if (!parameters.has("symbol")) {
            throw BinanceError.missing("symbol");
        }
        return ofEach(parameters, query);
    }

    private Action ofNamed(BinanceParameters parameters, SymbolQuery query) {
        if (!parameters.has("symbol") && !parameters.has("symbols")) {
            throw BinanceError.missingBoth("symbol", "symbols");
        }
        return ofEach(parameters, query);
    }

    private Action ofEach(BinanceParameters parameters, SymbolQuery query) {
        List<Integer> ids =
                chosen(parameters).stream().map(ListedInstrument::id).toList();
        boolean single = parameters.has("symbol");
        return () -> venue.readMarket((market, now) -> {
            List<Object> answers = ids.stream()
                    .map(id -> query.answer(SymbolMarket.of(market, id), now))
                    .toList();
            return single ? answers.getFirst() : answers;
        });
    }

    private List<ListedInstrument> chosen(BinanceParameters parameters) {
        List<ListedInstrument> named = named(parameters);
        if (!parameters.has("symbolStatus")) {
            return named;
        }
        String status = parameters.choice(
                "symbolStatus", BinanceError.of(-1122, "Invalid symbolStatus."), "TRADING", "HALT", "BREAK");
        List<ListedInstrument> matching = named.stream()
                .filter(instrument -> status(instrument).equals(status))
                .toList();
        if (matching.isEmpty() && parameters.has("symbol")) {
            throw BinanceError.of(-1220, "The symbol's status does not match the requested symbolStatus.");
        }
        return matching;
    }

    private List<ListedInstrument> named(BinanceParameters parameters) {
        if (!parameters.has("symbols")) {
            return parameters.has("symbol")
                    ? List.of(venue.instrument(parameters.text("symbol")))
                    : venue.instruments().stream()
                            .filter(ListedInstrument::hasDecimalPrices)
                            .toList();
        }
        if (parameters.has("symbol")) {
            throw BinanceError.badCombination("Send symbol or symbols, not both");
        }
        List<String> symbols = parameters.texts("symbols");
        if (Set.copyOf(symbols).size() < symbols.size()) {
            throw BinanceError.of(-1151, "Symbol is present multiple times in the list.");
        }
        return symbols.stream().map(venue::instrument).toList();
    }

    private static TickerForm form(BinanceParameters parameters, TickerForm full) {
        boolean mini = parameters.has("type")
                && parameters
                        .choice("type", BinanceError.of(-1139, "Invalid ticker type."), "FULL", "MINI")
                        .equals("MINI");
        return mini ? TickerForm.MINI : full;
    }

    /** An auction counts as trading, because it takes orders. */
    private static String status(ListedInstrument instrument) {
        return switch (instrument.phase()) {
            case HALTED -> "HALT";
            case CLOSED -> "BREAK";
            default -> "TRADING";
        };
    }

    private JsonObject describe(ListedInstrument instrument, boolean showsPermissions) {
        int base = Math.max(BinanceNumbers.PLACES, instrument.base().decimals());
        int quote = Math.max(BinanceNumbers.PLACES, instrument.quote().decimals());
        return JsonObject.of("symbol", instrument.symbol(), "status", status(instrument))
                .put("baseAsset", instrument.base().symbol())
                .put("baseAssetPrecision", base)
                .put("quoteAsset", instrument.quote().symbol())
                .put("quotePrecision", quote)
                .put("quoteAssetPrecision", quote)
                .put("baseCommissionPrecision", base)
                .put("quoteCommissionPrecision", quote)
                .put("orderTypes", ORDER_TYPES)
                .put("icebergAllowed", true)
                .put("ocoAllowed", true)
                .put("otoAllowed", false)
                .put("opoAllowed", false)
                .put("quoteOrderQtyMarketAllowed", true)
                .put("allowTrailingStop", true)
                .put("cancelReplaceAllowed", true)
                .put("amendAllowed", true)
                .put("pegInstructionsAllowed", false)
                .put("isSpotTradingAllowed", true)
                .put("isMarginTradingAllowed", false)
                .put("filters", new SymbolFilters(venue, instrument).documents())
                .put("permissions", List.of())
                .put("permissionSets", showsPermissions ? List.of(List.of("SPOT")) : List.of())
                .put("defaultSelfTradePreventionMode", PreventionMode.EXPIRE_MAKER.name())
                .put("allowedSelfTradePreventionModes", PreventionMode.names());
    }
}
