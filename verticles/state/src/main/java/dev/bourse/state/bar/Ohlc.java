package dev.bourse.state.bar;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import java.util.stream.LongStream;

/**
 * Open, high, low and close of trades that arrive in any order. A price that no trade has set is
 * {@link StateField#ABSENT}.
 */
public sealed class Ohlc permits MutableBar {
    /** Open and close before a trade has set them. */
    static final long NO_PRICE = StateField.ABSENT;

    long open = NO_PRICE;
    long high = Long.MIN_VALUE;
    long low = Long.MAX_VALUE;
    long close = NO_PRICE;
    long openTime = Long.MAX_VALUE;
    long closeTime = Long.MIN_VALUE;

    public final long open() {
        return open;
    }

    public final long high() {
        return high;
    }

    public final long low() {
        return low > high ? NO_PRICE : low;
    }

    public final long close() {
        return close;
    }

    /** Whether open and close come from a trade that may set only high and low. */
    final boolean hasStandIn() {
        return close != NO_PRICE && closeTime == Long.MIN_VALUE;
    }

    /** Removes all prices. */
    public final void clear() {
        open = NO_PRICE;
        high = Long.MIN_VALUE;
        low = Long.MAX_VALUE;
        close = NO_PRICE;
        openTime = Long.MAX_VALUE;
        closeTime = Long.MIN_VALUE;
    }

    /**
     * Adds the price of a trade, as far as its flags allow. Trades with the same time count in the order of their
     * arrival.
     */
    public final void add(long time, long price, int flags) {
        if (TickFlags.setsHighLow(flags)) {
            high = Math.max(high, price);
            low = Math.min(low, price);
        }
        if (TickFlags.setsLast(flags)) {
            if (time >= closeTime) {
                close = price;
                closeTime = time;
            }
            if (time < openTime) {
                open = price;
                openTime = time;
            }
        } else if (close == NO_PRICE && TickFlags.setsHighLow(flags)) {
            // A placeholder until a trade arrives that may set open and close.
            open = price;
            close = price;
        }
    }

    /** Adds the prices of another range. */
    public final void add(Ohlc other) {
        high = Math.max(high, other.high);
        low = Math.min(low, other.low);
        if (other.hasStandIn()) {
            add(0, other.open, TickFlags.NO_LAST);
        } else if (other.close != NO_PRICE) {
            add(other.openTime, other.open, TickFlags.NO_HIGH_LOW);
            add(other.closeTime, other.close, TickFlags.NO_HIGH_LOW);
        }
    }

    /** Whether the trade may have set one of the prices. */
    public final boolean dependsOn(ScaledTrade trade) {
        long price = trade.price();
        return (TickFlags.setsHighLow(trade.flags()) && (price == high || price == low))
                || ((TickFlags.setsLast(trade.flags()) || hasStandIn()) && (price == open || price == close));
    }

    /** Removes a price from open, high, low and close, and puts the nearest remaining price in its place. */
    public final void withdraw(long price) {
        long[] others = LongStream.of(open, high(), low(), close)
                .filter(each -> each != price && each != NO_PRICE)
                .toArray();
        if (others.length == 0) {
            return;
        }
        high = LongStream.of(others).max().orElseThrow();
        low = LongStream.of(others).min().orElseThrow();
        if (close != NO_PRICE) {
            open = Math.clamp(open, low, high);
            close = Math.clamp(close, low, high);
        }
    }

    /**
     * Takes a cancelled trade out of the prices of an interval.
     *
     * @return false if the result is an estimate, because not all remaining trades are known
     */
    public final boolean cancel(ScaledTrade trade, KnownPrices known, long from, long until) {
        if (!dependsOn(trade)) {
            return true;
        }
        Ohlc remaining = new Ohlc();
        boolean exact = known.addTo(remaining, from, until);
        if (exact) {
            clear();
        } else {
            boolean wasOpen = open == trade.price();
            boolean wasClose = close == trade.price();
            withdraw(trade.price());
            // The nearest known trades take the place of a cancelled open or close.
            openTime = wasOpen && remaining.open != NO_PRICE ? Long.MAX_VALUE : openTime;
            closeTime = wasClose && remaining.close != NO_PRICE ? Long.MIN_VALUE : closeTime;
        }
        add(remaining);
        return exact;
    }

    /** Multiplies the prices. */
    public final void adjust(Ratio prices) {
        open = prices.times(open);
        close = prices.times(close);
        if (low <= high) {
            high = prices.times(high);
            low = prices.times(low);
        }
    }

    /** Saves or loads the prices and their times. */
    public void transfer(Snapshot snapshot) {
        open = snapshot.number("open", open);
        high = snapshot.number("high", high);
        low = snapshot.number("low", low);
        close = snapshot.number("close", close);
        openTime = snapshot.number("open time", openTime);
        closeTime = snapshot.number("close time", closeTime);
    }
}
