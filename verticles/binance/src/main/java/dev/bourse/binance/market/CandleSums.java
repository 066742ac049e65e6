package dev.bourse.binance.market;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.marketdata.candle.Candle;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.trade.Prices;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Adds up stored candles to longer ones, going back in time. So each span must be before the one asked last. */
final class CandleSums {
    private final CandleRing ring;
    private int position;
    private long tradeId;

    /**
     * The trades of a span of time. Without any, all prices are the previous close.
     *
     * @param until the microsecond after the span
     * @param turnover in ticks x lots
     * @param lastId -1 without trades
     */
    record Sum(
            long from,
            long until,
            Prices prices,
            long previousClose,
            long volume,
            BigInteger turnover,
            long trades,
            long lastId) {
        long firstId() {
            return trades == 0 ? -1 : lastId - trades + 1;
        }

        long openMillis() {
            return BinanceNumbers.millis(from);
        }

        long closeMillis() {
            return BinanceNumbers.millis(until - 1);
        }
    }

    CandleSums(CandleRing ring, long newestTradeId) {
        this.ring = ring;
        tradeId = newestTradeId;
    }

    Sum of(long from, long until) {
        takeFrom(until);
        long lastId = tradeId;
        List<Candle> parts = takeFrom(from);
        long previous = position < ring.size() ? ring.newest(position).prices().close() : 0;
        return new Sum(
                from,
                until,
                parts.stream().map(Candle::prices).reduce(Prices::then).orElse(Prices.of(previous)),
                previous,
                parts.stream().mapToLong(Candle::volume).sum(),
                parts.stream().map(Candle::turnover).reduce(BigInteger.ZERO, BigInteger::add),
                lastId - tradeId,
                parts.isEmpty() ? -1 : lastId);
    }

    /** Passes the candles from a time on and returns them, oldest first. One whose trades were cancelled is none. */
    private List<Candle> takeFrom(long time) {
        List<Candle> taken = new ArrayList<>();
        for (; position < ring.size(); position++) {
            Candle candle = ring.newest(position);
            if (candle.trades() > 0) {
                if (candle.start() < time) {
                    break;
                }
                taken.add(candle);
                tradeId -= candle.trades();
            }
        }
        return taken.reversed();
    }
}
