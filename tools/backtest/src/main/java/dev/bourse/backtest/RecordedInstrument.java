package dev.bourse.backtest;

import dev.bourse.market.instrument.Instrument;
import java.math.BigDecimal;
import java.util.NavigableMap;

/**
 * What a {@link FileMarket} must know of an instrument before its first tick. Prices are in the instrument's units, and
 * times are milliseconds since 1970.
 *
 * @param firstTime the time of its first tick
 * @param end the time from which it counts as ended, because it has no further price
 * @param firstPrice its first price that is not 0, or 0 if there is none
 * @param hasVolume whether any of its bars or trades has a volume above 0
 * @param dividends the amount for each unit, by the time from which the price is without it
 */
public record RecordedInstrument(
        Instrument instrument,
        long firstTime,
        long end,
        long firstPrice,
        long lowest,
        long highest,
        boolean hasVolume,
        boolean hasSplits,
        NavigableMap<Long, BigDecimal> dividends) {}
