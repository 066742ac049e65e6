package dev.bourse.marketdata.trade;

/**
 * A match of two orders.
 *
 * @param number number of the output that reported it
 * @param matchId the exchange's match id
 * @param time microseconds since 1970 UTC
 * @param price in ticks
 * @param quantity in lots
 * @param aggressor side of the incoming order
 */
public record Trade(long number, long matchId, long time, long price, long quantity, Aggressor aggressor) {
    /** The side of the incoming order, which matched a resting order. */
    public enum Aggressor {
        /** A buy order matched a resting sell order. */
        BUY,
        /** A sell order matched a resting buy order. */
        SELL,
        /** An auction matched two resting orders. */
        AUCTION
    }
}
