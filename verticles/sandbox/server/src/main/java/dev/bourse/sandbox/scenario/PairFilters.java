package dev.bourse.sandbox.scenario;

import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.scenario.ScenarioFields;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The filters of a pair, with the names that Binance's {@code exchangeInfo} gives them. A filter or a field that is
 * left out sets no limit. An instrument of a scenario has them as a mapping:
 *
 * <pre>
 * filters:
 *   NOTIONAL: {minNotional: 5, applyMinToMarket: true, maxNotional: 9000000, avgPriceMins: 5}
 *   MAX_NUM_ORDERS: {maxNumOrders: 200}
 * </pre>
 *
 * @param byType the fields of each filter. Decimals are texts, as in {@code exchangeInfo}
 */
public record PairFilters(Map<String, JsonObject> byType) {
    public static final PairFilters NONE = new PairFilters(Map.of());

    /** The names of the fields of each filter. */
    public static final Map<String, List<String>> FIELDS = Map.ofEntries(
            type("PRICE_FILTER", "minPrice", "maxPrice", "tickSize"),
            type("PERCENT_PRICE", "multiplierUp", "multiplierDown", "avgPriceMins"),
            type(
                    "PERCENT_PRICE_BY_SIDE",
                    "bidMultiplierUp",
                    "bidMultiplierDown",
                    "askMultiplierUp",
                    "askMultiplierDown",
                    "avgPriceMins"),
            type("LOT_SIZE", "minQty", "maxQty", "stepSize"),
            type("MARKET_LOT_SIZE", "minQty", "maxQty", "stepSize"),
            type("MIN_NOTIONAL", "minNotional", "applyToMarket", "avgPriceMins"),
            type("NOTIONAL", "minNotional", "applyMinToMarket", "maxNotional", "applyMaxToMarket", "avgPriceMins"),
            type("ICEBERG_PARTS", "limit"),
            type(
                    "TRAILING_DELTA",
                    "minTrailingAboveDelta",
                    "maxTrailingAboveDelta",
                    "minTrailingBelowDelta",
                    "maxTrailingBelowDelta"),
            type("MAX_POSITION", "maxPosition"),
            type("MAX_NUM_ORDERS", "maxNumOrders"),
            type("MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders"),
            type("MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders"),
            type("MAX_NUM_ORDER_LISTS", "maxNumOrderLists"),
            type("MAX_NUM_ORDER_AMENDS", "maxNumOrderAmends"));

    /** Reads the mapping {@code filters} of an instrument. */
    static PairFilters read(ScenarioFields filters, FlowInstrument instrument) {
        Map<String, JsonObject> byType = new TreeMap<>();
        new TreeMap<>(FIELDS)
                .forEach((type, names) -> filters.mapping(type).ifPresent(fields -> {
                    JsonObject filter = new JsonObject();
                    names.forEach(name -> field(fields, name).ifPresent(value -> filter.put(name, value)));
                    fields.refuseOthers();
                    if (type.equals("PRICE_FILTER")) {
                        requireStep(fields, filter, "tickSize", instrument.tick());
                    } else if (type.equals("LOT_SIZE")) {
                        requireStep(fields, filter, "stepSize", instrument.lot());
                    }
                    byType.put(type, filter);
                }));
        filters.refuseOthers();
        return new PairFilters(byType);
    }

    /**
     * The filters that are rules of the instrument, as the fields {@code bounds} and {@code limits} of a market file.
     * Market orders are exempt from the core's smallest value, because Binance values them at the average price.
     */
    public JsonObject rules(FlowInstrument instrument) {
        JsonObject bounds = new JsonObject();
        value("NOTIONAL", "minNotional")
                .or(() -> value("MIN_NOTIONAL", "minNotional"))
                .ifPresent(min -> bounds.put("minOrderValue", plain(min)).put("exemptMarketOrders", true));
        value("ICEBERG_PARTS", "limit").ifPresent(max -> bounds.put("maxIcebergParts", max));
        value("MAX_NUM_ORDERS", "maxNumOrders").ifPresent(max -> bounds.put("maxOpenOrders", max));
        value("MAX_NUM_ORDER_LISTS", "maxNumOrderLists").ifPresent(max -> bounds.put("maxOcoOrders", max));
        value("MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders").ifPresent(max -> bounds.put("maxIcebergOrders", max));
        value("MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders")
                .ifPresent(max -> bounds.put("maxStopOrders", max)
                        .put("maxTrailingStops", Math.min(max.intValue(), Bounds.HIGHEST.maxTrailingStops())));
        JsonObject limits = new JsonObject();
        value("LOT_SIZE", "maxQty")
                .filter(max -> max.signum() != 0)
                .ifPresent(max -> limits.put("maxOrderQuantity", wholeLots(max, instrument)));
        value("MAX_POSITION", "maxPosition").ifPresent(max -> limits.put("maxPosition", wholeLots(max, instrument)));
        JsonObject rules = JsonObject.of("bounds", bounds, "limits", limits);
        rules.fieldNames().removeIf(name -> rules.getJsonObject(name).isEmpty());
        return rules;
    }

    private Optional<BigDecimal> value(String type, String field) {
        return Optional.ofNullable(byType.get(type))
                .map(filter -> filter.getString(field))
                .map(BigDecimal::new);
    }

    private static String wholeLots(BigDecimal quantity, FlowInstrument instrument) {
        BigDecimal possible = quantity.min(instrument.lot().multiply(BigDecimal.valueOf(OrderRequest.MAX_QUANTITY)));
        return plain(possible.subtract(possible.remainder(instrument.lot())));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static Optional<?> field(ScenarioFields fields, String name) {
        if (name.startsWith("apply")) {
            return fields.text(name, "true|false", "true or false").map(Boolean::valueOf);
        }
        if (name.equals("avgPriceMins")) {
            return fields.text(name, "[1-5]?\\d", "an integer from 0 to 59").map(Integer::valueOf);
        }
        if (name.equals("limit") || name.startsWith("maxNum") || name.endsWith("Delta")) {
            return fields.text(name, "[1-9]\\d{0,5}", "an integer from 1 to 999999")
                    .map(Integer::valueOf);
        }
        return fields.text(name, "\\d{1,20}(\\.\\d{1,20})?", "a number such as 5 or 0.001");
    }

    /** The instrument has its tick and its lot already, so a filter can only repeat them. */
    private static void requireStep(ScenarioFields fields, JsonObject filter, String name, BigDecimal step) {
        Optional.ofNullable(filter.getString(name))
                .map(BigDecimal::new)
                .filter(given -> given.signum() != 0 && given.compareTo(step) != 0)
                .ifPresent(given -> fields.fault(
                        name,
                        "%s must be that of the instrument, %s, but is %s"
                                .formatted(name, step.toPlainString(), given.toPlainString())));
    }

    private static Map.Entry<String, List<String>> type(String name, String... fields) {
        return Map.entry(name, List.of(fields));
    }
}
