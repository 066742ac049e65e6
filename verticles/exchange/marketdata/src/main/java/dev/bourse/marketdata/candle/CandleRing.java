package dev.bourse.marketdata.candle;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.CandleBuilder;
import dev.bourse.market.candle.Prices;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.trade.AmendedTrade;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The newest candles of one instrument and period, in a ring that grows up to its capacity, so that a quiet instrument
 * needs little memory. The last candle is in progress until its period ends. A period without trades has no candle. If
 * all its trades are cancelled, it keeps one with 0 trades. One thread.
 */
public final class CandleRing {
    private final Period period;
    private final int capacity;
    private final TradingCalendar calendar;
    private long[] fields = new long[CandleBuilder.FIELDS];
    private CandleBuilder builder = new CandleBuilder(fields);
    /** Candles started so far. */
    private long started;

    private boolean inProgress;
    private long end;
    private Supplier<List<Candle>> past = List::of;
    private boolean converted;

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
            builder.moveTo(at(started - 1));
        } else {
            long start = period.startOf(calendar, timeMicros);
            end = period.endOf(calendar, start);
            inProgress = true;
            int at = reserve(started++);
            builder.moveTo(at).begin(start);
        }
        builder.add(price, quantity);
    }

    void refine(long factor) {
        convert(candle -> candle.refined(factor));
    }

    /** Converts all candles into new shares. */
    void split(Adjustment split) {
        convert(split::candle);
    }

    private void convert(UnaryOperator<Candle> conversion) {
        converted = true;
        for (int position = 0; position < size(); position++) {
            change(position, conversion);
        }
    }

    /** The position of the candle that has a time, or -1. */
    int positionOf(long timeMicros) {
        long start = period.startOf(calendar, timeMicros);
        CandleBuilder reader = reader();
        for (int position = 0; position < size(); position++) {
            if (reader.moveTo(at(started - 1 - position)).start() == start) {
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
        change(position, amended::sumsAfter);
    }

    void setPrices(int position, Prices prices) {
        change(position, candle -> candle.with(prices));
    }

    void change(int position, UnaryOperator<Candle> change) {
        builder.moveTo(at(started - 1 - position)).set(change.apply(newest(position)));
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
        return reader().moveTo(at(started - 1 - position)).build();
    }

    /** The newest candle, if there is one. */
    public Optional<Candle> last() {
        return started == 0 ? Optional.empty() : Optional.of(newest(0));
    }

    /** The candles that start at {@code fromMicros} or later and before {@code toMicros}, oldest first. */
    public List<Candle> between(long fromMicros, long toMicros) {
        return between(fromMicros, toMicros, past);
    }

    /** The same with other invented candles before the first real one. */
    public List<Candle> between(long fromMicros, long toMicros, Supplier<List<Candle>> invented) {
        List<Candle> found = new ArrayList<>();
        CandleBuilder reader = reader();
        if (!converted && !hasOverwritten() && (started == 0 || fromMicros < reader.start())) {
            invented.get().stream()
                    .filter(candle -> candle.start() >= fromMicros && candle.start() < toMicros)
                    .forEach(found::add);
        }
        for (int position = size() - 1; position >= 0; position--) {
            long start = reader.moveTo(at(started - 1 - position)).start();
            if (start >= fromMicros && start < toMicros) {
                Candle candle = reader.build();
                if (candle.trades() > 0) {
                    found.add(candle);
                }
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
            int at = reserve(started - left);
            snapshot.numbers("candle", fields, at, at + CandleBuilder.FIELDS);
        }
    }

    /** A separate builder for queries, so that they change nothing, not even the position of the ring's own builder. */
    private CandleBuilder reader() {
        return new CandleBuilder(fields);
    }

    /** The place of a candle that is about to be written. */
    private int reserve(long number) {
        int at = at(number);
        if (at >= fields.length) {
            fields = Arrays.copyOf(fields, Math.min(2 * at, capacity * CandleBuilder.FIELDS));
            builder = new CandleBuilder(fields);
        }
        return at;
    }

    private int at(long number) {
        return (int) (number % capacity) * CandleBuilder.FIELDS;
    }
}
