package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.StockHistory;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The instruments that Alpaca's clients see as stocks: those that are quoted in US dollars. */
final class StockAssets {
    static final String CURRENCY = StockHistory.CURRENCY;
    static final String CLASS = "us_equity";
    /** Clients accept only the names of real exchanges. */
    static final String EXCHANGE = "NASDAQ";

    static final int WHOLE_BPS = 10_000;

    /** A pair of coins, or an option in the form of the Options Clearing Corporation. */
    private static final Pattern NO_STOCK = Pattern.compile(".+/.+|[A-Z]{1,6}\\d{6}[CP]\\d{8}");

    private final TradingVenue venue;

    StockAssets(TradingVenue venue) {
        this.venue = venue;
    }

    static boolean isStock(ListedInstrument instrument) {
        return instrument.quote().symbol().equals(CURRENCY) && instrument.hasDecimalPrices();
    }

    static String id(ListedInstrument stock) {
        return AlpacaIds.of(AlpacaIds.Kind.ASSET, stock.id());
    }

    static boolean isFractionable(ListedInstrument stock) {
        return stock.lot().size().compareTo(BigDecimal.ONE) < 0;
    }

    boolean isMarginable(ListedInstrument stock) {
        return !venue.isPrefunded() && stock.marginTerms().initialBps() < WHOLE_BPS;
    }

    /** The price of the last trade, 0 before the first. */
    static BigDecimal lastPrice(ListedInstrument stock) {
        return stock.tick().times(stock.lastPrice());
    }

    Stream<ListedInstrument> all() {
        return venue.instruments().stream().filter(StockAssets::isStock);
    }

    /** The stocks in which an account has or has had a position. */
    Stream<ListedInstrument> of(Account account) {
        return account.positions().keySet().stream()
                .flatMap(id -> venue.instrument(id).stream())
                .filter(StockAssets::isStock)
                .sorted(Comparator.comparing(ListedInstrument::symbol));
    }

    Optional<Asset> dollar() {
        return venue.assets().stream()
                .filter(asset -> asset.symbol().equals(CURRENCY))
                .findAny();
    }

    /** Finds a stock by its symbol or its id, or throws the given error. */
    ListedInstrument find(String name, AlpacaError unknown) {
        String symbol = AlpacaIds.parse(name)
                .filter(id -> id.kind() == AlpacaIds.Kind.ASSET)
                .flatMap(id -> venue.instrument((int) id.number()))
                .map(ListedInstrument::symbol)
                .orElse(name);
        try {
            return Optional.of(venue.instrument(symbol))
                    .filter(StockAssets::isStock)
                    .orElseThrow(() -> unknown);
        } catch (Problem notListed) {
            throw NO_STOCK.matcher(name).matches() ? unknown.lacking("options and crypto") : unknown;
        }
    }

    Action get(AlpacaRequest request) {
        return Action.answering(
                document(find(request.variable(), AlpacaError.of(404, "asset not found for " + request.variable()))));
    }

    Action list(AlpacaRequest request) {
        AlpacaFields query = request.query();
        Optional<String> status = query.choice("status", "active", "inactive");
        boolean exists = query.text("asset_class").orElse(CLASS).equals(CLASS);
        exists &= query.text("exchange").orElse(EXCHANGE).equals(EXCHANGE);
        exists &= query.list("attributes").isEmpty();
        return Action.answering((exists ? all() : Stream.<ListedInstrument>empty())
                .filter(stock -> status.map(status(stock)::equals).orElse(true))
                .map(this::document)
                .toList());
    }

    private JsonObject document(ListedInstrument stock) {
        MarginTerms margin = stock.marginTerms();
        boolean shortable = venue.canLend(stock.base());
        return new JsonObject()
                .put("id", id(stock))
                .put("class", CLASS)
                .put("exchange", EXCHANGE)
                .put("symbol", stock.symbol())
                .put("name", stock.symbol())
                .put("status", status(stock))
                .put("tradable", !stock.isDelisted())
                .put("marginable", isMarginable(stock))
                .put("maintenance_margin_requirement", BigDecimal.valueOf(margin.maintenanceBps(), 2))
                .put("margin_requirement_long", AlpacaValues.text(BigDecimal.valueOf(margin.maintenanceBps(), 2)))
                .put("margin_requirement_short", AlpacaValues.text(BigDecimal.valueOf(margin.shortMaintenanceBps(), 2)))
                .put("shortable", shortable)
                .put("easy_to_borrow", shortable)
                .put("borrow_status", shortable ? "easy_to_borrow" : "hard_to_borrow")
                .put("fractionable", isFractionable(stock))
                .put("attributes", List.of());
    }

    private static String status(ListedInstrument stock) {
        return stock.isDelisted() ? "inactive" : "active";
    }
}
