package dev.bourse.platform.bus;

import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import io.vertx.core.json.JsonArray;
import java.math.BigInteger;

/** A {@link Candle} on the event bus: an array of start, open, high, low, close, volume, turnover and trades. */
public final class CandleJson {
    private CandleJson() {}

    /** The turnover is a text, because it may exceed 64 bits. */
    public static JsonArray encode(Candle candle) {
        Prices prices = candle.prices();
        return JsonArray.of(
                candle.start(),
                prices.open(),
                prices.high(),
                prices.low(),
                prices.close(),
                candle.volume(),
                candle.turnover().toString(),
                candle.trades());
    }

    /** Reads what {@link #encode} has written. */
    public static Candle decode(JsonArray fields) {
        return new Candle(
                fields.getLong(0),
                new Prices(fields.getLong(1), fields.getLong(2), fields.getLong(3), fields.getLong(4)),
                fields.getLong(5),
                new BigInteger(fields.getString(6)),
                fields.getLong(7));
    }
}
