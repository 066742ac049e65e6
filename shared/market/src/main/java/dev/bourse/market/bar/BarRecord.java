package dev.bourse.market.bar;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * One version of a bar or a corporate action, as feeds send it and the history stores it. Numbers are scaled integers.
 * The factories use as few decimals as possible, so equal values give equal records.
 *
 * @param flags the constants of this class, and the {@link #CONDITIONS}
 * @param start epoch milliseconds: the start of the period or trading date, or when an action takes effect
 * @param end the first millisecond after the record
 * @param close for a split, the new shares. For other actions, the amount
 * @param volume for a split, the old shares
 * @param turnover the sum of price times size, if the flags have {@link #HAS_TURNOVER}
 * @param trades 0 if unknown. For a deletion, the vendor's sequence, which tells it from an earlier one
 * @param minutes the number of minutes with prices in a rollup, otherwise 0
 * @param adjustedUntil the values already reflect all splits up to this epoch millisecond. 0 if they are as traded
 */
public record BarRecord(
        Kind kind,
        int flags,
        long start,
        long end,
        int priceDecimals,
        long open,
        long high,
        long low,
        long close,
        int sizeDecimals,
        long volume,
        long buyVolume,
        long sellVolume,
        int turnoverDecimals,
        long turnover,
        long trades,
        int minutes,
        long adjustedUntil)
        implements TickPayload {
    /** Deletes the earlier versions, and has no values. */
    public static final int DELETED = 1;
    /** Computed from ticks. Such a bar lasts from its first trade to its last one. */
    public static final int COMPUTED = 1 << 1;
    /** Comes from an import, so retention keeps it. */
    public static final int IMPORTED = 1 << 2;
    /** Covers some of a minute's trades: a closing print, Form T trades, or those on one side of a split. */
    public static final int PARTIAL = 1 << 3;
    /** Computed from the mids of quotes. */
    public static final int MIDS = 1 << 4;
    /** Without this flag, the whole volume counts as traded at the close. */
    public static final int HAS_TURNOVER = 1 << 8;
    /** The {@link TickFlags} that a bar can have. */
    public static final int CONDITIONS =
            TickFlags.VOLUME_ONLY | TickFlags.NO_VOLUME | TickFlags.REGULAR_HOURS | TickFlags.FORM_T;

    private static final BigDecimal MAX_UNITS = BigDecimal.valueOf(Instrument.MAX_PRICE);

    /** The ordinals are stored. Records with the same time take effect in this order. */
    public enum Kind {
        SPLIT,
        DIVIDEND,
        /** The venue's adjusted previous close for a date. */
        PREVIOUS_CLOSE,
        INTRADAY,
        /** A vendor's daily bar, which overrides the rollup. */
        DAILY,
        /** The regular session of a date's intraday bars. */
        ROLLUP;

        /** Whether this is a bar rather than a corporate action. */
        public boolean isBar() {
            return compareTo(INTRADAY) >= 0;
        }
    }

    /** A bar without a turnover or a trade count. */
    public static BarRecord of(Kind kind, long start, long end, Bar.Prices prices, BigDecimal volume, int flags) {
        return of(
                kind,
                start,
                end,
                prices,
                new Bar.Totals(volume, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, 0),
                flags);
    }

    /** A bar. Digits that do not fit 64 bits are rounded half even. */
    public static BarRecord of(Kind kind, long start, long end, Bar.Prices prices, Bar.Totals totals, int flags) {
        int price = decimals(prices.open(), prices.high(), prices.low(), prices.close());
        int size = decimals(totals.volume(), totals.buyVolume(), totals.sellVolume());
        BigDecimal turnover = (flags & HAS_TURNOVER) == 0 ? BigDecimal.ZERO : totals.turnover();
        int value = decimals(turnover);
        return new BarRecord(
                kind,
                flags,
                start,
                end,
                price,
                units(prices.open(), price),
                units(prices.high(), price),
                units(prices.low(), price),
                units(prices.close(), price),
                size,
                units(totals.volume(), size),
                units(totals.buyVolume(), size),
                units(totals.sellVolume(), size),
                value,
                units(turnover, value),
                totals.trades(),
                0,
                0);
    }

    /** The inverse of {@link #toBar}. */
    public static BarRecord of(Kind kind, Bar bar, int flags) {
        return of(
                kind,
                bar.start() / 1_000,
                bar.end() / 1_000,
                bar.prices().orElse(Bar.Prices.flat(BigDecimal.ZERO)),
                bar.totals(),
                flags | HAS_TURNOVER | (bar.prices().isEmpty() ? TickFlags.VOLUME_ONLY : 0));
    }

    /** A split from this epoch millisecond on. */
    public static BarRecord split(long time, long newShares, long oldShares) {
        return of(
                Kind.SPLIT,
                time,
                time + 1,
                Bar.Prices.flat(BigDecimal.valueOf(newShares)),
                BigDecimal.valueOf(oldShares),
                0);
    }

    /** A dividend or a previous close for the date that starts at this epoch millisecond. */
    public static BarRecord amount(Kind kind, long time, BigDecimal amount) {
        return of(kind, time, time + 1, Bar.Prices.flat(amount), BigDecimal.ZERO, 0);
    }

    /** A tombstone for the records of this kind and time. */
    public static BarRecord deletion(Kind kind, long start, long end) {
        return deletion(kind, start, end, 0);
    }

    /** A deletion with the sequence of its vendor. */
    public static BarRecord deletion(Kind kind, long start, long end, long sequence) {
        BigDecimal zero = BigDecimal.ZERO;
        return of(kind, start, end, Bar.Prices.flat(zero), new Bar.Totals(zero, zero, zero, zero, sequence), DELETED);
    }

    private static int decimals(BigDecimal... values) {
        int decimals = 0;
        for (BigDecimal value : values) {
            decimals = value.scale() > decimals
                    ? Math.max(decimals, value.stripTrailingZeros().scale())
                    : decimals;
        }
        for (BigDecimal value : values) {
            while (value.precision() - value.scale() + decimals > Decimals.MAX_POWER
                    && value.abs().scaleByPowerOfTen(decimals).compareTo(MAX_UNITS) > 0) {
                decimals--;
            }
        }
        return decimals;
    }

    private static long units(BigDecimal value, int decimals) {
        return value.signum() == 0
                ? 0
                : value.scaleByPowerOfTen(decimals)
                        .setScale(0, RoundingMode.HALF_EVEN)
                        .longValue();
    }

    /** Whether the record has any of these flags. */
    public boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** False for a bar whose trades count only for the volume. */
    public boolean hasPrices() {
        return (flags & TickFlags.VOLUME_ONLY) != TickFlags.VOLUME_ONLY;
    }

    /** The last millisecond, at which the record takes effect. */
    public long time() {
        return end - 1;
    }

    /** The same values with other times. */
    public BarRecord at(long from, long until) {
        return new BarRecord(
                kind,
                flags,
                from,
                until,
                priceDecimals,
                open,
                high,
                low,
                close,
                sizeDecimals,
                volume,
                buyVolume,
                sellVolume,
                turnoverDecimals,
                turnover,
                trades,
                minutes,
                adjustedUntil);
    }

    /** The same values with further flags, and other {@link #minutes} and {@link #adjustedUntil}. */
    public BarRecord with(int moreFlags, int minuteCount, long adjusted) {
        return new BarRecord(
                kind,
                flags | moreFlags,
                start,
                end,
                priceDecimals,
                open,
                high,
                low,
                close,
                sizeDecimals,
                volume,
                buyVolume,
                sellVolume,
                turnoverDecimals,
                turnover,
                trades,
                minuteCount,
                adjusted);
    }

    /** This record with the decimals of a scale, in which its values must fit. */
    public BarRecord in(Scale scale) {
        int price = scale.price() - priceDecimals;
        int size = scale.size() - sizeDecimals;
        return new BarRecord(
                kind,
                flags,
                start,
                end,
                scale.price(),
                Decimals.shift(open, price),
                Decimals.shift(high, price),
                Decimals.shift(low, price),
                Decimals.shift(close, price),
                scale.size(),
                Decimals.shift(volume, size),
                Decimals.shift(buyVolume, size),
                Decimals.shift(sellVolume, size),
                turnoverDecimals,
                turnover,
                trades,
                minutes,
                adjustedUntil);
    }

    /** The turnover in price units times size units. */
    public BigInteger turnoverUnits() {
        return turnoverValue()
                .setScale(priceDecimals + sizeDecimals, RoundingMode.HALF_EVEN)
                .unscaledValue();
    }

    private BigDecimal turnoverValue() {
        return has(HAS_TURNOVER)
                ? BigDecimal.valueOf(turnover, turnoverDecimals)
                : BigDecimal.valueOf(close, priceDecimals).multiply(BigDecimal.valueOf(volume, sizeDecimals));
    }

    /** The bar with the record's own decimals. */
    public Bar toBar() {
        return new Bar(
                start * 1_000,
                end * 1_000,
                hasPrices() ? Optional.of(prices()) : Optional.empty(),
                new Bar.Totals(
                        BigDecimal.valueOf(volume, sizeDecimals),
                        BigDecimal.valueOf(buyVolume, sizeDecimals),
                        BigDecimal.valueOf(sellVolume, sizeDecimals),
                        turnoverValue(),
                        trades));
    }

    /** The four prices. Unless {@link #hasPrices}, they are those of the last trade. */
    public Bar.Prices prices() {
        return new Bar.Prices(
                BigDecimal.valueOf(open, priceDecimals),
                BigDecimal.valueOf(high, priceDecimals),
                BigDecimal.valueOf(low, priceDecimals),
                BigDecimal.valueOf(close, priceDecimals));
    }

    /** The split that a {@link Kind#SPLIT} describes. */
    public Split toSplit() {
        return new Split(start * 1_000, close, volume);
    }

    /** This record in the shares after a split, rounded to at least the decimals of a scale. */
    public BarRecord adjustedFor(Split split, Scale scale) {
        if (kind == Kind.SPLIT || split.time() / 1_000 <= Math.max(time(), adjustedUntil)) {
            return this;
        }
        Bar bar = split.adjust(new Bar(0, 0, Optional.of(prices()), toBar().totals()).padded(scale));
        return of(kind, start, end, bar.prices().orElseThrow(), bar.totals(), flags)
                .with(0, minutes, adjustedUntil);
    }
}
