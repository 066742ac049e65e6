package dev.bourse.platform.bus;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A request to the history for bars that the analysis does not have. The answer has the field {@code bars} in the form
 * of {@link BarJson}, oldest first.
 *
 * @param symbol the instrument
 * @param period the length of a bar
 * @param before only bars that start before this time in milliseconds, or {@link #NOW}
 * @param limit most bars. The newest are sent
 * @param priceDecimals fewest decimals of the prices
 * @param sizeDecimals fewest decimals of the volume
 * @param formerSymbols the symbols under which older ticks are recorded
 */
public record BarRequest(
        String symbol,
        BarSize period,
        long before,
        int limit,
        int priceDecimals,
        int sizeDecimals,
        List<String> formerSymbols) {
    /** The address of the history on the event bus. */
    public static final String ADDRESS = "history.candles";

    /** Selects the newest bars. */
    public static final long NOW = Long.MAX_VALUE;

    /** A request for an instrument that has never had another symbol. */
    public BarRequest(String symbol, BarSize period, long before, int limit, int priceDecimals, int sizeDecimals) {
        this(symbol, period, before, limit, priceDecimals, sizeDecimals, List.of());
    }

    /** A request for an instrument. */
    public static BarRequest of(Instrument instrument, BarSize period, long before, int limit) {
        return new BarRequest(
                instrument.symbol(),
                period,
                before,
                limit,
                instrument.priceDecimals(),
                instrument.sizeDecimals(),
                instrument.formerSymbols());
    }

    /** Reads the message of {@link #json}. */
    public static BarRequest of(JsonObject message) {
        return new BarRequest(
                message.getString("symbol"),
                BarSize.parse(message.getString("period")),
                message.getLong("before"),
                message.getInteger("limit"),
                message.getInteger("priceDecimals"),
                message.getInteger("sizeDecimals"),
                message.getJsonArray("formerSymbols", new JsonArray()).stream()
                        .map(String::valueOf)
                        .toList());
    }

    /** The message on the event bus. */
    public JsonObject json() {
        return new JsonObject()
                .put("symbol", symbol)
                .put("period", period.toString())
                .put("before", before)
                .put("limit", limit)
                .put("priceDecimals", priceDecimals)
                .put("sizeDecimals", sizeDecimals)
                .put("formerSymbols", new JsonArray(formerSymbols));
    }
}
