package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.bar.RegularHours.Day;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.BarCorrection;
import dev.bourse.state.bar.KnownPrices;
import dev.bourse.state.bar.Ohlc;
import dev.bourse.state.bar.ScaledTrade;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * The date of the latest trade: the regular session's prices, volume and averages, and the extended hours around it. A
 * late trade of an earlier date counts for the previous close only. Used by one thread.
 */
final class Session {
    private final Ohlc range = new Ohlc();
    private final WideSum prices = new WideSum();
    private final WideSum volume = new WideSum();
    private final WideSum notional = new WideSum();
    private final PreviousClose previous = new PreviousClose();
    private final SessionMinutes minutes = new SessionMinutes();
    private final RecentPrices recent = new RecentPrices();
    private final RelativeVolume relative = new RelativeVolume();
    private final RegularHours hours;
    private final TradeStatistics keptTrades;
    private @Nullable ExtendedHours premarket;
    private @Nullable ExtendedHours postmarket;

    /** The date's official bar as a session of its own, if it followed intraday data. */
    private @Nullable Session official;

    private Day day = Day.NONE;
    private long priceCount;
    private long trades;

    Session(RegularHours hours, TradeStatistics keptTrades) {
        this.hours = hours;
        this.keptTrades = keptTrades;
    }

    /** Adds one trade, late or not. The kept trades must have it already. */
    void add(long time, long price, long size, int flags) {
        if (time >= day.end()) {
            begin(time);
        } else if (time < day.start()) {
            if (hours.contains(time, flags)) {
                previous.add(time, price, flags);
            }
            return;
        }
        if (TickFlags.setsLast(flags) || (flags & TickFlags.FORM_T) != 0) {
            previous.priced(time);
        }
        if (day.isRegular(time, flags)) {
            addRegular(time, price, size, flags);
            return;
        }
        if (time >= day.open() || !hasOpened()) {
            addToMinutes(time, price, flags);
        }
        extendedHoursAt(time).add(time, price, size, flags);
        relative.observe(time);
    }

    private void addRegular(long time, long price, long size, int flags) {
        if (premarket != null && !hasOpened()) {
            minutes.clear();
            recent.advance(time, StateField.ABSENT);
            recent.clear();
        }
        addToMinutes(time, price, flags);
        if (TickFlags.countsVolume(flags)) {
            relative.add(time, size, flags);
        }
        range.add(time, price, flags);
        if (!TickFlags.isBarPart(flags)) {
            count(1, price, size, flags);
        }
    }

    private void addToMinutes(long time, long price, int flags) {
        if (TickFlags.isBarPart(flags)) {
            minutes.addAfterClose(price);
        } else {
            minutes.add(time, price, flags);
        }
        recent.advance(time, last());
        correctRecent(time, flags, keptTrades);
    }

    private void correctRecent(long time, int flags, KnownPrices known) {
        if (recent.hasPassed(time) && TickFlags.setsLast(flags)) {
            recent.correct(time, known, premarket != null && hasOpened() ? day.open() : day.start());
        } else if (recent.hasPassed(time) && (flags & TickFlags.FORM_T) != 0 && !day.isRegular(time, flags)) {
            recent.correct(time, keptTrades::addExtendedTo, hasOpened() ? day.open() : day.start());
        }
    }

    private ExtendedHours extendedHoursAt(long time) {
        if (time < day.open()) {
            premarket = premarket == null ? new ExtendedHours() : premarket;
            return premarket;
        }
        postmarket = postmarket == null ? new ExtendedHours() : postmarket;
        return postmarket;
    }

    private boolean hasOpened() {
        return range.close() != StateField.ABSENT;
    }

    /** The latest price of the date, in any hours. */
    private long last() {
        if (price(postmarket) != StateField.ABSENT) {
            return price(postmarket);
        }
        return hasOpened() ? range.close() : price(premarket);
    }

    private static long price(@Nullable ExtendedHours extended) {
        return extended == null ? StateField.ABSENT : extended.prices().close();
    }

    /** Removes a trade. Returns false if the prices are an estimate then. */
    boolean cancel(ScaledTrade trade, BarCorrection known) {
        long time = trade.time();
        boolean regular = hours.contains(time, trade.flags());
        if (time < day.start()) {
            if (regular) {
                previous.cancel(trade, known::addRegularTo, day.start());
            }
            return true;
        }
        minutes.cancel();
        correctRecent(time, trade.flags(), known);
        if (!regular) {
            boolean early = time < day.open();
            extendedHoursAt(time)
                    .cancel(
                            trade,
                            keptTrades::addExtendedTo,
                            early ? day.start() : day.close(),
                            early ? day.open() : day.end());
            return true;
        }
        if (TickFlags.countsVolume(trade.flags())) {
            relative.cancel(time, trade.size());
        }
        count(-1, trade.price(), trade.size(), trade.flags());
        return range.cancel(trade, known::addRegularTo, day.start(), day.end());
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

    /** Adds what the close of a bar does not carry. Call it before the close. */
    void addBeforeClose(BarRecord bar, int flags) {
        int conditions = flags & ~(TickFlags.BAR_CLOSE | TickFlags.FORM_T);
        long time = bar.has(BarRecord.COMPUTED) ? bar.start() : bar.time();
        add(time, bar.open(), 0, conditions | BarPrice.OPEN.flags());
        add(time, bar.high(), 0, conditions | BarPrice.HIGH.flags());
        add(time, bar.low(), 0, conditions | BarPrice.LOW.flags());
        if (day.isRegular(time, flags)) {
            trades += bar.trades();
            if (bar.has(BarRecord.HAS_TURNOVER)) {
                BigInteger turnover = bar.turnoverUnits();
                notional.add(WideSum.carries(turnover), turnover.longValue());
                notional.addProduct(bar.close(), -bar.volume());
            }
            if (bar.has(BarRecord.COMPUTED) && bar.trades() > 1) {
                // The minute may still be forming.
                relative.add(time, 0, 0);
            }
        }
    }

    /** Takes the prices and totals from the date's official bar. The intraday columns keep following the trades. */
    void override(BarRecord bar, int flags) {
        official = new Session(hours, keptTrades);
        official.addBeforeClose(bar, flags);
        official.add(bar.time(), bar.close(), bar.volume(), flags | BarPrice.CLOSE.flags());
        if (!bar.has(BarRecord.HAS_TURNOVER)) {
            official.notional.clear();
        }
    }

    private void writeOfficial(Session bar, long[] record, int at) {
        if (bar.trades > 0) {
            record[at + StateField.SESSION_TRADES.ordinal()] = bar.trades;
        }
        if (price(postmarket) == StateField.ABSENT) {
            record[at + StateField.LAST.ordinal()] = bar.range.close();
        }
    }

    private Ohlc sessionPrices() {
        return official == null ? range : official.range;
    }

    private void begin(long time) {
        previous.follow(sessionPrices(), day.start());
        official = null;
        minutes.clear();
        recent.clear();
        day = hours.at(time);
        relative.begin(day);
        premarket = null;
        postmarket = null;
        priceCount = 0;
        trades = 0;
        range.clear();
        prices.clear();
        volume.clear();
        notional.clear();
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio ofPrices, Ratio ofSizes) {
        if (official != null) {
            official.adjust(ofPrices, ofSizes);
        }
        range.adjust(ofPrices);
        previous.adjust(ofPrices);
        minutes.adjust(ofPrices);
        recent.adjust(ofPrices);
        relative.adjust(ofSizes);
        if (premarket != null) {
            premarket.adjust(ofPrices, ofSizes);
        }
        if (postmarket != null) {
            postmarket.adjust(ofPrices, ofSizes);
        }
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
        return day.start();
    }

    long end() {
        return day.end();
    }

    PreviousClose previous() {
        return previous;
    }

    /** Writes the session's prices and totals into a record that has its decimals. */
    void write(long[] record, int at) {
        record[at + StateField.SESSION_OPEN.ordinal()] = sessionPrices().open();
        record[at + StateField.SESSION_HIGH.ordinal()] = sessionPrices().high();
        record[at + StateField.SESSION_LOW.ordinal()] = sessionPrices().low();
        WideSum total = official == null || official.boundedVolume() == 0 ? volume : official.volume;
        if (total.fitsLong()) {
            record[at + StateField.SESSION_VOLUME.ordinal()] = total.longValue();
        } else {
            StateDecimals.putVolume(total.value(), record, at);
        }
        record[at + StateField.SESSION_TRADES.ordinal()] = trades;
        if (official != null) {
            writeOfficial(official, record, at);
        }
        record[at + StateField.PREVIOUS_CLOSE.ordinal()] = previous.price();
        record[at + StateField.BREAKOUT_MINUTES.ordinal()] = minutes.breakoutMinutes();
        record[at + StateField.SESSION_CLOSE.ordinal()] = sessionPrices().close();
        record[at + StateField.PREMARKET_PRICE.ordinal()] = price(premarket);
        record[at + StateField.PREMARKET_VOLUME.ordinal()] = premarket == null ? StateField.ABSENT : premarket.volume();
        record[at + StateField.POSTMARKET_PRICE.ordinal()] = price(postmarket);
        record[at + StateField.POSTMARKET_VOLUME.ordinal()] =
                postmarket == null ? StateField.ABSENT : postmarket.volume();
        long open = premarket == null || hasOpened()
                ? range.open()
                : premarket.prices().open();
        record[at + StateField.CHANGE_5M.ordinal()] = recent.change(last(), open);
        relative.write(record, at);
    }

    private long boundedVolume() {
        return volume.fitsLong() ? volume.longValue() : Long.MAX_VALUE;
    }

    /** Writes the session's averages, multiplied by {@code fine}. */
    void writeAverages(long fine, long[] record, int at) {
        Session totals = official == null || official.notional.compare(0) == 0 ? this : official;
        record[at + StateField.SESSION_VWAP.ordinal()] =
                totals.boundedVolume() > 0 ? totals.notional.average(totals.volume, fine) : StateField.ABSENT;
        record[at + StateField.AVERAGE_SESSION.ordinal()] =
                priceCount > 0 ? prices.average(priceCount, fine) : StateField.ABSENT;
    }

    void transfer(Snapshot snapshot) {
        long start = snapshot.number("start", day.start());
        long end = snapshot.number("end", day.end());
        if (snapshot.isLoading() && start < end) {
            day = hours.at(start);
        }
        priceCount = snapshot.number("price count", priceCount);
        trades = snapshot.number("trades", trades);
        range.transfer(snapshot);
        prices.transfer(snapshot);
        volume.transfer(snapshot);
        notional.transfer(snapshot);
        previous.transfer(snapshot);
        minutes.transfer(snapshot);
        recent.transfer(snapshot);
        if (!snapshot.since(4)) {
            loadUsualVolume(snapshot);
            return;
        }
        relative.transfer(snapshot, day);
        if (snapshot.flag("whether there is a pre-market", premarket != null)) {
            extendedHoursAt(day.start()).transfer(snapshot);
        }
        if (snapshot.flag("whether there is a post-market", postmarket != null)) {
            extendedHoursAt(day.close()).transfer(snapshot);
        }
        if (snapshot.since(5) && snapshot.flag("whether there is an official bar", official != null)) {
            official = official == null ? new Session(hours, keptTrades) : official;
            official.transfer(snapshot);
        }
    }

    /**
     * Converts the volume profile of data version 3, which has 48 half hours, to a baseline of one daily total. Release
     * 0.4.0 keeps such a checkpoint until its partition gets another tick.
     */
    private void loadUsualVolume(Snapshot snapshot) {
        long sessions = snapshot.number("sessions", 0);
        snapshot.integer("half hour", 0);
        long latestTrade = day.start() + snapshot.number("newest time", 0);
        snapshot.number("usual volume at the start", 0);
        long total = 0;
        for (int halfHour = 0; sessions >= 2 && halfHour < 48; halfHour++) {
            total = snapshot.number("usual volume", 0);
        }
        relative.begin(day);
        relative.remember(CumulativeVolume.ofTotal(total));
        if (boundedVolume() > 0) {
            relative.add(latestTrade, boundedVolume(), TickFlags.LONG_BAR);
        }
    }
}
