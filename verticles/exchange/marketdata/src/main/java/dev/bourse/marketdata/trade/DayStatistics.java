package dev.bourse.marketdata.trade;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.CandleBuilder;
import dev.bourse.market.candle.Prices;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;

/** Exact statistics of the trades since the last end of a trading day. One thread. */
public final class DayStatistics {
    /** The trades of the day. Its close is not used, because the last price must outlast the day. */
    private final CandleBuilder today = new CandleBuilder();

    private long last;
    private long previousClose;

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
        today.add(price, quantity);
        last = price;
    }

    /** Converts the prices to ticks that are finer by a factor. */
    public void refine(long factor) {
        today.set(today.build().refined(factor));
        last *= factor;
        previousClose *= factor;
    }

    /** Converts the statistics after a split or a dividend, so that neither looks like a move of the price. */
    public void adjust(Adjustment adjustment, long newLast) {
        previousClose = previousClose == last ? newLast : adjustment.pastPrice(previousClose);
        last = newLast;
        if (adjustment.isSplit() && today.build().trades() > 0) {
            Candle split = adjustment.candle(today.build());
            today.set(split.with(split.prices().then(Prices.of(last))));
        }
    }

    /**
     * Follows an amendment of one of the day's trades.
     *
     * @param exact finds the prices of the day's remaining trades, if it can
     */
    public void amend(AmendedTrade amended, Function<Day, Optional<Prices>> exact) {
        Candle sums = amended.sumsAfter(today.build());
        today.set(sums);
        Prices before = new Prices(
                sums.prices().open(), sums.prices().high(), sums.prices().low(), last);
        setRange(sums.trades() == 0 ? Prices.of(0) : exact.apply(copy()).orElse(amended.pricesAfter(before)));
    }

    /** Replaces the first, the highest and the lowest price. */
    public void setRange(Prices prices) {
        today.set(today.build().with(prices));
    }

    /** Sets the last price and that of the previous day after an amendment. 0 keeps a price. */
    public void restate(long newLast, long newClose) {
        last = newLast == 0 ? last : newLast;
        previousClose = newClose == 0 ? previousClose : newClose;
    }

    /** Ends the day and resets its statistics. */
    public void endDay() {
        previousClose = last;
        today.begin(0);
    }

    /** Saves or loads the statistics. */
    public void transfer(Snapshot snapshot) {
        Day day = copy();
        long open = snapshot.number("open", day.open());
        long high = snapshot.number("high", day.high());
        long low = snapshot.number("low", day.low());
        last = snapshot.number("last", last);
        previousClose = snapshot.number("previous close", previousClose);
        long volume = snapshot.number("volume", day.volume());
        long trades = snapshot.number("trades", day.trades());
        WideSum turnover = new WideSum();
        turnover.set(
                snapshot.number("turnover", day.turnover().shiftRight(Long.SIZE).longValue()),
                snapshot.number("turnover", day.turnover().longValue()));
        if (snapshot.isLoading()) {
            today.set(new Candle(0, new Prices(open, high, low, last), volume, turnover.value(), trades));
        }
    }

    /** Sets the last price, if nothing else is known. */
    public void begin(long lastPrice) {
        last = lastPrice;
    }

    /** An immutable copy of the statistics. */
    public Day copy() {
        Candle day = today.build();
        Prices prices = day.prices();
        return new Day(
                prices.open(),
                prices.high(),
                prices.low(),
                last,
                previousClose,
                day.volume(),
                day.turnover(),
                day.trades());
    }
}
