package dev.bourse.dialect;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * What a dialect needs to know of a market, and the exchange's outputs do not say.
 *
 * @param past what a simulated market has invented for the time before its first trade
 * @param filters those of {@link TradingVenue#filters}, by symbol
 */
public record VenueFacts(TradingCalendar calendar, CandleBackfill past, Map<String, Map<String, JsonObject>> filters) {
    /** Those of a real market. */
    public static VenueFacts of(Settings settings) {
        return new VenueFacts(CalendarOptions.from(settings).calendar(), CandleBackfill.NONE, Map.of());
    }
}
