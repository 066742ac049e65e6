package dev.bourse.alpaca.market;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.StockHistory;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.ActionState;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The splits, dividends and changes of the symbol of one stock, as they are now. Immutable. */
final class StockActions {
    /** Bourse has only the first four, and finds nothing for the others. */
    private static final List<String> TYPES = List.of("""
            forward_split reverse_split cash_dividend name_change unit_split stock_dividend spin_off cash_merger \
            stock_merger stock_and_cash_merger redemption worthless_removal rights_distribution partial_call \
            reorganization""".split(" ", -1));

    private final TradingCalendar calendar;
    private final String symbol;
    private final BigDecimal lot;
    private final int decimals;
    private final List<CorporateAction> actions;

    /** What multiplies the prices and the volume of the candles that have ended by a time. */
    record Factor(long time, BigDecimal price, BigDecimal volume) {}

    StockActions(ListedInstrument stock, Collection<CorporateAction> all, TradingCalendar calendar) {
        this.calendar = calendar;
        symbol = stock.symbol();
        lot = stock.lot().size();
        decimals = stock.quote().decimals();
        actions = all.stream()
                .filter(action -> action.state() == ActionState.APPLIED || action.state() == ActionState.SCHEDULED)
                .filter(action -> action.terms().kind() == ActionKind.SPLIT
                        ? action.asset() == stock.baseAssetId()
                        : action.instrument() == stock.id())
                .sorted(Comparator.comparingLong(CorporateAction::sequence))
                .toList();
    }

    static boolean isStock(ListedInstrument instrument) {
        return instrument.quote().symbol().equals(StockHistory.CURRENCY);
    }

    /** Answers {@code /v1/corporate-actions}. */
    static CallTable.Action list(TradingVenue venue, AlpacaFields query) {
        List<String> ids = query.list("ids");
        if (!ids.isEmpty() && Stream.of("symbols", "types", "start", "end").anyMatch(query::has)) {
            throw AlpacaError.invalid("ids cannot be combined with symbols, types, start or end");
        }
        List<String> symbols = query.list("symbols");
        List<String> types = types(query);
        var _ = query.choice("region", "us", "all");
        LocalDate today = venue.calendar().dateOf(AlpacaValues.instant(venue.marketMicros()));
        // The rows of this page have days for times.
        DataPage.Span days = ids.isEmpty()
                ? new DataPage.Span(
                        query.date("start").orElse(today).toEpochDay(),
                        query.date("end").orElse(today).toEpochDay() + 1)
                : new DataPage.Span(Long.MIN_VALUE, Long.MAX_VALUE);
        DataPage page = new DataPage(query, "asc", 100, 1_000);
        Collection<CorporateAction> all = venue.corporateActions();
        Set<Integer> assets = all.stream().map(CorporateAction::asset).collect(Collectors.toSet());
        page.add(
                "",
                days,
                venue.instruments().stream()
                        .filter(stock -> isStock(stock) && assets.contains(stock.baseAssetId()))
                        .filter(stock -> symbols.isEmpty() || symbols.stream().anyMatch(stock::isNamed))
                        .map(stock -> new StockActions(stock, all, venue.calendar()))
                        .flatMap(stock -> stock.actions.stream()
                                .filter(action -> types.isEmpty() || types.contains(typeOf(action)))
                                .filter(action -> ids.isEmpty() || ids.contains(idOf(action)))
                                .map(action ->
                                        new DataPage.Row(action.exDate(), action.id(), () -> stock.json(action)))));
        Map<String, List<JsonObject>> byType = page.found().getOrDefault("", List.of()).stream()
                .collect(Collectors.groupingBy(
                        action -> action.remove("type") + "s", TreeMap::new, Collectors.toList()));
        return CallTable.Action.answering(JsonObject.of("corporate_actions", byType, DataPage.TOKEN, page.nextToken()));
    }

    private static List<String> types(AlpacaFields query) {
        List<String> types = query.list("types");
        if (!TYPES.containsAll(types)) {
            throw AlpacaError.invalid("invalid types: they must be among " + String.join(", ", TYPES) + ", but are '"
                    + String.join(",", types) + "'");
        }
        return types;
    }

    /**
     * The factors of the actions that have taken effect. A dividend lowers earlier prices by its share of the close
     * before it, so that returns stay comparable.
     */
    List<Factor> factors(StockMessages stock, boolean forSplits, boolean forDividends) {
        List<Factor> splits = new ArrayList<>();
        List<Factor> factors = new ArrayList<>();
        for (CorporateAction action : actions) {
            long time = action.timeMicros();
            if (action.isApplied(ActionKind.SPLIT)) {
                BigDecimal fresh = BigDecimal.valueOf(action.terms().newShares());
                BigDecimal old = BigDecimal.valueOf(action.terms().oldShares());
                splits.add(new Factor(
                        time, old.divide(fresh, MathContext.DECIMAL128), fresh.divide(old, MathContext.DECIMAL128)));
            } else if (forDividends && action.isApplied(ActionKind.DIVIDEND)) {
                for (Candle before : stock.history().newestCandles(Period.DAY, Period.DAY.startOf(calendar, time), 1)) {
                    BigDecimal close = splits.stream()
                            .filter(split -> split.time() >= Period.DAY.endOf(calendar, before.start()))
                            .map(Factor::price)
                            .reduce(
                                    stock.data()
                                            .tick()
                                            .times(Math.max(1, before.prices().close())),
                                    BigDecimal::multiply);
                    BigDecimal rest = close.subtract(rate(action)).max(BigDecimal.ZERO);
                    factors.add(new Factor(time, rest.divide(close, MathContext.DECIMAL128), BigDecimal.ONE));
                }
            }
        }
        factors.addAll(forSplits ? splits : List.of());
        return factors;
    }

    /** A symbol stands for the stock's whole past if the stock had it on that date, and else for its own time only. */
    DataPage.Span narrow(DataPage.Span span, String name, Optional<LocalDate> asOf) {
        long from = Long.MIN_VALUE;
        long until = Long.MAX_VALUE;
        for (CorporateAction action : actions) {
            if (action.isApplied(ActionKind.SYMBOL_CHANGE)
                    && action.terms().symbol().equals(name)) {
                from = midnight(dateOf(action));
                until = Long.MAX_VALUE;
            } else if (action.isApplied(ActionKind.SYMBOL_CHANGE)
                    && action.formerSymbol().equals(name)) {
                until = midnight(dateOf(action));
            }
        }
        return asOf.map(this::midnight)
                        .filter(new DataPage.Span(from, until)::has)
                        .isPresent()
                ? span
                : new DataPage.Span(Math.max(from, span.from()), Math.min(until, span.until()));
    }

    private long midnight(LocalDate date) {
        return AlpacaValues.micros(date.atStartOfDay(calendar.zone()).toInstant());
    }

    /** Bourse has no CUSIPs, but clients require the fields. */
    private JsonObject json(CorporateAction action) {
        String type = typeOf(action);
        String date = dateOf(action).toString();
        JsonObject json = JsonObject.of("type", type, "id", idOf(action), "process_date", date);
        CorporateAction.Terms terms = action.terms();
        (type.equals("forward_split") || type.equals("cash_dividend")
                        ? List.of("cusip")
                        : List.of("old_cusip", "new_cusip"))
                .forEach(field -> json.put(field, ""));
        if (terms.kind() == ActionKind.SYMBOL_CHANGE) {
            return json.put("old_symbol", action.state() == ActionState.APPLIED ? action.formerSymbol() : symbol)
                    .put("new_symbol", terms.symbol());
        }
        json.put("symbol", symbol).put("ex_date", date).put("payable_date", date);
        return terms.kind() == ActionKind.SPLIT
                ? json.put("new_rate", terms.newShares()).put("old_rate", terms.oldShares())
                : json.put("rate", rate(action)).put("special", false).put("foreign", false);
    }

    private BigDecimal rate(CorporateAction dividend) {
        return StockMessages.plain(
                dividend.terms().perLot().movePointLeft(decimals).divide(lot, MathContext.DECIMAL64));
    }

    private static LocalDate dateOf(CorporateAction action) {
        return LocalDate.ofEpochDay(action.exDate());
    }

    private static String idOf(CorporateAction action) {
        return AlpacaIds.of(AlpacaIds.Kind.EVENT, action.id());
    }

    private static String typeOf(CorporateAction action) {
        CorporateAction.Terms terms = action.terms();
        if (terms.kind() == ActionKind.SPLIT) {
            return terms.newShares() > terms.oldShares() ? "forward_split" : "reverse_split";
        }
        return terms.kind() == ActionKind.DIVIDEND ? "cash_dividend" : "name_change";
    }
}
