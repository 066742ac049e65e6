package dev.bourse.simulation.backtest;

import dev.bourse.market.instrument.Instrument;

/**
 * What a {@link FileMarket} must know of an instrument before its first tick. Prices are in the instrument's units.
 *
 * @param firstTime the time of its first tick in milliseconds since 1970
 * @param firstPrice its first price that is not 0, or 0 if there is none
 * @param hasVolume whether any of its bars has a volume above 0
 */
public record RecordedInstrument(
        Instrument instrument, long firstTime, long firstPrice, long lowest, long highest, boolean hasVolume) {}
