package dev.bourse.simulator.scenario;

import dev.bourse.simulator.FlowInstrument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Writes the market file that lists the assets and instruments of an order flow. */
public final class FlowListing {
    /** What messages call the file. */
    public static final String NAME = "the simulation";

    /** Amount up to which transfers are approved at once. */
    private static final String APPROVED = "10000";

    private static final int COIN_DECIMALS = 8;
    /** Enough for a fee of whole basis points. */
    private static final int FEE_DECIMALS = 4;
    /** The exchange divides the smallest unit of a currency into at most this many decimal places. */
    private static final int DIVISOR_DECIMALS = 9;

    private FlowListing() {}

    /** Returns the text of the file, with further fields for each instrument, such as its fees. */
    public static String marketFile(List<FlowInstrument> flow, Function<FlowInstrument, JsonObject> further) {
        Map<String, Integer> decimals = new LinkedHashMap<>();
        for (FlowInstrument each : flow) {
            int ofStep = places(each.tick().multiply(each.lot())) - DIVISOR_DECIMALS;
            // A venue for coins counts money in fractions of a cent too.
            int usual = paysFromReceived(further.apply(each)) ? COIN_DECIMALS : usualDecimals(each.currency());
            decimals.merge(each.currency(), Math.max(usual, ofStep), Math::max);
        }
        List<String> currencies = List.copyOf(decimals.keySet());
        JsonArray instruments = new JsonArray();
        for (FlowInstrument each : flow) {
            JsonObject listing = instrument(each).mergeIn(further.apply(each));
            decimals.merge(listing.getString("base"), baseDecimals(each, listing), Math::max);
            instruments.add(listing);
        }
        JsonArray assets = new JsonArray();
        decimals.forEach((symbol, places) -> {
            JsonObject asset = JsonObject.of("symbol", symbol, "decimals", places);
            assets.add(currencies.contains(symbol) ? asset.put("approvalLimit", APPROVED) : asset);
        });
        return JsonObject.of("assets", assets, "instruments", instruments).encodePrettily();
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

    /**
     * A fee in the base asset is a fraction of a lot. Coins that trade in whole lots can be so cheap that their amounts
     * would overflow with the usual decimals.
     */
    private static int baseDecimals(FlowInstrument instrument, JsonObject listing) {
        int ofLot = places(instrument.lot());
        if (!paysFromReceived(listing)) {
            return ofLot;
        }
        return ofLot == 0 ? FEE_DECIMALS : Math.max(COIN_DECIMALS, ofLot + 1);
    }

    private static boolean paysFromReceived(JsonObject listing) {
        return "received".equals(listing.getString("feeAsset"));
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
}
