package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.KnownPrices;
import dev.bourse.state.bar.MarketCalendar;
import dev.bourse.state.bar.Ohlc;
import dev.bourse.state.bar.ScaledTrade;
import java.math.BigInteger;

/**
 * The session of the newest trade: open, high, low, volume, trades and averages. A late trade of an earlier session
 * counts for the previous close only. Used by one thread.
 */
final class Session {
    private final Ohlc range = new Ohlc();
    private final WideSum prices = new WideSum();
    private final WideSum volume = new WideSum();
    private final WideSum notional = new WideSum();
    private final PreviousClose previous = new PreviousClose();
    private final SessionMinutes minutes = new SessionMinutes();
    private final RecentPrices recent = new RecentPrices();
    private final UsualVolume usual = new UsualVolume();
    private long start = Long.MAX_VALUE;
    private long end = Long.MIN_VALUE;
    private long priceCount;
    private long trades;

    /** Adds one trade, late or not. */
    void add(MarketCalendar calendar, long time, long price, long size, int flags) {
        if (time >= end) {
            begin(calendar.of(BarSize.DAY), time);
        } else if (time < start) {
            previous.add(time, price, flags);
            return;
        }
        if (TickFlags.setsLast(flags)) {
            previous.priced();
        }
        minutes.add(time, price, size, flags);
        recent.advance(time, range.close());
        usual.advance(time - start, boundedVolume(), TickFlags.closesBar(flags) ? size : 0);
        range.add(time, price, flags);
        if (!TickFlags.isBarPart(flags)) {
            count(1, price, size, flags);
        }
    }

    /** Removes a trade. Returns false if the prices are an estimate then. */
    boolean cancel(ScaledTrade trade, KnownPrices known) {
        if (trade.time() < start) {
            previous.cancel(trade, known, start);
            return true;
        }
        minutes.cancel(trade);
        count(-1, trade.price(), trade.size(), trade.flags());
        return range.cancel(trade, known, start, end);
    }

    private void count(int sign, long price, long size, int flags) {
        if (TickFlags.setsLast(flags)) {
            priceCount += sign;
            prices.add(sign * price);
        }
        if (TickFlags.countsVolume(flags)) {
            trades += TickFlags.countsAsTrade(flags) ? sign : 0;
            volume.add(sign * size);
            notional.addProduct(price, sign * size);
        }
    }

    private void begin(MarketCalendar.Intervals days, long time) {
        previous.follow(range, start);
        minutes.clear();
        recent.clear();
        usual.begin(boundedVolume());
        start = days.start(time);
        end = days.end();
        priceCount = 0;
        trades = 0;
        range.clear();
        prices.clear();
        volume.clear();
        notional.clear();
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio ofPrices, Ratio ofSizes) {
        range.adjust(ofPrices);
        previous.adjust(ofPrices);
        minutes.adjust(ofPrices, ofSizes);
        recent.adjust(ofPrices);
        usual.adjust(ofSizes);
        prices.multiply(ofPrices);
        BigInteger before = volume.value();
        volume.multiply(ofSizes);
        if (before.signum() > 0) {
            // Scale with the rounded volume, so that rounding does not change the VWAP.
            notional.multiply(ofPrices.times(new Ratio(volume.value(), before)));
        }
    }

    /** Start of the session, milliseconds since 1970. Only valid after the first trade. */
    long start() {
        return start;
    }

    PreviousClose previous() {
        return previous;
    }

    /** Writes the session's prices and totals into a record that has its decimals. */
    void write(long[] record, int at) {
        record[at + StateField.SESSION_OPEN.ordinal()] = range.open();
        record[at + StateField.SESSION_HIGH.ordinal()] = range.high();
        record[at + StateField.SESSION_LOW.ordinal()] = range.low();
        if (volume.fitsLong()) {
            record[at + StateField.SESSION_VOLUME.ordinal()] = volume.longValue();
        } else {
            StateDecimals.putVolume(volume.value(), record, at);
        }
        record[at + StateField.SESSION_TRADES.ordinal()] = trades;
        record[at + StateField.PREVIOUS_CLOSE.ordinal()] = previous.price();
        record[at + StateField.BREAKOUT_MINUTES.ordinal()] = minutes.breakoutMinutes();
        record[at + StateField.RELATIVE_VOLUME.ordinal()] = minutes.relativeVolume();
        record[at + StateField.SESSION_RELATIVE_VOLUME.ordinal()] = usual.relative(boundedVolume());
        record[at + StateField.CHANGE_5M.ordinal()] = recent.change(range.close(), range.open());
    }

    private long boundedVolume() {
        return volume.fitsLong() ? volume.longValue() : Long.MAX_VALUE;
    }

    /** Writes the session's averages, multiplied by {@code fine}. */
    void writeAverages(long fine, long[] record, int at) {
        boolean hasVolume = volume.longValue() > 0 || !volume.fitsLong();
        record[at + StateField.SESSION_VWAP.ordinal()] = hasVolume ? notional.average(volume, fine) : StateField.ABSENT;
        record[at + StateField.AVERAGE_SESSION.ordinal()] =
                priceCount > 0 ? prices.average(priceCount, fine) : StateField.ABSENT;
    }

    void transfer(Snapshot snapshot) {
        start = snapshot.number("start", start);
        end = snapshot.number("end", end);
        priceCount = snapshot.number("price count", priceCount);
        trades = snapshot.number("trades", trades);
        range.transfer(snapshot);
        prices.transfer(snapshot);
        volume.transfer(snapshot);
        notional.transfer(snapshot);
        previous.transfer(snapshot);
        minutes.transfer(snapshot);
        recent.transfer(snapshot);
        usual.transfer(snapshot);
    }
}
