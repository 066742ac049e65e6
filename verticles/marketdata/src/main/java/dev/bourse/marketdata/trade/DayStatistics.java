package dev.bourse.marketdata.trade;

import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;

/** Exact statistics of the trades since the last end of a trading day. One thread. */
public final class DayStatistics {
    private long open;
    private long high;
    private long low;
    private long last;
    private long previousClose;
    private long volume;
    private long trades;
    private final WideSum turnover = new WideSum();

    /**
     * The statistics at one moment.
     *
     * @param open first price in ticks, 0 without trades
     * @param high highest price in ticks, 0 without trades
     * @param low lowest price in ticks, 0 without trades
     * @param last last price of all days, 0 before the first trade
     * @param previousClose last price of the previous day, 0 if there is none
     * @param volume in lots
     * @param turnover in ticks x lots
     * @param trades number of trades
     */
    public record Day(
            long open,
            long high,
            long low,
            long last,
            long previousClose,
            long volume,
            BigInteger turnover,
            long trades) {}

    /** Adds a trade. */
    public void trade(long price, long quantity) {
        open = trades == 0 ? price : open;
        high = trades == 0 ? price : Math.max(high, price);
        low = trades == 0 ? price : Math.min(low, price);
        last = price;
        volume += quantity;
        turnover.addProduct(price, quantity);
        trades++;
    }

    /** Ends the day and resets its statistics. */
    public void endDay() {
        previousClose = last;
        open = 0;
        high = 0;
        low = 0;
        volume = 0;
        trades = 0;
        turnover.set(0, 0);
    }

    /** Saves or loads the statistics. */
    public void transfer(Snapshot snapshot) {
        open = snapshot.number("open", open);
        high = snapshot.number("high", high);
        low = snapshot.number("low", low);
        last = snapshot.number("last", last);
        previousClose = snapshot.number("previous close", previousClose);
        volume = snapshot.number("volume", volume);
        trades = snapshot.number("trades", trades);
        turnover.set(
                snapshot.number("turnover", turnover.upperHalf()), snapshot.number("turnover", turnover.longValue()));
    }

    /** Sets the last price, if nothing else is known. */
    public void begin(long lastPrice) {
        last = lastPrice;
    }

    /** An immutable copy of the statistics. */
    public Day copy() {
        return new Day(open, high, low, last, previousClose, volume, turnover.value(), trades);
    }
}
