package dev.bourse.files.layout;

import dev.bourse.files.format.Digits;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.PriceRules;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the ticks of the rows of one layout, without their time and symbol. Used by one thread. */
final class RowTicks {

    /** A split, a dividend, a quote and a bar. */
    private static final int MAX_TICKS = 5;

    /** Odd lots and extended hours count for a VWAP but not for the range, so it can lie this far outside. */
    private static final double VWAP_MARGIN = 0.02;

    private static final double VWAP_MARGIN_WITHOUT_RANGE = 0.25;

    /** A ratio with at least this many decimals may be a rounded fraction. */
    private static final int ROUNDED_DECIMALS = 6;

    /** The price of an empty side in the files of Databento. */
    private static final byte[] UNDEFINED = Long.toString(Long.MAX_VALUE).getBytes(StandardCharsets.US_ASCII);

    private static final int RATIO_DECIMALS = 12;
    private static final int MAX_OLD_SHARES = 1_000;
    private static final Pattern RATIO =
            Pattern.compile("(\\d{1,6}(?:\\.\\d{1,20})?)(?: ?(?:[:/]|-?for-?) ?([1-9]\\d{0,5}))?");

    private final Layout layout;
    private final NumberText numbers;
    private final CodedColumns codes;
    private final FileTick[] ticks =
            Stream.generate(FileTick::new).limit(MAX_TICKS).toArray(FileTick[]::new);
    private final FileTick bar = new FileTick();
    private final Consumer<String> notes;
    private int count;
    private boolean hadNegativeBar;

    RowTicks(Layout layout, NumberText numbers, CodedColumns codes, Consumer<String> notes) {
        this.layout = layout;
        this.numbers = numbers;
        this.codes = codes;
        this.notes = notes;
    }

    /** The number of ticks of the last accepted row. */
    int count() {
        return count;
    }

    FileTick tick(int index) {
        return ticks[index];
    }

    /** @throws InvalidRow if the row is rejected */
    RecordVerdict read(Row row) {
        count = 0;
        int kind = layout.isBook() ? CodedColumns.BOOK : codes.kind(row);
        if (kind < 0) {
            return kind == CodedColumns.BOOK ? quoteOfBook(row) : RecordVerdict.REFERENCE;
        }
        check(row);
        if (codes.isBroken(row)) {
            return RecordVerdict.BROKEN_TRADE;
        }
        if (has(row, ColumnRole.SPLIT)) {
            split(row.text(layout.column(ColumnRole.SPLIT)));
        } else if (kind == TickFlags.SPLIT) {
            split(row.text(layout.column(ColumnRole.PRICE))
                    + (has(row, ColumnRole.SIZE) ? ":" + row.text(layout.column(ColumnRole.SIZE)) : ""));
        }
        if (has(row, ColumnRole.DIVIDEND) && units(row, ColumnRole.DIVIDEND, true) != 0) {
            dividend(row);
        }
        if (layout.has(ColumnRole.CLOSE) && (hasNoPrices(row) || !readPrices(row))) {
            return count == 0 ? RecordVerdict.NO_PRICE : RecordVerdict.ACCEPTED;
        }
        quote(row);
        if (layout.has(ColumnRole.CLOSE)) {
            bar(row);
        } else if (kind != TickFlags.SPLIT && (count == 0 || hasNewTrade(row))) {
            trade(row, kind);
            if (count == 1 && PriceRules.isPlaceholder(ticks[0].price, ticks[0].size, kind)) {
                return RecordVerdict.NO_PRICE;
            }
        }
        return RecordVerdict.ACCEPTED;
    }

    private void dividend(Row row) {
        if (priced(row, ColumnRole.DIVIDEND, TickFlags.DIVIDEND).price < 0) {
            throw new InvalidRow(
                    RecordVerdict.PRICE_RANGE,
                    "dividend: '" + row.text(layout.column(ColumnRole.DIVIDEND)) + "' is negative");
        }
    }

    /** A holiday has empty cells, or one negative number such as -999 in all of them and no volume. */
    private boolean hasNoPrices(Row row) {
        int column = layout.column(ColumnRole.CLOSE);
        if (row.has(column) && Character.isDigit(row.bytes()[row.from(column)])) {
            return false;
        }
        String close = row.text(column);
        if (!has(row, ColumnRole.CLOSE) || close.equals("-")) {
            return Layout.OF_BARS.stream()
                    .allMatch(role ->
                            !has(row, role) || row.text(layout.column(role)).equals("-"));
        }
        return !hadNegativeBar
                && close.startsWith("-")
                && Layout.OF_BARS.stream().allMatch(role -> close.equals(row.text(layout.column(role))))
                && has(row, ColumnRole.SIZE)
                && units(row, ColumnRole.SIZE, false) <= 0;
    }

    /** Reads the prices of a bar. Returns false if 0 stands for a missing one. */
    private boolean readPrices(Row row) {
        int zeros = 0;
        int prices = 0;
        for (int index = 0; index < Layout.OF_BARS.size(); index++) {
            ColumnRole role = Layout.OF_BARS.get(index);
            if (layout.has(role)) {
                // The close comes last, and stays in the price.
                bar.price = units(row, role, true);
                bar.priceDecimals = decimals(role);
                if (role != ColumnRole.CLOSE) {
                    bar.set(index, bar.price, bar.priceDecimals);
                }
                hadNegativeBar |= bar.price < 0;
                zeros += bar.price == 0 ? 1 : 0;
                prices++;
            }
        }
        // With an id, a bar counts once if two files overlap.
        bar.id = layout.has(ColumnRole.OPEN) ? FileTick.WITH_OPEN : prices > 1 ? -prices : FileTick.NO_ID;
        return !PriceRules.lacksPrice(zeros, prices, hadNegativeBar);
    }

    /**
     * Whether the row has a new trade. In a row with a quote, a price of 0 without a size means that there was none.
     */
    private boolean hasNewTrade(Row row) {
        return has(row, ColumnRole.PRICE)
                && !codes.repeatsTrade(row)
                && (units(row, ColumnRole.PRICE, true) != 0
                        || (has(row, ColumnRole.SIZE) && units(row, ColumnRole.SIZE, false) != 0));
    }

    private RecordVerdict quoteOfBook(Row row) {
        if (layout.isUsable()) {
            quote(row);
        }
        return count > 0 ? RecordVerdict.ACCEPTED : RecordVerdict.BOOK;
    }

    private void check(Row row) {
        if (!layout.isUsable()) {
            throw new InvalidRow(RecordVerdict.UNKNOWN_MESSAGE, layout.problem());
        }
        int columns = row.names().size();
        if (row.cells() != columns) {
            throw row.cells() < columns
                    ? new InvalidRow(RecordVerdict.TRUNCATED, "the row has fewer than " + columns + " values")
                    : new InvalidRow(RecordVerdict.MALFORMED, "the row has more than " + columns + " values");
        }
        if (codes.isSet(row, ColumnRole.SUSPICIOUS)) {
            throw new InvalidRow(RecordVerdict.SUSPICIOUS, "the vendor marks the row as suspicious");
        }
    }

    private void trade(Row row, int kind) {
        long id = codes.id(row);
        if (kind == TickFlags.CANCEL && id != FileTick.NO_ID) {
            next(kind).id = id;
            return;
        }
        for (int index = count - 1; index >= 0 && TickFlags.isQuote(ticks[index].flags); index--) {
            ticks[index].id = id;
        }
        FileTick tick = priced(row, ColumnRole.PRICE, TickFlags.isQuote(kind) ? kind : kind | codes.flags(row));
        tick.id = id;
        if (layout.has(ColumnRole.SIGNED_SIZE)) {
            size(row, ColumnRole.SIGNED_SIZE, tick);
            tick.flags |= tick.size < 0 ? TickFlags.SELL : TickFlags.BUY;
            tick.size = Math.abs(tick.size);
        } else if (layout.has(ColumnRole.SIZE)) {
            size(row, ColumnRole.SIZE, tick);
        }
        tick.flags = PriceRules.markEmptySide(tick.price, tick.size, tick.flags);
    }

    /** An empty cell leaves its side as it was. A price of 0 without a size means that the side has no orders. */
    private void quote(Row row) {
        if (has(row, ColumnRole.BID)) {
            side(
                    row,
                    ColumnRole.BID,
                    ColumnRole.BID_SIZE,
                    TickFlags.BID | (has(row, ColumnRole.ASK) ? TickFlags.ASK_FOLLOWS : 0));
        }
        if (has(row, ColumnRole.ASK)) {
            side(row, ColumnRole.ASK, ColumnRole.ASK_SIZE, TickFlags.ASK);
        }
    }

    private void side(Row row, ColumnRole price, ColumnRole size, int flags) {
        FileTick tick = isUndefined(row, layout.column(price)) ? next(flags) : priced(row, price, flags);
        if (has(row, size)) {
            size(row, size, tick);
        }
        tick.flags = PriceRules.markEmptySide(tick.price, tick.size, tick.flags);
    }

    private static boolean isUndefined(Row row, int column) {
        return Arrays.equals(row.bytes(), row.from(column), row.to(column), UNDEFINED, 0, UNDEFINED.length);
    }

    private void bar(Row row) {
        BigDecimal close = BigDecimal.valueOf(bar.price, bar.priceDecimals);
        BigDecimal open = price(FileTick.OPEN, close);
        BigDecimal high = price(FileTick.HIGH, open.max(close));
        BigDecimal low = price(FileTick.LOW, open.min(close));
        if (!PriceRules.isConsistent(open, high, low, close)) {
            throw new InvalidRow(
                    RecordVerdict.PRICE_RANGE,
                    "open and close are not between low and high. If the columns are in a different order,"
                            + " map them with --columns");
        }
        FileTick tick = next(BarPrice.CLOSE.flags());
        tick.id = bar.id;
        tick.price = bar.price;
        tick.priceDecimals = bar.priceDecimals;
        System.arraycopy(bar.values, 0, tick.values, 0, bar.values.length);
        if (has(row, ColumnRole.SIZE)) {
            size(row, ColumnRole.SIZE, tick);
        } else {
            tick.flags |= TickFlags.NO_VOLUME;
        }
        if (isGiven(row, ColumnRole.VWAP) && TickFlags.countsVolume(tick.flags)) {
            vwap(row, tick, low.doubleValue(), high.doubleValue());
        }
        if (isGiven(row, ColumnRole.TRADES)) {
            tradeCount(row, tick);
        }
    }

    private boolean isGiven(Row row, ColumnRole role) {
        return has(row, role) && !row.text(layout.column(role)).equals("-");
    }

    private void vwap(Row row, FileTick tick, double low, double high) {
        tick.set(FileTick.VWAP, units(row, ColumnRole.VWAP, true), decimals(ColumnRole.VWAP));
        double vwap = tick.value(FileTick.VWAP).doubleValue();
        double margin = Math.abs(vwap) * (layout.has(ColumnRole.HIGH) ? VWAP_MARGIN : VWAP_MARGIN_WITHOUT_RANGE);
        if (vwap != 0 && (vwap < low - margin || vwap > high + margin)) {
            notes.accept(
                    "a VWAP far outside its bar is not used. If only the prices are adjusted, pass --columns vwap=");
            tick.set(FileTick.VWAP, 0, 0);
        }
    }

    /** Interactive Brokers writes -1 for an unknown count. */
    private void tradeCount(Row row, FileTick tick) {
        long trades = DecimalsChoice.convert(units(row, ColumnRole.TRADES, false), decimals(ColumnRole.TRADES), 0);
        if (Digits.isFault(trades) || trades < -1) {
            throw codes.unknown(row, ColumnRole.TRADES, "a non-negative integer");
        }
        tick.set(FileTick.TRADES, Math.max(0, trades), 0);
    }

    /** Ratios of 0 and 1 stand for no split. */
    private void split(String text) {
        Matcher ratio = RATIO.matcher(text);
        if (!ratio.matches()) {
            throw new InvalidRow(RecordVerdict.MALFORMED, "split: '" + text + "' is not a ratio such as 4, 0.1 or 3:2");
        }
        BigDecimal shares = new BigDecimal(ratio.group(1));
        long denominator = denominator(shares);
        long after = numerator(shares, denominator).longValueExact();
        long before = denominator * (ratio.group(2) == null ? 1 : Long.parseLong(ratio.group(2)));
        if (after != 0 && after != before && (!layout.isOfYahoo() || FileTick.isLargeSplit(after, before))) {
            long common =
                    BigInteger.valueOf(after).gcd(BigInteger.valueOf(before)).longValue();
            FileTick tick = next(TickFlags.SPLIT);
            tick.price = after / common;
            tick.size = before / common;
            // With an id, a split counts once if two files overlap.
            tick.id = -MAX_TICKS;
        }
    }

    /** 3 for 0.333333, and 100 for 0.33. */
    private static long denominator(BigDecimal ratio) {
        int decimals = Math.min(ratio.scale(), RATIO_DECIMALS);
        for (int old = 1; decimals >= ROUNDED_DECIMALS && old <= MAX_OLD_SHARES; old++) {
            BigDecimal fraction = numerator(ratio, old).divide(BigDecimal.valueOf(old), decimals, RoundingMode.HALF_UP);
            if (fraction.compareTo(ratio.setScale(decimals, RoundingMode.HALF_UP)) == 0) {
                return old;
            }
        }
        return Decimals.power(decimals);
    }

    private static BigDecimal numerator(BigDecimal ratio, long denominator) {
        return ratio.multiply(BigDecimal.valueOf(denominator)).setScale(0, RoundingMode.HALF_UP);
    }

    private BigDecimal price(int index, BigDecimal fallback) {
        if (!layout.has(Layout.OF_BARS.get(index))) {
            bar.set(index, fallback.unscaledValue().longValue(), fallback.scale());
        }
        return bar.value(index);
    }

    private FileTick priced(Row row, ColumnRole role, int flags) {
        FileTick tick = next(flags);
        tick.price = units(row, role, true);
        tick.priceDecimals = decimals(role);
        return tick;
    }

    private void size(Row row, ColumnRole role, FileTick tick) {
        tick.size = units(row, role, false);
        tick.sizeDecimals = decimals(role);
        if (tick.size < 0 && role != ColumnRole.SIGNED_SIZE) {
            throw new InvalidRow(
                    RecordVerdict.SIZE_RANGE,
                    role + ": '" + row.text(layout.column(role))
                            + "' is negative. If that means a sale, use --columns signed-size=" + layout.name(role));
        }
    }

    private long units(Row row, ColumnRole role, boolean isPrice) {
        long units = layout.has(role) ? numbers.read(row, layout.column(role)) : Digits.NOT_A_NUMBER;
        if (Digits.isFault(units)
                || Math.abs(units) > Instrument.MAX_PRICE
                || decimals(role) > DecimalsChoice.MAX_WRITTEN) {
            throw new InvalidRow(
                    isPrice ? Digits.ofPrice(units) : Digits.ofSize(units),
                    role + ": '" + row.text(layout.column(role))
                            + (units == Digits.NOT_A_NUMBER
                                    ? "' is not a number"
                                    : "' has too many digits for 64 bits"));
        }
        return units;
    }

    private int decimals(ColumnRole role) {
        return numbers.decimals() + layout.impliedDecimals(role);
    }

    private FileTick next(int flags) {
        FileTick tick = ticks[count++];
        tick.flags = flags;
        tick.id = FileTick.NO_ID;
        tick.price = 0;
        tick.priceDecimals = 0;
        tick.size = 0;
        tick.sizeDecimals = 0;
        return tick;
    }

    private boolean has(Row row, ColumnRole role) {
        return !CodedColumns.isNull(row, layout.column(role));
    }
}
