package dev.bourse.binance.protocol;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;
import static dev.bourse.dialect.OrderLimits.MAX_TRAILING_BPS;

import dev.bourse.dialect.OrderLimits;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules of an instrument as Binance's filters. The core makes the final decision. Rules that need no book are also
 * checked here, because a test order must fail if it breaks them, and a replace must fail before it cancels.
 */
public record SymbolFilters(ListedInstrument instrument) {
    private static final long MAX_TICKS = 1_000_000_000_000_000L;

    /** The filters for {@code exchangeInfo}. */
    public List<JsonObject> documents() {
        String tick = decimal(instrument.tickSizes().smallest());
        List<JsonObject> filters = new ArrayList<>(List.of(
                filter("PRICE_FILTER")
                        .put("minPrice", tick)
                        .put("maxPrice", decimal(instrument.tick(), MAX_TICKS))
                        .put("tickSize", tick),
                lotSize("LOT_SIZE"),
                filter("ICEBERG_PARTS").put("limit", limits().maxIcebergParts()),
                lotSize("MARKET_LOT_SIZE"),
                filter("TRAILING_DELTA")
                        .put("minTrailingAboveDelta", 1)
                        .put("maxTrailingAboveDelta", MAX_TRAILING_BPS)
                        .put("minTrailingBelowDelta", 1)
                        .put("maxTrailingBelowDelta", MAX_TRAILING_BPS),
                filter("NOTIONAL")
                        .put("minNotional", decimal(limits().minValue()))
                        .put("applyMinToMarket", true)
                        .put("maxNotional", decimal(limits().maxValue()))
                        .put("applyMaxToMarket", true)
                        .put("avgPriceMins", 0)));
        if (limits().collarBps() != 0) {
            BigDecimal collar = BigDecimal.valueOf(limits().collarBps(), 4);
            filters.add(filter("PERCENT_PRICE_BY_SIDE")
                    .put("bidMultiplierUp", decimal(BigDecimal.ONE.add(collar)))
                    .put("bidMultiplierDown", "0")
                    .put("askMultiplierUp", String.valueOf(MAX_TICKS))
                    .put("askMultiplierDown", decimal(BigDecimal.ONE.subtract(collar)))
                    .put("avgPriceMins", 0));
        }
        limits().maxPosition()
                .ifPresent(max -> filters.add(filter("MAX_POSITION").put("maxPosition", decimal(max))));
        return filters;
    }

    /** Reads a price that passes its filter. */
    public BigDecimal price(BinanceParameters parameters, String name) {
        BigDecimal price = parameters.decimal(name);
        BigDecimal max = instrument.tick().times(MAX_TICKS);
        return check("PRICE_FILTER", name, price, instrument.tickSizes().at(price.min(max)), max);
    }

    /** Reads a quantity that passes its filter. */
    public BigDecimal quantity(BinanceParameters parameters, String name) {
        return check(
                "LOT_SIZE", name, parameters.decimal(name), instrument.lot().size(), limits().maxQuantity());
    }

    /** Reads the maximum amount that an order may trade for, rounded down to the currency's smallest unit. */
    public BigDecimal amount(BinanceParameters parameters, String name) {
        BigDecimal amount = parameters.decimal(name).setScale(instrument.quote().decimals(), RoundingMode.DOWN);
        checkValue(amount);
        return amount;
    }

    /** Reads the distance of a trailing stop in basis points. */
    public long trailingDelta(BinanceParameters parameters) {
        BigDecimal bps = BigDecimal.valueOf(parameters.whole("trailingDelta"));
        return check("TRAILING_DELTA", "trailingDelta", bps, BigDecimal.ONE, BigDecimal.valueOf(MAX_TRAILING_BPS))
                .longValue();
    }

    /** Fails if an order is worth too little or too much. */
    public void checkValue(BigDecimal value) {
        BigDecimal min = limits().minValue();
        BigDecimal max = limits().maxValue();
        if (value.signum() == 0 || value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw BinanceError.filter("NOTIONAL")
                    .because("The value must be from %s to %s and not 0, but is %s"
                            .formatted(decimal(min), decimal(max), decimal(value)));
        }
    }

    private static BigDecimal check(String filter, String name, BigDecimal value, BigDecimal step, BigDecimal max) {
        if (value.signum() > 0
                && value.compareTo(max) <= 0
                && value.remainder(step).signum() == 0) {
            return value;
        }
        boolean tooFine = value.stripTrailingZeros().scale() > Math.max(BinanceNumbers.PLACES, step.scale());
        BinanceError error = tooFine
                ? BinanceError.of(-1111, "Parameter '" + name + "' has too much precision.")
                : BinanceError.filter(filter);
        throw error.because("%s must be a positive multiple of %s up to %s, but is %s"
                .formatted(name, step.toPlainString(), max.toPlainString(), value.toPlainString()));
    }

    private JsonObject lotSize(String type) {
        String lot = decimal(instrument.lot(), 1);
        return filter(type)
                .put("minQty", lot)
                .put("maxQty", decimal(limits().maxQuantity()))
                .put("stepSize", lot);
    }

    private OrderLimits limits() {
        return new OrderLimits(instrument);
    }

    private static JsonObject filter(String type) {
        return JsonObject.of("filterType", type);
    }
}
