package dev.bourse.marketdata.candle;

import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import java.util.List;

/** The candles that a simulated market invents for the time before its first trade. Safe for all threads. */
@FunctionalInterface
public interface CandleBackfill {

    /** No invented candles, as in a real market. */
    CandleBackfill NONE = (symbol, period) -> List.of();

    /** All candles of an instrument, oldest first. They end before the first real one. */
    List<Candle> of(String symbol, Period period);

    /** Candles for the statistics of 24 hours. They may be longer than a minute, and then cost far less. */
    default List<Candle> ofLastDay(String symbol) {
        return of(symbol, Period.MINUTE);
    }
}
