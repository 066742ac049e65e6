package dev.bourse.state.bar;

import dev.bourse.shared.bar.Bar;
import dev.bourse.shared.message.Scale;
import dev.bourse.shared.message.TickFlags;
import dev.bourse.state.snapshot.StateBytesReader;
import dev.bourse.state.snapshot.StateBytesWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * A bar in the units of its instrument, to which trades are added without allocation. Times are milliseconds. A sum has
 * an unsigned lower word and a signed upper one. All words are fields, so a tick touches one object for each series.
 */
final class MutableBar {
    /** Open and close before a trade has set them. */
    static final long NO_PRICE = Long.MIN_VALUE;

    long start;
    long end;
    long high;
    long low;
    long close;
    long trades;
    long volume;
    long volumeUpper;
    long turnover;
    long turnoverUpper;
    /** Like the times of open and close, the number of ticks is only kept while the bar is open. */
    long ticks;

    private long closeTime;
    private long openTime;
    long open;
    long bought;
    long boughtUpper;
    long sold;
    long soldUpper;
    /** A third word, because a single product can have 126 bits. */
    long turnoverOverflows;

    /** Makes this a bar without ticks. */
    void reset(long from, long until) {
        start = from;
        end = until;
        open = NO_PRICE;
        close = NO_PRICE;
        high = Long.MIN_VALUE;
        low = Long.MAX_VALUE;
        openTime = Long.MAX_VALUE;
        closeTime = Long.MIN_VALUE;
        ticks = 0;
        trades = 0;
        volume = 0;
        volumeUpper = 0;
        bought = 0;
        boughtUpper = 0;
        sold = 0;
        soldUpper = 0;
        turnover = 0;
        turnoverUpper = 0;
        turnoverOverflows = 0;
    }

    /** Adds a trade. Trades with the same time count in the order of their arrival. */
    void add(long time, long price, long size, int flags) {
        ticks++;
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
            // Stands in until a trade may set open and close.
            open = price;
            close = price;
        }
        if (TickFlags.countsVolume(flags)) {
            count(price, size, flags);
        }
    }

    private void count(long price, long size, int flags) {
        trades += TickFlags.countsAsTrade(flags) ? 1 : 0;
        volume += size;
        volumeUpper += carry(volume, size);
        if (TickFlags.isBuy(flags)) {
            bought += size;
            boughtUpper += carry(bought, size);
        } else if (TickFlags.isSell(flags)) {
            sold += size;
            soldUpper += carry(sold, size);
        }
        long product = price * size;
        turnover += product;
        long upper = Math.multiplyHigh(price, size) + carry(turnover, product);
        long sum = turnoverUpper + upper;
        if (((turnoverUpper ^ sum) & (upper ^ sum)) < 0) {
            turnoverOverflows += Long.signum(upper);
        }
        turnoverUpper = sum;
    }

    private static long carry(long sum, long added) {
        return Long.compareUnsigned(sum, added) < 0 ? 1 : 0;
    }

    /** This bar as a value. High and low always include open and close. */
    Bar toBar(long startMicros, Scale scale) {
        Optional<Bar.Prices> prices = close == NO_PRICE
                ? Optional.empty()
                : Optional.of(new Bar.Prices(
                        BigDecimal.valueOf(open, scale.price()),
                        BigDecimal.valueOf(Math.max(high, Math.max(open, close)), scale.price()),
                        BigDecimal.valueOf(Math.min(low, Math.min(open, close)), scale.price()),
                        BigDecimal.valueOf(close, scale.price())));
        Bar.Totals totals = new Bar.Totals(
                decimal(0, volumeUpper, volume, scale.size()),
                decimal(0, boughtUpper, bought, scale.size()),
                decimal(0, soldUpper, sold, scale.size()),
                decimal(turnoverOverflows, turnoverUpper, turnover, scale.price() + scale.size()),
                trades);
        return new Bar(startMicros, Math.max(startMicros, end * 1_000), prices, totals);
    }

    private static BigDecimal decimal(long overflows, long upper, long lower, int decimals) {
        if (overflows == 0 && upper == lower >> 63) {
            return BigDecimal.valueOf(lower, decimals);
        }
        BigInteger units = BigInteger.valueOf(overflows)
                .shiftLeft(Long.SIZE)
                .add(BigInteger.valueOf(upper))
                .add(BigInteger.valueOf(lower >>> 63))
                .shiftLeft(Long.SIZE)
                .add(BigInteger.valueOf(lower));
        return new BigDecimal(units, decimals);
    }

    /** Takes the prices and totals of a bar, rounded half even to the scale. The prices must fit a long. */
    void set(Bar bar, Scale scale) {
        if (bar.prices().isPresent()) {
            Bar.Prices prices = bar.prices().get();
            open = units(prices.open(), scale.price()).longValueExact();
            high = units(prices.high(), scale.price()).longValueExact();
            low = units(prices.low(), scale.price()).longValueExact();
            close = units(prices.close(), scale.price()).longValueExact();
        } else {
            long count = ticks;
            reset(start, end);
            ticks = count;
        }
        Bar.Totals totals = bar.totals();
        trades = totals.trades();
        BigInteger sum = units(totals.volume(), scale.size());
        volume = sum.longValue();
        volumeUpper = upperWord(sum);
        sum = units(totals.buyVolume(), scale.size());
        bought = sum.longValue();
        boughtUpper = upperWord(sum);
        sum = units(totals.sellVolume(), scale.size());
        sold = sum.longValue();
        soldUpper = upperWord(sum);
        sum = units(totals.turnover(), scale.price() + scale.size());
        turnover = sum.longValue();
        turnoverUpper = upperWord(sum);
        turnoverOverflows = upperWord(sum.shiftRight(Long.SIZE)) + (turnoverUpper >>> 63);
    }

    private static BigInteger units(BigDecimal value, int decimals) {
        return value.setScale(decimals, RoundingMode.HALF_EVEN).unscaledValue();
    }

    private static long upperWord(BigInteger value) {
        return value.shiftRight(Long.SIZE).longValue();
    }

    void write(StateBytesWriter out) {
        out.putAll(start, end, open, high, low, close, openTime, closeTime, ticks, trades);
        out.putAll(volume, volumeUpper, bought, boughtUpper, sold, soldUpper);
        out.putAll(turnover, turnoverUpper, turnoverOverflows);
    }

    void read(StateBytesReader in) {
        start = in.getLong();
        end = in.getLong();
        open = in.getLong();
        high = in.getLong();
        low = in.getLong();
        close = in.getLong();
        openTime = in.getLong();
        closeTime = in.getLong();
        ticks = in.getLong();
        trades = in.getLong();
        volume = in.getLong();
        volumeUpper = in.getLong();
        bought = in.getLong();
        boughtUpper = in.getLong();
        sold = in.getLong();
        soldUpper = in.getLong();
        turnover = in.getLong();
        turnoverUpper = in.getLong();
        turnoverOverflows = in.getLong();
    }
}
