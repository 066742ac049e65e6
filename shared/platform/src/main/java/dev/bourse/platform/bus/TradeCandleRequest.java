package dev.bourse.platform.bus;

import dev.bourse.market.bar.Period;
import dev.bourse.market.bar.Split;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request to the history for candles of the exchange's trades. The answer is a JSON array of {@link CandleJson},
 * oldest first. The request fails if the history has not reached {@code to} yet.
 *
 * @param symbol the instrument
 * @param period the length of a candle
 * @param from only candles that start at this time or later, in microseconds
 * @param to only candles that start before this time
 * @param limit most candles. The newest are sent
 * @param factors for each output that made the tick size finer, the factor that converts prices from just before it
 *     into current ticks
 * @param formerSymbols the symbols under which older trades are recorded
 * @param splits the trades before each are converted into new shares
 */
public record TradeCandleRequest(
        String symbol,
        Period period,
        long from,
        long to,
        int limit,
        SortedMap<Long, Integer> factors,
        List<String> formerSymbols,
        List<Split> splits) {
    /** The address of the history on the event bus. */
    public static final String ADDRESS = "history.trade-candles";

    /** A request for an instrument whose ticks, shares and symbol have never changed. */
    public TradeCandleRequest(String symbol, Period period, long from, long to, int limit) {
        this(symbol, period, from, to, limit, new TreeMap<>(), List.of(), List.of());
    }

    /** Reads the message of {@link #json}. */
    public static TradeCandleRequest of(JsonObject message) {
        SortedMap<Long, Integer> factors = new TreeMap<>();
        JsonObject sent = message.getJsonObject("factors", new JsonObject());
        sent.fieldNames().forEach(output -> factors.put(Long.valueOf(output), sent.getInteger(output)));
        return new TradeCandleRequest(
                message.getString("symbol"),
                Period.ofWireName(message.getString("period")).orElseThrow(),
                message.getLong("from"),
                message.getLong("to"),
                message.getInteger("limit"),
                factors,
                message.getJsonArray("formerSymbols", new JsonArray()).stream()
                        .map(String::valueOf)
                        .toList(),
                message.getJsonArray("splits", new JsonArray()).stream()
                        .map(JsonArray.class::cast)
                        .map(split -> new Split(split.getLong(0), split.getLong(1), split.getLong(2)))
                        .toList());
    }

    /** The message on the event bus. */
    public JsonObject json() {
        JsonObject sent = new JsonObject();
        factors.forEach((output, factor) -> sent.put(output.toString(), factor));
        return JsonObject.of("symbol", symbol, "period", period.wireName(), "from", from, "to", to, "limit", limit)
                .put("factors", sent)
                .put("formerSymbols", new JsonArray(formerSymbols))
                .put(
                        "splits",
                        new JsonArray(splits.stream()
                                .map(split -> JsonArray.of(split.time(), split.newShares(), split.oldShares()))
                                .toList()));
    }
}
