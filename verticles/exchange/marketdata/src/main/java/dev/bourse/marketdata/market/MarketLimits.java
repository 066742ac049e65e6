package dev.bourse.marketdata.market;

import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.marketdata.candle.Candles;
import java.util.Map;

/**
 * The amount of history in memory for each instrument, and the calendar of its candles.
 *
 * @param candles number of candles for each period
 * @param trades number of trades
 * @param books number of past books, one for each second in which the book changed
 * @param levels levels on each side of a past book
 * @param calendar trading calendar of daily, weekly and monthly candles
 * @param past the candles before the first trade
 */
public record MarketLimits(
        Map<Period, Integer> candles,
        int trades,
        int books,
        int levels,
        TradingCalendar calendar,
        CandleBackfill past) {
    /** The default limits, with continuous trading. */
    public static final MarketLimits DEFAULTS =
            new MarketLimits(Candles.CAPACITIES, 4_096, 600, 10, TradingCalendar.of(TradingCalendar.CONTINUOUS));

    public MarketLimits {
        candles = Map.copyOf(candles);
    }

    /** Limits without an invented past. */
    public MarketLimits(Map<Period, Integer> candles, int trades, int books, int levels, TradingCalendar calendar) {
        this(candles, trades, books, levels, calendar, CandleBackfill.NONE);
    }

    /** These limits with an invented past. */
    public MarketLimits withPast(CandleBackfill other) {
        return new MarketLimits(candles, trades, books, levels, calendar, other);
    }

    /** These limits with another calendar. */
    public MarketLimits withCalendar(TradingCalendar other) {
        return new MarketLimits(candles, trades, books, levels, other, past);
    }

    /** These limits with another number of levels. */
    public MarketLimits withLevels(int other) {
        return new MarketLimits(candles, trades, books, other, calendar, past);
    }
}
