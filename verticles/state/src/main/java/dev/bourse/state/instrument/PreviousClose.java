package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.KnownPrices;
import dev.bourse.state.bar.Ohlc;
import dev.bourse.state.bar.ScaledTrade;

/**
 * The last price of the most recent earlier session that had one, minus the dividends since then. Late and cancelled
 * trades of that session update it. Used by one thread.
 */
final class PreviousClose {

    private final Ohlc prices = new Ohlc();
    private long start;
    private long dividends;
    /** The dividends since the last price. They are not subtracted yet, because that price still includes them. */
    private long newDividends;
    /** The venue's previous close, which waits for the next price too. */
    private long official = StateField.ABSENT;
    /** Prices before this time do not reflect the pending adjustments. */
    private long pendingFrom;

    /** Only for reporting, so checkpoints leave it out. */
    private boolean ignoredDividend;

    /** Whether a dividend was too large to be subtracted since the last call. */
    boolean takeIgnoredDividend() {
        boolean ignored = ignoredDividend;
        ignoredDividend = false;
        return ignored;
    }

    /** The price, or {@link StateField#ABSENT} in the first session. */
    long price() {
        long close = prices.close();
        return close > dividends ? close - dividends : close;
    }

    /** Takes the prices of a session that has ended, unless it has none. */
    void follow(Ohlc ended, long itsStart) {
        if (ended.close() != StateField.ABSENT) {
            prices.clear();
            prices.add(ended);
            start = itsStart;
            dividends = 0;
        }
    }

    /** Adds a trade from before the present session. */
    void add(long time, long price, int flags) {
        prices.add(time, price, flags);
    }

    /** Removes a trade from before the session that began at {@code until}. */
    void cancel(ScaledTrade trade, KnownPrices known, long until) {
        if (trade.time() >= start) {
            prices.cancel(trade, known, start, until);
        }
    }

    /** Records a dividend. It lowers the previous close only at the next price, so that it never looks like a move. */
    void dividend(long from, long amount) {
        pendingFrom = from;
        newDividends = Math.min(Instrument.MAX_PRICE, newDividends + amount);
    }

    /** Records the venue's previous close, which includes any dividends. */
    void override(long from, long price) {
        pendingFrom = from;
        official = price;
    }

    /** Called when the current session has a new last price, which makes pending adjustments take effect. */
    void priced(long time) {
        if (official != StateField.ABSENT && time >= pendingFrom) {
            prices.add(pendingFrom, official, TickFlags.TRADE);
            official = StateField.ABSENT;
            dividends = 0;
            newDividends = 0;
        } else if (newDividends != 0 && time >= pendingFrom) {
            dividends = Math.min(Instrument.MAX_PRICE, dividends + newDividends);
            ignoredDividend |= prices.close() != StateField.ABSENT && prices.close() <= dividends;
            newDividends = 0;
        }
    }

    /** Multiplies all prices. */
    void adjust(Ratio ratio) {
        prices.adjust(ratio);
        official = ratio.times(official);
        dividends = ratio.fits(dividends) ? ratio.times(dividends) : 0;
        newDividends = ratio.fits(newDividends) ? ratio.times(newDividends) : 0;
    }

    void transfer(Snapshot snapshot) {
        prices.transfer(snapshot);
        start = snapshot.number("start", start);
        dividends = snapshot.number("dividends", dividends);
        newDividends = snapshot.number("new dividends", newDividends);
        if (snapshot.since(5)) {
            official = snapshot.number("official", official);
            pendingFrom = snapshot.number("pending from", pendingFrom);
        }
    }
}
