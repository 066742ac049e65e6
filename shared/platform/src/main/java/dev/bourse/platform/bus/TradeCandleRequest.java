package dev.bourse.platform.bus;

import dev.bourse.market.bar.Period;
import io.vertx.core.json.JsonObject;

/**
 * A request to the history for candles of the exchange's trades. The answer is a JSON array of {@link TradeCandle}s,
 * oldest first. The request fails if the history has not reached {@code to} yet.
 *
 * @param symbol the instrument
 * @param period the length of a candle
 * @param from only candles that start at this time or later, in microseconds
 * @param to only candles that start before this time
 * @param limit most candles. The newest are sent
 */
public record TradeCandleRequest(String symbol, Period period, long from, long to, int limit) {
    /** The address of the history on the event bus. */
    public static final String ADDRESS = "history.trade-candles";

    /** Reads the message of {@link #json}. */
    public static TradeCandleRequest of(JsonObject message) {
        return new TradeCandleRequest(
                message.getString("symbol"),
                Period.ofWord(message.getString("period")).orElseThrow(),
                message.getLong("from"),
                message.getLong("to"),
                message.getInteger("limit"));
    }

    /** The message on the event bus. */
    public JsonObject json() {
        return JsonObject.of("symbol", symbol, "period", period.word(), "from", from, "to", to, "limit", limit);
    }
}
