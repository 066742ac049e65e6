package dev.bourse.platform.bus;

import io.vertx.core.json.JsonArray;
import java.math.BigInteger;

/**
 * The exchange's trades of one instrument in one period, as the history sends them.
 *
 * @param start in microseconds since 1970
 * @param open first price in ticks
 * @param high highest price
 * @param low lowest price
 * @param close last price
 * @param volume in lots
 * @param turnover in ticks x lots
 * @param trades number of trades
 */
public record TradeCandle(
        long start, long open, long high, long low, long close, long volume, BigInteger turnover, long trades) {
    /** Reads the message of {@link #json}. */
    public static TradeCandle of(JsonArray fields) {
        return new TradeCandle(
                fields.getLong(0),
                fields.getLong(1),
                fields.getLong(2),
                fields.getLong(3),
                fields.getLong(4),
                fields.getLong(5),
                new BigInteger(fields.getString(6)),
                fields.getLong(7));
    }

    /** The fields in their order. The turnover is a text, because it may exceed 64 bits. */
    public JsonArray json() {
        return JsonArray.of(start, open, high, low, close, volume, turnover.toString(), trades);
    }

    /** Adds the earlier trades of the same period. */
    public TradeCandle after(TradeCandle earlier) {
        return new TradeCandle(
                start,
                earlier.open,
                Math.max(high, earlier.high),
                Math.min(low, earlier.low),
                close,
                volume + earlier.volume,
                turnover.add(earlier.turnover),
                trades + earlier.trades);
    }
}
