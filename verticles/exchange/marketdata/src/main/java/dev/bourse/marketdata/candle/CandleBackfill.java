package dev.bourse.marketdata.candle;

import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import java.time.Duration;
import java.util.List;

/** The candles that a simulated market invents for the time before its first trade. Safe for all threads. */
@FunctionalInterface
public interface CandleBackfill {

    /** No invented candles, as in a real market. */
    CandleBackfill NONE = (symbol, period) -> List.of();

    /** All candles of an instrument, oldest first. They end before the first real one. */
    List<Candle> of(String symbol, Period period);

    /** At least the newest {@code count} of these candles, if there are so many. Few cost far less than all. */
    default List<Candle> newest(String symbol, Period period, long count) {
        return of(symbol, period);
    }

    /**
     * Candles for the statistics of a window of up to 24 hours. They may be fewer than all minutes, or longer than a
     * minute, and then cost far less.
     */
    default List<Candle> ofWindow(String symbol, Duration length) {
        return of(symbol, Period.MINUTE);
    }
}
