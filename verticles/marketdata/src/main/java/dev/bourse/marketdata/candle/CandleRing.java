package dev.bourse.marketdata.candle;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Prices;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The newest candles of one instrument and period, in a ring of fixed size that is allocated once. The last candle is
 * in progress until its period ends. A period without trades has no candle. If all its trades are cancelled, it keeps
 * one with 0 trades. One thread.
 */
public final class CandleRing {
    private static final int START = 0;
    private static final int OPEN = 1;
    private static final int HIGH = 2;
    private static final int LOW = 3;
    private static final int CLOSE = 4;
    private static final int VOLUME = 5;
    private static final int TURNOVER_HIGH = 6;
    private static final int TURNOVER_LOW = 7;
    private static final int TRADES = 8;

    private final Period period;
    private final long[] fields;
    private final int capacity;
    private final TradingCalendar calendar;
    private final WideSum sum = new WideSum();
    /** Candles started so far. */
    private long started;

    private boolean inProgress;
    private long end;
    private Supplier<List<Candle>> past = List::of;

    /**
     * Creates an empty ring.
     *
     * @param capacity number of candles, 2 or more
     */
    public CandleRing(Period period, int capacity, TradingCalendar calendar) {
        if (capacity < 2) {
            throw new IllegalArgumentException("capacity " + capacity + " is below 2");
        }
        this.period = period;
        this.capacity = capacity;
        this.calendar = calendar;
        fields = new long[capacity * Candle.FIELDS];
    }

    /** Lets {@link #between} begin with invented candles, until the ring is full or its prices are converted. */
    public void beginWith(Supplier<List<Candle>> invented) {
        past = invented;
    }

    public Period period() {
        return period;
    }

    /** Whether the candle in progress has reached its end. */
    public boolean isDue(long timeMicros) {
        return inProgress && timeMicros >= end;
    }

    /** The end time of the newest candle. */
    long end() {
        return end;
    }

    /** Completes the candle in progress. The next trade starts another one. */
    public void complete() {
        inProgress = false;
    }

    /** Adds a trade. The caller must complete the previous candle first if it is due. */
    public void add(long timeMicros, long price, long quantity) {
        if (inProgress && timeMicros < end) {
            int at = at(started - 1);
            if (fields[at + TRADES] == 0) {
                setPrices(0, Prices.of(price));
            }
            fields[at + HIGH] = Math.max(fields[at + HIGH], price);
            fields[at + LOW] = Math.min(fields[at + LOW], price);
            fill(at, price, quantity);
        } else {
            startCandle(timeMicros, price, quantity);
        }
    }

    private void startCandle(long timeMicros, long price, long quantity) {
        int at = at(started++);
        long start = period.startOf(calendar, timeMicros);
        end = period.endOf(calendar, start);
        inProgress = true;
        fields[at + START] = start;
        fields[at + OPEN] = price;
        fields[at + HIGH] = price;
        fields[at + LOW] = price;
        fields[at + VOLUME] = 0;
        fields[at + TURNOVER_HIGH] = 0;
        fields[at + TURNOVER_LOW] = 0;
        fields[at + TRADES] = 0;
        fill(at, price, quantity);
    }

    private void fill(int at, long price, long quantity) {
        fields[at + CLOSE] = price;
        fields[at + VOLUME] += quantity;
        fields[at + TRADES]++;
        sum.set(fields[at + TURNOVER_HIGH], fields[at + TURNOVER_LOW]);
        sum.addProduct(price, quantity);
        fields[at + TURNOVER_HIGH] = sum.upperHalf();
        fields[at + TURNOVER_LOW] = sum.longValue();
    }

    void refine(long factor) {
        past = List::of;
        for (int at = 0; at < fields.length; at += Candle.FIELDS) {
            for (int price = OPEN; price <= CLOSE; price++) {
                fields[at + price] *= factor;
            }
            sum.set(fields[at + TURNOVER_HIGH], fields[at + TURNOVER_LOW]);
            BigInteger turnover = sum.value().multiply(BigInteger.valueOf(factor));
            fields[at + TURNOVER_HIGH] = turnover.shiftRight(Long.SIZE).longValue();
            fields[at + TURNOVER_LOW] = turnover.longValue();
        }
    }

    /** Converts all candles into new shares. Prices are rounded down and volumes up, and the turnover stays. */
    void split(Adjustment split) {
        past = List::of;
        for (int at = 0; at < size() * Candle.FIELDS; at += Candle.FIELDS) {
            for (int price = at + OPEN; price <= at + CLOSE; price++) {
                fields[price] = split.pastPrice(fields[price]);
            }
            fields[at + VOLUME] = split.quantityUp(fields[at + VOLUME]);
        }
    }

    /** The position of the candle that has a time, or -1. */
    int positionOf(long timeMicros) {
        long start = period.startOf(calendar, timeMicros);
        for (int position = 0; position < size(); position++) {
            if (fields[at(started - 1 - position) + START] == start) {
                return position;
            }
        }
        return -1;
    }

    /** The first moment after a candle. */
    long endOf(Candle candle) {
        return period.endOf(calendar, candle.start());
    }

    /** Changes the sums of a candle. */
    void amend(int position, AmendedTrade amended) {
        int at = at(started - 1 - position);
        fields[at + TRADES] -= amended.cancels() ? 1 : 0;
        fields[at + VOLUME] += amended.quantity() - amended.oldQuantity();
        sum.set(fields[at + TURNOVER_HIGH], fields[at + TURNOVER_LOW]);
        sum.addProduct(amended.price(), amended.quantity());
        sum.addProduct(amended.oldPrice(), -amended.oldQuantity());
        fields[at + TURNOVER_HIGH] = sum.upperHalf();
        fields[at + TURNOVER_LOW] = sum.longValue();
    }

    void setPrices(int position, Prices prices) {
        int at = at(started - 1 - position);
        fields[at + OPEN] = prices.open();
        fields[at + HIGH] = prices.high();
        fields[at + LOW] = prices.low();
        fields[at + CLOSE] = prices.close();
    }

    /** The number of candles in the ring. */
    public int size() {
        return (int) Math.min(started, capacity);
    }

    /** Whether older candles were overwritten. */
    public boolean hasOverwritten() {
        return started > capacity;
    }

    /** Whether the newest candle is in progress. */
    public boolean isInProgress() {
        return inProgress;
    }

    /** The candle at a position, from 0 for the newest to {@link #size()} - 1. */
    public Candle newest(int position) {
        int at = at(started - 1 - position);
        return new Candle(
                fields[at + START],
                new Prices(fields[at + OPEN], fields[at + HIGH], fields[at + LOW], fields[at + CLOSE]),
                fields[at + VOLUME],
                fields[at + TURNOVER_HIGH],
                fields[at + TURNOVER_LOW],
                fields[at + TRADES]);
    }

    /** The newest candle, if there is one. */
    public Optional<Candle> last() {
        return started == 0 ? Optional.empty() : Optional.of(newest(0));
    }

    /** The candles that start at {@code fromMicros} or later and before {@code toMicros}, oldest first. */
    public List<Candle> between(long fromMicros, long toMicros) {
        List<Candle> found = new ArrayList<>();
        if (!hasOverwritten() && (started == 0 || fromMicros < fields[START])) {
            past.get().stream()
                    .filter(candle -> candle.start() >= fromMicros && candle.start() < toMicros)
                    .forEach(found::add);
        }
        for (int position = size() - 1; position >= 0; position--) {
            long start = fields[at(started - 1 - position) + START];
            if (start >= fromMicros && start < toMicros && newest(position).trades() > 0) {
                found.add(newest(position));
            }
        }
        return found;
    }

    /** Saves or loads the candles. A smaller ring keeps the newest ones. */
    public void transfer(Snapshot snapshot) {
        started = snapshot.number("started", started);
        inProgress = snapshot.flag("in progress", inProgress);
        end = snapshot.number("end", end);
        for (int left = snapshot.count("candles", size()); left > 0; left--) {
            int at = at(started - left);
            snapshot.numbers("candle", fields, at, at + Candle.FIELDS);
        }
    }

    private int at(long number) {
        return (int) (number % capacity) * Candle.FIELDS;
    }
}
