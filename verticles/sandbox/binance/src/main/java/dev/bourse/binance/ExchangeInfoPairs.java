package dev.bourse.binance;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Translates the symbols of Binance's {@code exchangeInfo} into instruments of a sandbox's scenario. */
final class ExchangeInfoPairs {

    /**
     * As Binance had them in September 2024: base, quote, tick, step, the highest price, the largest quantity, that of
     * a market order, and the least value.
     */
    private static final String USUAL_PAIRS = """
            BTC  USDT 0.01       0.00001 1000000 9000        129         5
            ETH  USDT 0.01       0.0001  1000000 9000        3125        5
            BNB  USDT 0.1        0.001   100000  900000      4883        5
            SOL  USDT 0.01       0.001   10000   90000       64306       5
            XRP  USDT 0.0001     1       10000   9222449     4886361     5
            ADA  USDT 0.0001     0.1     1000    900000      1922825     5
            DOGE USDT 0.00001    1       1000    9000000     19499637    1
            TRX  USDT 0.0001     0.1     1000    9000000     6926732     5
            LINK USDT 0.01       0.01    10000   90000       79751       5
            LTC  USDT 0.01       0.001   100000  90000       16571       5
            AVAX USDT 0.01       0.01    10000   90000       40749       5
            DOT  USDT 0.001      0.01    10000   90000       133560      5
            SHIB USDT 0.00000001 1       1       46116860414 46116860414 1
            USDC USDT 0.0001     1       1000    10000000    42216516    5
            BTC  USDC 0.01       0.00001 1000000 9000        30          5
            ETH  USDC 0.01       0.0001  1000000 9000        549         5
            SOL  USDC 0.01       0.001   10000   90000       5338        5
            ETH  BTC  0.00001    0.0001  922327  100000      2255        0.0001
            BNB  BTC  0.000001   0.001   100000  100000      3187        0.0001
            SOL  BTC  0.0000001  0.001   1000    90000000    16055       0.0001
            """;

    private static final int ORDER_TYPES = 7;
    private static final List<String> FEATURES = List.of(
            "icebergAllowed",
            "ocoAllowed",
            "quoteOrderQtyMarketAllowed",
            "allowTrailingStop",
            "cancelReplaceAllowed",
            "amendAllowed");

    private ExchangeInfoPairs() {}

    static List<JsonObject> usual() {
        return USUAL_PAIRS
                .lines()
                .map(row -> instrument(new JsonObject(usualSymbol(row))))
                .toList();
    }

    /** Reads an answer of REST, or of the WebSocket API, which has the same in its {@code result}. */
    static Optional<List<JsonObject>> read(
            JsonObject answer, Predicate<String> wanted, BiConsumer<String, String> notes) {
        JsonObject info = answer.getValue("result") instanceof JsonObject result ? result : answer;
        List<JsonObject> symbols = objects(info, "symbols").toList();
        if (symbols.stream().noneMatch(symbol -> symbol.containsKey("filters"))) {
            return Optional.empty();
        }
        objects(info, "exchangeFilters")
                .forEach(filter -> notes.accept("ignored unsupported filters", text(filter, "filterType")));
        List<JsonObject> pairs = new ArrayList<>();
        for (JsonObject symbol : symbols) {
            String name = text(symbol, "symbol");
            if (!wanted.test(name)) {
                continue;
            }
            if (symbol.containsKey("contractType") || Boolean.FALSE.equals(symbol.getValue("isSpotTradingAllowed"))) {
                notes.accept("skipped because spot trading is not allowed", name);
            } else if (!text(symbol, "status").equals("TRADING")) {
                notes.accept("skipped because the status is " + text(symbol, "status"), name);
            } else {
                pairs.add(instrument(symbol));
                if (restrictsOrders(symbol)) {
                    notes.accept("all order types are accepted, although the file disallows some for", name);
                }
            }
        }
        return Optional.of(pairs);
    }

    private static boolean restrictsOrders(JsonObject symbol) {
        return FEATURES.stream().map(symbol::getValue).anyMatch(Boolean.FALSE::equals)
                || (symbol.getValue("orderTypes") instanceof JsonArray types && types.size() < ORDER_TYPES);
    }

    private static JsonObject instrument(JsonObject symbol) {
        JsonObject filters = new JsonObject();
        for (JsonObject filter : objects(symbol, "filters").toList()) {
            JsonObject fields = filter.copy();
            filters.put(String.valueOf(fields.remove("filterType")), fields);
        }
        return new JsonObject()
                .put("symbol", symbol.getValue("symbol"))
                .put("base", symbol.getValue("baseAsset"))
                .put("quote", symbol.getValue("quoteAsset"))
                .put(
                        "tick",
                        filters.getJsonObject("PRICE_FILTER", new JsonObject()).getValue("tickSize"))
                .put("lot", filters.getJsonObject("LOT_SIZE", new JsonObject()).getValue("stepSize"))
                .put("feeAsset", "received")
                .put("filters", filters);
    }

    private static Stream<JsonObject> objects(JsonObject owner, String name) {
        return owner.getValue(name) instanceof JsonArray list
                ? list.stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast)
                : Stream.empty();
    }

    private static String text(JsonObject owner, String name) {
        return String.valueOf(owner.getValue(name));
    }

    private static String usualSymbol(String row) {
        return """
            {"symbol": "%1$s%2$s", "baseAsset": "%1$s", "quoteAsset": "%2$s", "filters": [
              {"filterType": "PRICE_FILTER", "minPrice": "%3$s", "maxPrice": "%5$s", "tickSize": "%3$s"},
              {"filterType": "LOT_SIZE", "minQty": "%4$s", "maxQty": "%6$s", "stepSize": "%4$s"},
              {"filterType": "ICEBERG_PARTS", "limit": 10},
              {"filterType": "MARKET_LOT_SIZE", "minQty": "0", "maxQty": "%7$s", "stepSize": "0"},
              {"filterType": "TRAILING_DELTA", "minTrailingAboveDelta": 10, "maxTrailingAboveDelta": 2000,
               "minTrailingBelowDelta": 10, "maxTrailingBelowDelta": 2000},
              {"filterType": "PERCENT_PRICE_BY_SIDE", "bidMultiplierUp": "5", "bidMultiplierDown": "0.2",
               "askMultiplierUp": "5", "askMultiplierDown": "0.2", "avgPriceMins": 5},
              {"filterType": "NOTIONAL", "minNotional": "%8$s", "applyMinToMarket": true, "maxNotional": "9000000",
               "applyMaxToMarket": false, "avgPriceMins": 5},
              {"filterType": "MAX_NUM_ORDERS", "maxNumOrders": 200},
              {"filterType": "MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders": 5}]}
            """.formatted((Object[]) row.split(" +", -1));
    }
}
