package dev.bourse.market.candle;

import dev.bourse.market.arithmetic.WideSum;
import java.math.BigInteger;
import java.util.Arrays;

/**
 * Sums up trades to a candle, without allocation. Its numbers lie in an array, so that a ring can keep many candles in
 * one array and move a builder over them. Snapshots store that array, so the order of the numbers is fixed. One thread.
 */
public final class CandleBuilder {
    /** The numbers that a candle takes in an array. */
    public static final int FIELDS = 9;

    private static final int START = 0;
    private static final int OPEN = 1;
    private static final int HIGH = 2;
    private static final int LOW = 3;
    private static final int CLOSE = 4;
    private static final int VOLUME = 5;
    private static final int TURNOVER_HIGH = 6;
    private static final int TURNOVER_LOW = 7;
    private static final int TRADES = 8;

    private final long[] fields;
    private final WideSum sum = new WideSum();
    private int at;

    /** Builds a single candle, which has no trades yet. */
    public CandleBuilder() {
        this(new long[FIELDS]);
    }

    /** Builds the candles in an array, and starts at the first. */
    public CandleBuilder(long[] fields) {
        this.fields = fields;
    }

    /** Moves to the candle at an index of the array. */
    public CandleBuilder moveTo(int index) {
        at = index;
        return this;
    }

    /** Begins a candle without trades, whose prices are 0. */
    public void begin(long startMicros) {
        Arrays.fill(fields, at, at + FIELDS, 0);
        fields[at + START] = startMicros;
    }

    /** Adds a trade that is later than all others. */
    public void add(long price, long quantity) {
        if (fields[at + TRADES] == 0) {
            fields[at + OPEN] = price;
            fields[at + HIGH] = price;
            fields[at + LOW] = price;
        }
        fields[at + HIGH] = Math.max(fields[at + HIGH], price);
        fields[at + LOW] = Math.min(fields[at + LOW], price);
        fields[at + CLOSE] = price;
        fields[at + VOLUME] += quantity;
        fields[at + TRADES]++;
        sum.set(fields[at + TURNOVER_HIGH], fields[at + TURNOVER_LOW]);
        sum.addProduct(price, quantity);
        fields[at + TURNOVER_HIGH] = sum.upperHalf();
        fields[at + TURNOVER_LOW] = sum.longValue();
    }

    public long start() {
        return fields[at + START];
    }

    /** The candle so far. */
    public Candle build() {
        long lower = fields[at + TURNOVER_LOW];
        long carries = fields[at + TURNOVER_HIGH] + (lower >>> 63);
        return new Candle(
                start(),
                new Prices(fields[at + OPEN], fields[at + HIGH], fields[at + LOW], fields[at + CLOSE]),
                fields[at + VOLUME],
                carries == 0 ? BigInteger.valueOf(lower) : WideSum.join(carries, lower),
                fields[at + TRADES]);
    }

    /** Replaces the candle, as after a split or an amendment. */
    public void set(Candle candle) {
        fields[at + START] = candle.start();
        fields[at + OPEN] = candle.prices().open();
        fields[at + HIGH] = candle.prices().high();
        fields[at + LOW] = candle.prices().low();
        fields[at + CLOSE] = candle.prices().close();
        fields[at + VOLUME] = candle.volume();
        fields[at + TURNOVER_HIGH] = candle.turnover().shiftRight(Long.SIZE).longValue();
        fields[at + TURNOVER_LOW] = candle.turnover().longValue();
        fields[at + TRADES] = candle.trades();
    }
}
