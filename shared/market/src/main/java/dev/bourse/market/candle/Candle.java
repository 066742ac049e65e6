package dev.bourse.market.candle;

import java.math.BigInteger;

/**
 * The exchange's trades of one instrument in one period.
 *
 * @param start start time in microseconds since 1970 UTC
 * @param prices the prices of the period
 * @param volume in lots
 * @param turnover the sum of price x quantity, in ticks x lots
 * @param trades number of trades
 */
public record Candle(long start, Prices prices, long volume, BigInteger turnover, long trades) {
    /** Adds later trades. */
    public Candle then(Candle later) {
        return new Candle(
                start,
                prices.then(later.prices),
                volume + later.volume,
                turnover.add(later.turnover),
                trades + later.trades);
    }

    /** Returns a copy with other prices. */
    public Candle with(Prices other) {
        return new Candle(start, other, volume, turnover, trades);
    }

    /** The same candle in ticks that are finer by a factor. */
    public Candle refined(long factor) {
        return new Candle(
                start,
                prices.map(price -> price * factor),
                volume,
                turnover.multiply(BigInteger.valueOf(factor)),
                trades);
    }
}
