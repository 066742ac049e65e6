package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.SymbolFilters;
import dev.bourse.dialect.OrderLimits;
import dev.bourse.gateway.model.ListedInstrument;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Translates the parameters of a new order or list into the body of {@code POST /v1/order}. Use it once. */
final class OrderTranslation {
    /** The core holds the money of a stop buy, so it needs a highest price: this far above the stop price. */
    private static final int SLIPPAGE_BPS = 500;

    private final BinanceParameters parameters;
    private final ListedInstrument instrument;
    private final SymbolFilters filters;
    private final boolean buy;
    private final Map<String, Object> body = new LinkedHashMap<>();
    private final Map<String, Object> options = new LinkedHashMap<>();

    /**
     * @param options what Bourse's own API has no field for
     * @param legIds the client's ids of the limit leg and the stop leg of a list
     * @param filters have noted what is still to be checked against the market
     */
    record Translated(
            Map<String, Object> body,
            Map<String, Object> options,
            List<Optional<String>> legIds,
            SymbolFilters filters) {}

    OrderTranslation(BinanceParameters parameters, ListedInstrument instrument, SymbolFilters filters) {
        this.parameters = parameters;
        this.instrument = instrument;
        this.filters = filters;
        buy = parameters
                .choice("side", BinanceError.of(-1117, "Invalid side."), "BUY", "SELL")
                .equals("BUY");
        body.put("symbol", instrument.symbol());
        body.put("side", buy ? "buy" : "sell");
        if (parameters.has("selfTradePreventionMode")) {
            String mode = parameters.choice(
                    "selfTradePreventionMode",
                    BinanceError.of(-1013, "This symbol does not allow the specified self-trade prevention mode."),
                    PreventionMode.names().toArray(String[]::new));
            body.put("selfTradePrevention", PreventionMode.valueOf(mode).ruleName());
        }
    }

    Translated order() {
        if (parameters.has("pegPriceType")) {
            throw BinanceError.rejected("Pegged orders are not supported for this symbol.")
                    .lacking("pegPriceType");
        }
        String type = parameters.text("type");
        body.put(
                "orderType",
                switch (type) {
                    case "LIMIT" -> {
                        timeInForce("GTC", "IOC", "FOK");
                        limit();
                        yield "limit";
                    }
                    case "LIMIT_MAKER" -> {
                        body.put("postOnly", true);
                        limit();
                        yield "limit";
                    }
                    case "MARKET" -> {
                        quantityOrAmount();
                        yield "market";
                    }
                    case "STOP_LOSS", "TAKE_PROFIT" -> {
                        BigDecimal stop = stop(type);
                        quantityAt(stop);
                        if (buy) {
                            put("price", highestPrice(stop));
                        }
                        yield "stop";
                    }
                    case "STOP_LOSS_LIMIT", "TAKE_PROFIT_LIMIT" -> {
                        timeInForce("GTC", "IOC");
                        stop(type);
                        options.put("fixedLimit", parameters.has("trailingDelta"));
                        limit();
                        yield "stop-limit";
                    }
                    default -> throw BinanceError.of(-1116, "Invalid orderType.");
                });
        parameters.refuseUnread("timeInForce", "price", "stopPrice", "trailingDelta", "icebergQty", "quoteOrderQty");
        return named("newClientOrderId");
    }

    /** A list whose legs are called above and below. */
    Translated oco() {
        String limit = buy ? "below" : "above";
        String stop = buy ? "above" : "below";
        String limitType = legType(limit);
        String stopType = legType(stop);
        checkLegs(limitType, stopType);
        if (stopType.equals("STOP_LOSS_LIMIT")) {
            stopLimit(stop + "Price", stop + "TimeInForce");
        }
        if (takesProfit(limitType)) {
            takeProfitLeg(limit, limitType.equals("TAKE_PROFIT_LIMIT"));
        } else {
            makerLeg(limit + "Price");
        }
        return list(stop + "StopPrice", limit, stop);
    }

    /** A list in the form that Binance has deprecated. */
    Translated oldOco() {
        if (parameters.has("stopLimitPrice")) {
            stopLimit("stopLimitPrice", "stopLimitTimeInForce");
        }
        makerLeg("price");
        return list("stopPrice", "limit", "stop");
    }

    private String legType(String leg) {
        return parameters.choice(
                leg + "Type",
                BinanceError.of(-1158, "Order type not supported in OCO."),
                "LIMIT_MAKER",
                "STOP_LOSS",
                "STOP_LOSS_LIMIT",
                "TAKE_PROFIT",
                "TAKE_PROFIT_LIMIT");
    }

    private void stopLimit(String priceName, String timeInForceName) {
        put("stopLimitPrice", filters.price(parameters, priceName));
        parameters.choice(timeInForceName, invalidTimeInForce(), "GTC");
    }

    private void checkLegs(String limitType, String stopType) {
        if (stopType.equals("LIMIT_MAKER")) {
            throw limitType.equals(stopType)
                    ? BinanceError.of(-1168, "At least one OCO order must be contingent.")
                    : buy
                            ? BinanceError.of(-1165, "A limit order in a buy OCO must be below.")
                            : BinanceError.of(-1166, "A limit order in a sell OCO must be above.");
        }
        if (takesProfit(stopType)) {
            throw buy
                    ? BinanceError.of(-1198, "A take profit order in a buy OCO must be below.")
                    : BinanceError.of(-1199, "A take profit order in a sell OCO must be above.");
        }
        if (limitType.startsWith("STOP_LOSS")) {
            throw buy
                    ? BinanceError.of(-1196, "A stop loss order in a buy OCO must be above.")
                    : BinanceError.of(-1197, "A stop loss order in a sell OCO must be below.");
        }
    }

    private void makerLeg(String priceName) {
        body.put("orderType", "oco");
        body.put("postOnly", true);
        quantityAt(put("price", limitOfProfit(priceName)));
    }

    private void takeProfitLeg(String leg, boolean hasLimit) {
        body.put("orderType", hasLimit ? "stop-limit" : "stop");
        body.put("timeInForce", "gtc");
        options.put("ifTouched", true);
        BigDecimal stop = profitable(leg + "StopPrice", filters.stopPrice(parameters, leg + "StopPrice"));
        put("stopPrice", option("activationPrice", stop));
        if (hasLimit) {
            parameters.choice(leg + "TimeInForce", invalidTimeInForce(), "GTC");
        } else if (buy) {
            put("price", highestPrice(stop));
        }
        quantityAt(hasLimit ? put("price", limitOfProfit(leg + "Price")) : stop);
    }

    private BigDecimal limitOfProfit(String name) {
        return profitable(name, filters.price(parameters, name));
    }

    /** The prices of the leg that takes the profit must be better than the last price. */
    private BigDecimal profitable(String name, BigDecimal price) {
        BigDecimal last = instrument.tick().times(instrument.lastPrice());
        if (last.signum() > 0 && (buy ? price.compareTo(last) >= 0 : price.compareTo(last) <= 0)) {
            throw BinanceError.rejected("The relationship of the prices for the orders is not correct.")
                    .because("%s must be %s the last price, %s, but is %s"
                            .formatted(name, buy ? "below" : "above", last.toPlainString(), price.toPlainString()));
        }
        return price;
    }

    private Translated list(String stopName, String... legs) {
        BigDecimal stop = filters.stopPrice(parameters, stopName);
        filters.addValue(new BigDecimal(String.valueOf(body.get("quantity")))
                .multiply(body.get("stopLimitPrice") instanceof String stopLimit ? new BigDecimal(stopLimit) : stop));
        if (body.containsKey("stopPrice")) {
            option("ocoStopPrice", stop);
        } else {
            put("stopPrice", stop);
        }
        if (buy && !body.containsKey("stopLimitPrice")) {
            put("stopLimitPrice", highestPrice(stop));
        }
        return named("listClientOrderId", legs);
    }

    private void timeInForce(String... allowed) {
        body.put(
                "timeInForce",
                parameters.choice("timeInForce", invalidTimeInForce(), allowed).toLowerCase(Locale.ROOT));
    }

    private void limit() {
        BigDecimal price = put("price", filters.price(parameters, "price"));
        BigDecimal quantity = quantityAt(price);
        // Binance's answers have 0 for an order that is no iceberg, and programs send that back.
        if (parameters.has("icebergQty") && parameters.decimal("icebergQty").signum() > 0) {
            BigDecimal peak = put("displayQuantity", filters.quantity(parameters, "icebergQty"));
            if (peak.compareTo(quantity) > 0) {
                throw BinanceError.rejected("IcebergQty exceeds QTY.");
            }
            if (!body.getOrDefault("timeInForce", "gtc").equals("gtc")) {
                throw BinanceError.rejected("Unsupported order combination")
                        .because("With icebergQty, timeInForce must be GTC, but is " + parameters.text("timeInForce"));
            }
            filters.checkParts(quantity, peak);
            filters.addValue(peak.multiply(price));
        }
    }

    private BigDecimal quantityAt(BigDecimal price) {
        BigDecimal quantity = put("quantity", filters.quantity(parameters, "quantity"));
        filters.addValue(quantity.multiply(price));
        return quantity;
    }

    private void quantityOrAmount() {
        if (parameters.has("quantity")) {
            put("quantity", filters.marketQuantity(parameters, "quantity"));
        } else if (parameters.has("quoteOrderQty")) {
            put("amount", filters.amount(parameters, "quoteOrderQty"));
        } else {
            throw BinanceError.missingBoth("quantity", "quoteOrderQty");
        }
    }

    /** Returns the stop price, or where a trailing one begins. */
    private BigDecimal stop(String type) {
        options.put("ifTouched", takesProfit(type));
        if (parameters.has("trailingDelta")) {
            return trail(/* above= */ buy != takesProfit(type));
        }
        if (!parameters.has("stopPrice")) {
            throw BinanceError.missingBoth("stopPrice", "trailingDelta");
        }
        BigDecimal stop = put("stopPrice", filters.stopPrice(parameters, "stopPrice"));
        return takesProfit(type) ? option("activationPrice", stop) : stop;
    }

    /** The stop price of a trailing order is where it begins to trail. */
    private BigDecimal trail(boolean above) {
        long bps = filters.trailingDelta(parameters, above);
        BigDecimal start = parameters.has("stopPrice")
                ? option("activationPrice", filters.stopPrice(parameters, "stopPrice"))
                : instrument.tick().times(instrument.lastPrice());
        if (start.signum() == 0) {
            throw BinanceError.of(-1014, "Unsupported order combination.")
                    .because("A trailing stop needs a stopPrice, because the symbol has not traded yet")
                    .lacking("trailingDelta before the first trade");
        }
        body.put("trailingBps", BigDecimal.valueOf(bps));
        return raised(start, buy ? bps : -bps);
    }

    /** Uses at most half of the price collar, in case the last price moves before a trailing stop arrives. */
    private BigDecimal highestPrice(BigDecimal stop) {
        int collar = new OrderLimits(instrument).collarBps();
        BigDecimal price = raised(stop, collar == 0 ? SLIPPAGE_BPS : Math.min(SLIPPAGE_BPS, collar / 2));
        long ticks = price.divideToIntegralValue(instrument.tick().size()).longValue();
        return instrument.tick().times(instrument.grid().floor(ticks));
    }

    private BigDecimal put(String field, BigDecimal number) {
        body.put(field, number.stripTrailingZeros().toPlainString());
        return number;
    }

    private BigDecimal option(String field, BigDecimal price) {
        options.put(field, price.stripTrailingZeros().toPlainString());
        return price;
    }

    /** A list without an id uses the id of a leg, so that the core recognises the list if it is sent again. */
    private Translated named(String idName, String... legs) {
        List<Optional<String>> legIds = Stream.of(legs)
                .map(leg -> BinanceIds.readNew(parameters, leg + "ClientOrderId"))
                .toList();
        if (legIds.stream().anyMatch(Optional::isPresent) && Set.copyOf(legIds).size() == 1) {
            throw BinanceError.rejected("Duplicate order sent.").because("Each leg must have a unique client order ID");
        }
        BinanceIds.readNew(parameters, idName)
                .or(() -> legIds.stream().flatMap(Optional::stream).findFirst())
                .ifPresent(id -> body.put("clientOrderId", id));
        return new Translated(body, options, legIds, filters);
    }

    private static BigDecimal raised(BigDecimal price, long bps) {
        return price.add(price.multiply(BigDecimal.valueOf(bps, 4)));
    }

    private static BinanceError invalidTimeInForce() {
        return BinanceError.of(-1115, "Invalid timeInForce.");
    }

    private static boolean takesProfit(String type) {
        return type.startsWith("TAKE_PROFIT");
    }
}
