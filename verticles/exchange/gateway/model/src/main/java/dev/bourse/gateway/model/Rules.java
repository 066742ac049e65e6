package dev.bourse.gateway.model;

/**
 * The limits and price bands for orders in an instrument. For limits, 0 means no limit and -1 allows nothing.
 *
 * @param collarBps largest distance of an order's price from the market, 0 for any
 * @param bandBps half the width of the price band, 0 for no band
 * @param referencePrice centre of the price band in ticks, 0 for none
 * @param maxOrderQuantity lots of an order
 * @param maxOrderValue quote units of an order
 * @param maxPosition lots that an account may own
 * @param maxDayVolume lots that an account may trade in a day
 */
public record Rules(
        int collarBps,
        int bandBps,
        long referencePrice,
        long maxOrderQuantity,
        long maxOrderValue,
        long maxPosition,
        long maxDayVolume) {
    static final Rules NONE = new Rules(0, 0, 0, 0, 0, 0, 0);

    Rules withBands(int newCollarBps, int newBandBps, long newReferencePrice) {
        return new Rules(
                newCollarBps,
                newBandBps,
                newReferencePrice,
                maxOrderQuantity,
                maxOrderValue,
                maxPosition,
                maxDayVolume);
    }

    Rules withLimits(long orderQuantity, long orderValue, long position, long dayVolume) {
        return new Rules(collarBps, bandBps, referencePrice, orderQuantity, orderValue, position, dayVolume);
    }
}
