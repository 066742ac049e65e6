package dev.bourse.marketdata.trade;

import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import java.math.BigInteger;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/**
 * The cancellation or a correction of a trade. Prices are in ticks, quantities in lots, times in microseconds.
 *
 * @param number number of the output that reported it
 * @param time of the amendment
 * @param matchId the exchange's match id
 * @param tradeTime of the match
 * @param oldPrice before the amendment
 * @param oldQuantity before the amendment
 * @param price from now on, 0 if the trade is cancelled
 * @param quantity from now on, 0 if the trade is cancelled
 */
public record AmendedTrade(
        long number,
        long time,
        long matchId,
        long tradeTime,
        long oldPrice,
        long oldQuantity,
        long price,
        long quantity) {

    /** Copies an output. */
    public static AmendedTrade of(TradeAmendedDecoder event) {
        return new AmendedTrade(
                event.outputNumber(),
                event.timestamp(),
                event.matchId(),
                event.tradeTime(),
                event.oldPrice(),
                event.oldQuantity(),
                event.price(),
                event.quantity());
    }

    /** Whether the trade is cancelled. */
    public boolean cancels() {
        return quantity == 0;
    }

    /** The sums of a candle that has the trade, after the amendment. Its prices stay. */
    public Candle sumsAfter(Candle candle) {
        BigInteger before = BigInteger.valueOf(oldPrice).multiply(BigInteger.valueOf(oldQuantity));
        BigInteger after = BigInteger.valueOf(price).multiply(BigInteger.valueOf(quantity));
        return new Candle(
                candle.start(),
                candle.prices(),
                candle.volume() + quantity - oldQuantity,
                candle.turnover().add(after).subtract(before),
                candle.trades() - (cancels() ? 1 : 0));
    }

    /**
     * The prices after the amendment, if no other trades are known. They are exact unless they
     * {@linkplain Prices#dependOn depend on} the old price. That price is replaced by the new one, or after a
     * cancellation by the nearest value in the range of the remaining prices.
     */
    public Prices pricesAfter(Prices before) {
        LongSummaryStatistics known = LongStream.concat(
                        LongStream.of(before.open(), before.high(), before.low(), before.close())
                                .filter(each -> each != oldPrice),
                        cancels() ? LongStream.empty() : LongStream.of(price))
                .summaryStatistics();
        if (known.getCount() == 0) {
            return before;
        }
        long instead = cancels() ? Math.clamp(oldPrice, known.getMin(), known.getMax()) : price;
        return new Prices(
                before.open() == oldPrice ? instead : before.open(),
                known.getMax(),
                known.getMin(),
                before.close() == oldPrice ? instead : before.close());
    }

    /** The same with prices in ticks that are finer by a factor. */
    AmendedTrade refined(long factor) {
        return new AmendedTrade(
                number, time, matchId, tradeTime, oldPrice * factor, oldQuantity, price * factor, quantity);
    }
}
