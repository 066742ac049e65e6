package dev.bourse.standalone.participants;

import dev.bourse.exchange.account.Money;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.simulator.FlowInstrument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Describes the instruments of an order flow as a market file would, and works out what its accounts lack. */
public final class MarketSetup {
    /** Amount up to which transfers are approved at once. */
    private static final String APPROVED = "10000";
    /** What an account has of each instrument, counted in its currency. */
    private static final BigDecimal WORTH = new BigDecimal("1e9");
    /** An account has so many times as much money. */
    private static final int MONEY_TIMES = 100;
    /** All accounts together get at most this part of what the exchange can count. */
    private static final long SHARE_OF_MAXIMUM = Money.MAX / 16;

    private static final int COIN_DECIMALS = 8;
    /** The exchange divides the smallest unit of a currency into at most so many decimal places. */
    private static final int DIVISOR_DECIMALS = 9;

    private MarketSetup() {}

    /**
     * The assets and the instruments. Blocks.
     *
     * @throws dev.bourse.platform.config.StartFailure if the exchange cannot list them
     */
    static MarketDefinition definition(List<FlowInstrument> flow) {
        return definition(flow, instrument -> new JsonObject());
    }

    /** The same with further fields of a market file for each instrument, such as its fees. */
    public static MarketDefinition definition(List<FlowInstrument> flow, Function<FlowInstrument, JsonObject> further) {
        Map<String, Integer> decimals = new LinkedHashMap<>();
        for (FlowInstrument each : flow) {
            int ofStep = places(each.tick().multiply(each.lot())) - DIVISOR_DECIMALS;
            decimals.merge(each.currency(), Math.max(usualDecimals(each.currency()), ofStep), Math::max);
        }
        List<String> currencies = List.copyOf(decimals.keySet());
        JsonArray instruments = new JsonArray();
        for (FlowInstrument each : flow) {
            JsonObject listing = instrument(each).mergeIn(further.apply(each));
            decimals.merge(listing.getString("base"), places(each.lot()), Math::max);
            instruments.add(listing);
        }
        JsonArray assets = new JsonArray();
        decimals.forEach((symbol, places) -> {
            JsonObject asset = JsonObject.of("symbol", symbol, "decimals", places);
            assets.add(currencies.contains(symbol) ? asset.put("approvalLimit", APPROVED) : asset);
        });
        return MarketDefinition.parse(
                "the simulation",
                JsonObject.of("assets", assets, "instruments", instruments).encodePrettily());
    }

    private static JsonObject instrument(FlowInstrument instrument) {
        JsonObject listing = new JsonObject()
                .put("symbol", instrument.symbol())
                .put("base", base(instrument))
                .put("quote", instrument.currency())
                .put("tickSize", instrument.tick().toPlainString())
                .put(
                        "referencePrice",
                        instrument.price(instrument.referencePrice()).toPlainString())
                .put("lotSize", instrument.lot().toPlainString());
        return instrument.banded()
                ? listing
                : listing.put("priceBand", new JsonObject().putNull("bandBps").putNull("collarBps"));
    }

    /** The asset of BTC-USD is BTC. A stock has the symbol of its instrument. */
    public static String base(FlowInstrument instrument) {
        String symbol = instrument.symbol();
        int length = symbol.length() - instrument.currency().length();
        return symbol.endsWith(instrument.currency()) && length >= 3
                ? symbol.substring(0, length).replaceFirst("[-/_]$", "")
                : symbol;
    }

    private static int usualDecimals(String currency) {
        return Currency.getAvailableCurrencies().stream()
                .filter(known -> known.getCurrencyCode().equals(currency) && known.getDefaultFractionDigits() >= 0)
                .mapToInt(Currency::getDefaultFractionDigits)
                .findFirst()
                .orElse(COIN_DECIMALS);
    }

    private static int places(BigDecimal step) {
        return Math.max(0, step.stripTrailingZeros().scale());
    }

    /** The last price in ticks, or the reference price before the first trade. */
    static long price(ListedInstrument instrument) {
        return instrument.lastPrice() > 0
                ? instrument.lastPrice()
                : Math.max(1, instrument.rules().referencePrice());
    }

    /** The deposits for each balance that has less than half of its due available. Runs on the gateway's context. */
    static List<byte[]> deposits(
            ExchangeService exchange, List<FlowInstrument> flow, List<Integer> accounts, long millis) {
        ReadModel model = exchange.model();
        Map<Asset, Due> dues = new LinkedHashMap<>();
        for (FlowInstrument each : flow) {
            ListedInstrument instrument = model.listed(each.symbol());
            if (!instrument.isDelisted()) {
                Asset money = instrument.quote();
                BigDecimal worth = WORTH.movePointRight(money.decimals());
                BigDecimal ofUnit = instrument
                        .tick()
                        .times(price(instrument))
                        .movePointRight(money.decimals() - instrument.base().decimals());
                BigDecimal cash = worth.multiply(BigDecimal.valueOf(MONEY_TIMES));
                dues.put(money, new Due(units(cash, accounts), BigDecimal.ZERO));
                dues.putIfAbsent(
                        instrument.base(), new Due(units(worth.divide(ofUnit, 0, RoundingMode.UP), accounts), ofUnit));
            }
        }
        List<byte[]> commands = new ArrayList<>();
        for (int id : accounts) {
            Account account = model.account(id).orElseThrow();
            dues.forEach((asset, due) -> {
                long lacking = due.units - account.balance(asset).available();
                if (lacking > due.units / 2) {
                    // The shares have cost the present price, so a participant starts without a profit.
                    long cost = model.version() < 3
                            ? 0
                            : due.price.multiply(BigDecimal.valueOf(lacking)).longValue();
                    String reference = "refill " + asset.id() + " " + millis;
                    commands.add(exchange.commands().deposit(id, asset.id(), lacking, reference, cost));
                }
            });
        }
        return commands;
    }

    /** What an account should have of an asset, and the price of one unit. Both count in smallest units. */
    private record Due(long units, BigDecimal price) {}

    private static long units(BigDecimal wanted, List<Integer> accounts) {
        return wanted.min(BigDecimal.valueOf(SHARE_OF_MAXIMUM / accounts.size()))
                .longValue();
    }
}
