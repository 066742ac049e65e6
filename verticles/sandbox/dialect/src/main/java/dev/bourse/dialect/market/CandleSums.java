package dev.bourse.dialect.market;

import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.marketdata.candle.CandleRing;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalLong;

/** Aggregates stored candles into longer ones, going back in time. So each span must precede the previous one. */
public final class CandleSums {
    private final List<Candle> candles;
    private final boolean overwritten;
    private int end;
    private long tradeId;

    /**
     * The trades of a span of time. Without any, all prices are the previous close.
     *
     * @param until the microsecond after the span
     * @param turnover in ticks x lots
     * @param lastId -1 without trades, or with only invented ones
     */
    public record Sum(
            long from,
            long until,
            Prices prices,
            long previousClose,
            long volume,
            BigInteger turnover,
            long trades,
            long lastId) {
        public long firstId() {
            return Math.min(lastId, Math.max(1, lastId - trades + 1));
        }
    }

    CandleSums(CandleRing ring, long newestTradeId) {
        this(ring.between(Long.MIN_VALUE, Long.MAX_VALUE), ring.hasOverwritten(), newestTradeId);
    }

    CandleSums(List<Candle> candles, boolean overwritten, long newestTradeId) {
        this.candles = candles;
        this.overwritten = overwritten;
        end = candles.size();
        tradeId = newestTradeId;
    }

    /** Adds up the candles that begin in a span. */
    public Sum of(long from, long until) {
        takeFrom(until);
        long lastId = tradeId;
        List<Candle> parts = takeFrom(from);
        long previous = end > 0 ? candles.get(end - 1).prices().close() : 0;
        Candle sum = parts.stream()
                .reduce(Candle::then)
                .orElseGet(() -> new Candle(from, Prices.of(previous), 0, BigInteger.ZERO, 0));
        return new Sum(
                from,
                until,
                sum.prices(),
                previous,
                sum.volume(),
                sum.turnover(),
                sum.trades(),
                parts.isEmpty() || lastId < 1 ? -1 : lastId);
    }

    /** The start of the oldest candle. */
    public OptionalLong oldest() {
        return candles.stream().mapToLong(Candle::start).findFirst();
    }

    /** Whether there were older candles, which are no longer stored. */
    public boolean hasOverwritten() {
        return overwritten;
    }

    /** Consumes and returns the remaining candles that start at or after the given time. */
    private List<Candle> takeFrom(long time) {
        int before = end;
        while (end > 0 && candles.get(end - 1).start() >= time) {
            tradeId -= candles.get(--end).trades();
        }
        return candles.subList(end, before);
    }
}
