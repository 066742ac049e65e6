package dev.bourse.binance.protocol;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;
import static dev.bourse.dialect.OrderLimits.MAX_TRAILING_BPS;

import dev.bourse.dialect.OrderLimits;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Binance's filters of a symbol: the rules of the instrument, and the further ones that a sandbox gives to a pair. The
 * checks read the documents that {@code exchangeInfo} publishes, so the two cannot differ.
 *
 * <p>Use an object for one request. It checks each parameter as it is read, and notes the order's limits and values for
 * {@link #checkAgainstMarket}, which may have to wait for the average price.
 */
public final class SymbolFilters {
    private static final long MAX_TICKS = 1_000_000_000_000_000L;
    private static final String PRICE = "PRICE_FILTER";
    private static final String LOT = "LOT_SIZE";
    private static final String MARKET_LOT = "MARKET_LOT_SIZE";
    private static final String TRAIL = "TRAILING_DELTA";
    private static final String PERCENT = "PERCENT_PRICE";
    private static final String BY_SIDE = "PERCENT_PRICE_BY_SIDE";
    private static final String MIN_NOTIONAL = "MIN_NOTIONAL";
    private static final String NOTIONAL = "NOTIONAL";
    private static final String MINUTES = "avgPriceMins";

    private final ListedInstrument instrument;
    private final OrderLimits limits;
    private final Map<String, JsonObject> given;
    private final Map<String, JsonObject> published = new LinkedHashMap<>();

    private final List<BigDecimal> limitPrices = new ArrayList<>();
    private final List<BigDecimal> values = new ArrayList<>();
    private BigDecimal marketQuantity = BigDecimal.ZERO;
    private BigDecimal marketAmount = BigDecimal.ZERO;

    public SymbolFilters(TradingVenue venue, ListedInstrument instrument) {
        this.instrument = instrument;
        limits = new OrderLimits(instrument);
        given = venue.filters(instrument);
        publishSteps();
        publishPercentages();
        publishValues();
        limits.maxPosition().ifPresent(max -> publish("MAX_POSITION").put("maxPosition", decimal(max)));
        publishCount("MAX_NUM_ORDERS", "maxNumOrders", limits.maxOpenOrders());
        publishCount("MAX_NUM_ORDER_LISTS", "maxNumOrderLists", limits.maxOcoOrders());
        publishCount("MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders", limits.maxStopOrders());
        publishCount("MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders", limits.maxIcebergOrders());
        publishCount("MAX_NUM_ORDER_AMENDS", "maxNumOrderAmends", maxAmends().orElse(0));
    }

    /** The filters for {@code exchangeInfo}. */
    public List<JsonObject> documents() {
        return List.copyOf(published.values());
    }

    /** How often an order can be amended, empty if there is no limit. */
    public OptionalInt maxAmends() {
        int max = given("MAX_NUM_ORDER_AMENDS").getInteger("maxNumOrderAmends", 0);
        return max == 0 ? OptionalInt.empty() : OptionalInt.of(max);
    }

    /** Reads the limit of an order. */
    public BigDecimal price(BinanceParameters parameters, String name) {
        limitPrices.add(stopPrice(parameters, name));
        return limitPrices.getLast();
    }

    /** Reads a stop price, which may be at any distance from the market. */
    public BigDecimal stopPrice(BinanceParameters parameters, String name) {
        BigDecimal price = parameters.decimal(name);
        BigDecimal max = number(PRICE, "maxPrice");
        BigDecimal step = instrument.tickSizes().at(price.min(max));
        return check(PRICE, name, price, step, number(PRICE, "minPrice"), max);
    }

    /** Reads a quantity. */
    public BigDecimal quantity(BinanceParameters parameters, String name) {
        return checkLots(LOT, name, parameters.decimal(name));
    }

    /** Fails if an iceberg order has too many parts. */
    public void checkParts(BigDecimal quantity, BigDecimal peak) {
        BigDecimal parts = quantity.divide(peak, 0, RoundingMode.UP);
        if (parts.longValue() > limits.maxIcebergParts()) {
            throw BinanceError.filter("ICEBERG_PARTS")
                    .because("The order must have at most " + limits.maxIcebergParts() + " parts, but has " + parts);
        }
    }

    /** Reads the quantity of a market order. */
    public BigDecimal marketQuantity(BinanceParameters parameters, String name) {
        marketQuantity = checkLots(MARKET_LOT, name, quantity(parameters, name));
        return marketQuantity;
    }

    /** Reads the maximum amount that a market order may trade for, rounded down to the currency's smallest unit. */
    public BigDecimal amount(BinanceParameters parameters, String name) {
        marketAmount = parameters.decimal(name).setScale(instrument.quote().decimals(), RoundingMode.DOWN);
        if (marketAmount.signum() == 0) {
            throw BinanceError.filter(published.containsKey(NOTIONAL) ? NOTIONAL : MIN_NOTIONAL)
                    .because(name + " must be at least " + decimal(instrument.quote(), 1));
        }
        if (given.containsKey(MARKET_LOT) && instrument.lastPrice() != 0) {
            BigDecimal step = step(MARKET_LOT);
            BigDecimal quantity = marketAmount
                    .divideToIntegralValue(lastPrice().multiply(step))
                    .multiply(step);
            if (quantity.signum() > 0) {
                checkLots(MARKET_LOT, "The quantity for " + name, quantity);
            }
        }
        return marketAmount;
    }

    /**
     * Reads the distance of a trailing stop in basis points.
     *
     * @param above whether the order triggers above the market
     */
    public long trailingDelta(BinanceParameters parameters, boolean above) {
        String field = above ? "TrailingAboveDelta" : "TrailingBelowDelta";
        BigDecimal bps = BigDecimal.valueOf(parameters.whole("trailingDelta"));
        BigDecimal min = number(TRAIL, "min" + field);
        return check(TRAIL, "trailingDelta", bps, BigDecimal.ONE, min, number(TRAIL, "max" + field))
                .longValue();
    }

    /** Notes what the order, one of its legs or the peak of an iceberg is worth. */
    public void addValue(BigDecimal value) {
        values.add(value);
    }

    /** The lengths in minutes of the average prices that {@link #checkAgainstMarket} needs. */
    public Set<Integer> averages() {
        Stream<String> ofValue = marketQuantity.signum() == 0 ? Stream.empty() : Stream.of(MIN_NOTIONAL, NOTIONAL);
        return (limitPrices.isEmpty() ? ofValue : Stream.of(PERCENT, BY_SIDE))
                .map(type -> given(type).getInteger(MINUTES, 0))
                .filter(minutes -> minutes != 0)
                .collect(Collectors.toSet());
    }

    /**
     * Checks the limits and values that were read. The core has the last word on the instrument's own rules, so its
     * collar and the value of a market order are left to it, unless a sandbox gives these filters.
     *
     * @param averages the average price for each of {@link #averages}, which is 0 before the first trade
     */
    public void checkAgainstMarket(boolean buy, IntFunction<BigDecimal> averages) {
        for (BigDecimal price : limitPrices) {
            checkPercent(PERCENT, "multiplier", price, averages);
            checkPercent(BY_SIDE, buy ? "bidMultiplier" : "askMultiplier", price, averages);
        }
        checkValues();
        for (String type : List.of(MIN_NOTIONAL, NOTIONAL)) {
            BigDecimal value = marketQuantity.signum() == 0 || !given.containsKey(type)
                    ? marketAmount
                    : marketQuantity.multiply(reference(type, averages));
            if (value.signum() != 0) {
                checkValue(type, value, /* atMarket= */ true);
            }
        }
    }

    /** Checks the values that were noted. */
    public void checkValues() {
        for (BigDecimal value : values) {
            checkValue(MIN_NOTIONAL, value, /* atMarket= */ false);
            checkValue(NOTIONAL, value, /* atMarket= */ false);
        }
    }

    private void checkValue(String type, BigDecimal value, boolean atMarket) {
        JsonObject filter = published.get(type);
        if (filter == null) {
            return;
        }
        boolean hasMax = type.equals(NOTIONAL);
        if (value.compareTo(number(type, "minNotional")) < 0
                && (!atMarket || filter.getBoolean(hasMax ? "applyMinToMarket" : "applyToMarket"))) {
            throw BinanceError.filter(type)
                    .because("The value must be at least %s, but is %s"
                            .formatted(filter.getString("minNotional"), decimal(value)));
        }
        if (hasMax
                && value.compareTo(number(type, "maxNotional")) > 0
                && (!atMarket || filter.getBoolean("applyMaxToMarket"))) {
            throw BinanceError.filter(type)
                    .because("The value must be at most %s, but is %s"
                            .formatted(filter.getString("maxNotional"), decimal(value)));
        }
    }

    private void checkPercent(String type, String multiplier, BigDecimal price, IntFunction<BigDecimal> averages) {
        BigDecimal average = given.containsKey(type) ? reference(type, averages) : BigDecimal.ZERO;
        if (average.signum() == 0) {
            return;
        }
        BigDecimal min = average.multiply(number(type, multiplier + "Down"));
        BigDecimal max = average.multiply(number(type, multiplier + "Up"));
        if (price.compareTo(min) < 0 || price.compareTo(max) > 0) {
            throw BinanceError.filter(type)
                    .because("At an average price of %s, the limit must be from %s to %s, but is %s"
                            .formatted(decimal(average), decimal(min), decimal(max), decimal(price)));
        }
    }

    private BigDecimal reference(String type, IntFunction<BigDecimal> averages) {
        int minutes = given(type).getInteger(MINUTES, 0);
        return minutes == 0 ? lastPrice() : averages.apply(minutes);
    }

    private BigDecimal lastPrice() {
        return instrument.tick().times(instrument.lastPrice());
    }

    private BigDecimal checkLots(String type, String name, BigDecimal quantity) {
        return check(type, name, quantity, step(type), number(type, "minQty"), number(type, "maxQty"));
    }

    /** Binance publishes a step of 0 for market orders that have none of their own. */
    private BigDecimal step(String type) {
        return number(type, "stepSize").max(instrument.lot().size());
    }

    private static BigDecimal check(
            String filter, String name, BigDecimal value, BigDecimal step, BigDecimal min, BigDecimal max) {
        if (value.compareTo(min) >= 0
                && value.compareTo(max) <= 0
                && value.remainder(step).signum() == 0) {
            return value;
        }
        boolean tooFine = value.stripTrailingZeros().scale() > Math.max(BinanceNumbers.PLACES, step.scale());
        BinanceError error = tooFine
                ? BinanceError.of(-1111, "Parameter '" + name + "' has too much precision.")
                : BinanceError.filter(filter);
        throw error.because("%s must be a multiple of %s from %s to %s, but is %s"
                .formatted(name, plain(step), plain(min), plain(max), value.toPlainString()));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private void publishSteps() {
        BigDecimal tick = instrument.tickSizes().smallest();
        BigDecimal lot = instrument.lot().size();
        publish(PRICE)
                .put("minPrice", atLeast(PRICE, "minPrice", tick))
                .put("maxPrice", atMost(PRICE, "maxPrice", instrument.tick().times(MAX_TICKS)))
                .put("tickSize", decimal(tick));
        publish(LOT)
                .put("minQty", atLeast(LOT, "minQty", lot))
                .put("maxQty", decimal(limits.maxQuantity()))
                .put("stepSize", decimal(lot));
        publish("ICEBERG_PARTS").put("limit", limits.maxIcebergParts());
        BigDecimal least = given.containsKey(MARKET_LOT) ? BigDecimal.ZERO : lot;
        publish(MARKET_LOT)
                .put("minQty", atLeast(MARKET_LOT, "minQty", least))
                .put("maxQty", atMost(MARKET_LOT, "maxQty", limits.maxQuantity()))
                .put("stepSize", atLeast(MARKET_LOT, "stepSize", least));
        JsonObject trail = publish(TRAIL);
        for (String field : List.of("TrailingAboveDelta", "TrailingBelowDelta")) {
            long max = given(TRAIL).getLong("max" + field, MAX_TRAILING_BPS);
            trail.put("min" + field, given(TRAIL).getInteger("min" + field, 1))
                    .put("max" + field, Math.min(max, MAX_TRAILING_BPS));
        }
    }

    private void publishPercentages() {
        BigDecimal any = BigDecimal.valueOf(MAX_TICKS);
        if (given.containsKey(PERCENT)) {
            publish(PERCENT)
                    .put("multiplierUp", atMost(PERCENT, "multiplierUp", any))
                    .put("multiplierDown", atLeast(PERCENT, "multiplierDown", BigDecimal.ZERO))
                    .put(MINUTES, given(PERCENT).getInteger(MINUTES, 0));
        }
        boolean hasCollar = limits.collarBps() != 0;
        if (hasCollar || given.containsKey(BY_SIDE)) {
            BigDecimal collar = BigDecimal.valueOf(limits.collarBps(), 4);
            BigDecimal lowest = hasCollar ? BigDecimal.ONE.subtract(collar) : BigDecimal.ZERO;
            BigDecimal highest = hasCollar ? BigDecimal.ONE.add(collar) : any;
            publish(BY_SIDE)
                    .put("bidMultiplierUp", atMost(BY_SIDE, "bidMultiplierUp", highest))
                    .put("bidMultiplierDown", atLeast(BY_SIDE, "bidMultiplierDown", BigDecimal.ZERO))
                    .put("askMultiplierUp", atMost(BY_SIDE, "askMultiplierUp", any))
                    .put("askMultiplierDown", atLeast(BY_SIDE, "askMultiplierDown", lowest))
                    .put(MINUTES, given(BY_SIDE).getInteger(MINUTES, 0));
        }
    }

    /** The instrument's smallest value belongs to the older filter only if a pair lacks the newer one. */
    private void publishValues() {
        boolean hasNewer = given.containsKey(NOTIONAL) || !given.containsKey(MIN_NOTIONAL);
        if (given.containsKey(MIN_NOTIONAL)) {
            String own = decimal(limits.minValue());
            publish(MIN_NOTIONAL)
                    .put("minNotional", hasNewer ? atLeast(MIN_NOTIONAL, "minNotional", BigDecimal.ZERO) : own)
                    .put("applyToMarket", given(MIN_NOTIONAL).getBoolean("applyToMarket", true))
                    .put(MINUTES, given(MIN_NOTIONAL).getInteger(MINUTES, 0));
        }
        if (hasNewer) {
            boolean atMarket = given.containsKey(NOTIONAL) || !limits.exemptsMarketOrders();
            publish(NOTIONAL)
                    .put("minNotional", decimal(limits.minValue()))
                    .put("applyMinToMarket", given(NOTIONAL).getBoolean("applyMinToMarket", atMarket))
                    .put("maxNotional", atMost(NOTIONAL, "maxNotional", limits.maxValue()))
                    .put("applyMaxToMarket", given(NOTIONAL).getBoolean("applyMaxToMarket", true))
                    .put(MINUTES, given(NOTIONAL).getInteger(MINUTES, 0));
        }
    }

    private void publishCount(String type, String field, int max) {
        if (max != 0) {
            publish(type).put(field, max);
        }
    }

    private JsonObject publish(String type) {
        return published.computeIfAbsent(type, added -> JsonObject.of("filterType", type));
    }

    private String atLeast(String type, String field, BigDecimal own) {
        return decimal(own.max(new BigDecimal(given(type).getString(field, "0"))));
    }

    /** A given maximum of 0 sets no limit. */
    private String atMost(String type, String field, BigDecimal own) {
        BigDecimal max = new BigDecimal(given(type).getString(field, "0"));
        return decimal(max.signum() == 0 ? own : own.min(max));
    }

    private JsonObject given(String type) {
        return Objects.requireNonNullElseGet(given.get(type), JsonObject::new);
    }

    private BigDecimal number(String type, String field) {
        return new BigDecimal(Objects.requireNonNull(published.get(type)).getString(field));
    }
}
