package dev.bourse.exchange.state;

import dev.bourse.exchange.risk.Bounds;

/**
 * The price limits and risk limits of an instrument. A risk limit of 0 means no limit, and -1 allows nothing.
 *
 * @param instrument instrument number
 * @param bandBps half width of the price band in basis points, 0 for none
 * @param collarBps half width of the price collar in basis points, 0 for none
 * @param referencePrice centre of the price band in ticks, 0 for none
 * @param maxOrderQuantity maximum quantity of an order in lots
 * @param maxOrderValue maximum value of an order in quote units
 * @param maxPosition maximum position of an account in lots
 * @param maxDayVolume maximum of traded and open lots of an account in a day
 * @param bounds bounds for the work of commands
 * @param delisted whether the instrument is permanently delisted
 */
public record InstrumentRules(
        int instrument,
        int bandBps,
        int collarBps,
        long referencePrice,
        long maxOrderQuantity,
        long maxOrderValue,
        long maxPosition,
        long maxDayVolume,
        Bounds bounds,
        boolean delisted) {

    /** Collects the components by name. */
    public static final class Builder {
        public int instrument;
        public int bandBps;
        public int collarBps;
        public long referencePrice;
        public long maxOrderQuantity;
        public long maxOrderValue;
        public long maxPosition;
        public long maxDayVolume;
        public Bounds bounds = Bounds.DEFAULT;
        public boolean delisted;

        /** Returns the rules. */
        public InstrumentRules build() {
            return new InstrumentRules(
                    instrument,
                    bandBps,
                    collarBps,
                    referencePrice,
                    maxOrderQuantity,
                    maxOrderValue,
                    maxPosition,
                    maxDayVolume,
                    bounds,
                    delisted);
        }
    }
}
