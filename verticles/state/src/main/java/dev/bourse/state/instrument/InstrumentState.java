package dev.bourse.state.instrument;

import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.message.LookbackField;
import dev.bourse.shared.message.Scale;
import dev.bourse.shared.message.StateField;
import dev.bourse.shared.message.TickFlags;
import dev.bourse.state.bar.InstrumentBars;
import dev.bourse.state.bar.MarketCalendar;
import dev.bourse.state.snapshot.StateBytesReader;
import dev.bourse.state.snapshot.StateBytesWriter;

/**
 * The state of one instrument. It depends only on the instrument's ticks in the order of their sequences. Ticks
 * allocate nothing once the rings have grown. Used by one thread.
 */
public final class InstrumentState {
    private static final int[] WINDOW_MINUTES = {1, 5, 15, 60};
    /** The year 10000. */
    private static final long END_OF_TIME = 253_402_300_800_000L;

    private final Instrument instrument;
    private final MarketCalendar calendar;
    private final long latenessMillis;
    private final TickRing ticks;
    private final WindowAverage[] windows;
    private final ExponentialAverage shortAverage;
    private final ExponentialAverage longAverage;
    private final Lookback[] lookbacks;
    private final InstrumentBars bars;
    private final Session session = new Session();
    private long sequence;
    private long epoch;
    private long appliedSequence;
    private long appliedTime;
    private long newestTime = Long.MIN_VALUE;
    private long missing;

    /** The state of an instrument without ticks. The calendar is shared by all instruments of a thread. */
    public InstrumentState(Instrument instrument, StateRules rules, MarketCalendar calendar) {
        this.instrument = instrument;
        this.calendar = calendar;
        this.latenessMillis = rules.latenessMillis();
        this.ticks = new TickRing(rules.ticks());
        this.windows = new WindowAverage[WINDOW_MINUTES.length];
        for (int i = 0; i < windows.length; i++) {
            windows[i] = new WindowAverage(WINDOW_MINUTES[i] * 60_000L / rules.windowBuckets(), rules.windowBuckets());
        }
        this.shortAverage = new ExponentialAverage(rules.shortTicks());
        this.longAverage = new ExponentialAverage(rules.longTicks());
        this.lookbacks = rules.lookbacks().stream().map(Lookback::new).toArray(Lookback[]::new);
        this.bars = new InstrumentBars(instrument, rules.bars(), calendar, latenessMillis);
    }

    public Instrument instrument() {
        return instrument;
    }

    /** Whether any tick was applied. */
    public boolean hasTicks() {
        return newestTime != Long.MIN_VALUE;
    }

    /** The highest sequence seen, 0 before the first tick. */
    public long sequence() {
        return sequence;
    }

    /** Event time of the newest tick. Only valid if {@link #hasTicks()}. */
    public long newestTime() {
        return newestTime;
    }

    /** Start of the newest tick's session. Only valid if {@link #hasTicks()}. */
    public long sessionStart() {
        return session.start();
    }

    /** Ticks that never arrived, by gaps in the sequences. */
    public long missing() {
        return missing;
    }

    public InstrumentBars bars() {
        return bars;
    }

    /**
     * Applies one tick. {@link dev.bourse.shared.message.TickBatch} defines the units.
     *
     * @param ofEpoch the epoch of the tick's batch. In a new epoch the data stage may number from 1 again. A known
     *     sequence is then no duplicate if the tick is newer than all before.
     */
    public TickOutcome apply(long ofEpoch, long tickSequence, long time, long price, long tickSize, int flags) {
        if (tickSequence <= sequence && !(ofEpoch > epoch && time > newestTime)) {
            return TickOutcome.DUPLICATE;
        }
        // A feed may start with any number, so no tick is missing before the first one.
        if (tickSequence > sequence + 1 && sequence != 0) {
            missing += tickSequence - sequence - 1;
        }
        sequence = tickSequence;
        epoch = ofEpoch;
        if (!TickFlags.isTrade(flags) || !isValid(time, price, tickSize)) {
            return TickOutcome.INVALID;
        }
        if (hasTicks() && time < newestTime - latenessMillis) {
            return TickOutcome.TOO_LATE;
        }
        appliedSequence = tickSequence;
        appliedTime = time;
        bars.add(time, price, tickSize, flags);
        session.add(calendar, time, price, tickSize);
        for (WindowAverage window : windows) {
            window.add(time, price);
        }
        if (time >= newestTime) {
            newestTime = time;
            append(tickSequence, time, price, tickSize);
            return TickOutcome.APPLIED;
        }
        insert(tickSequence, time, price, tickSize);
        return TickOutcome.CORRECTED;
    }

    /** Checks the values, and that the volume of the session stays below 2^63. */
    private boolean isValid(long time, long price, long tickSize) {
        return time >= 0
                && time < END_OF_TIME
                && price >= -Instrument.MAX_PRICE
                && price <= Instrument.MAX_PRICE
                && tickSize >= 0
                && tickSize <= Instrument.MAX_SIZE
                && session.hasRoom(tickSize);
    }

    private void append(long tickSequence, long time, long price, long tickSize) {
        for (Lookback lookback : lookbacks) {
            lookback.advance(ticks);
        }
        if (ticks.isFull()) {
            long leaving = ticks.price(ticks.first());
            shortAverage.forget(leaving);
            longAverage.forget(leaving);
        }
        ticks.append(tickSequence, time, price, tickSize);
        shortAverage.add(price);
        longAverage.add(price);
    }

    private void insert(long tickSequence, long time, long price, long tickSize) {
        boolean full = ticks.isFull();
        long leaving = ticks.price(ticks.first());
        if (!ticks.insert(tickSequence, time, price, tickSize)) {
            return;
        }
        if (full) {
            shortAverage.forget(leaving);
            longAverage.forget(leaving);
        }
        shortAverage.rebuild(ticks);
        longAverage.rebuild(ticks);
        for (Lookback lookback : lookbacks) {
            lookback.rebuild(ticks);
        }
    }

    /**
     * Writes the record of the last applied tick into an array, in the columns of the rules' layout. Only valid if
     * {@link #hasTicks()}.
     */
    public void write(long[] record, int at) {
        int newest = ticks.next() - 1;
        record[at + StateField.SEQUENCE.ordinal()] = appliedSequence;
        record[at + StateField.TIME.ordinal()] = appliedTime;
        record[at + StateField.LAST.ordinal()] = ticks.price(newest);
        record[at + StateField.SIZE.ordinal()] = ticks.tickSize(newest);
        session.write(record, at);
        record[at + StateField.AVERAGE_1M.ordinal()] = windows[0].average();
        record[at + StateField.AVERAGE_5M.ordinal()] = windows[1].average();
        record[at + StateField.AVERAGE_15M.ordinal()] = windows[2].average();
        record[at + StateField.AVERAGE_60M.ordinal()] = windows[3].average();
        record[at + StateField.EXPONENTIAL_SHORT.ordinal()] = shortAverage.average();
        record[at + StateField.EXPONENTIAL_LONG.ordinal()] = longAverage.average();
        int column = at + StateField.COUNT;
        for (Lookback lookback : lookbacks) {
            lookback.write(ticks, record, column);
            column += LookbackField.COUNT;
        }
        bars.write(record, column);
    }

    /** Passes the newest {@code limit} ticks to the listener, in the order of their times. */
    public void forEachTick(int limit, TickListener listener) {
        int from = ticks.next() - Math.min(limit, ticks.size());
        for (int position = from; position != ticks.next(); position++) {
            listener.tick(
                    ticks.sequence(position), ticks.time(position), ticks.price(position), ticks.tickSize(position));
        }
    }

    /** Receives ticks, one per call. */
    @FunctionalInterface
    public interface TickListener {
        /** Receives one tick. {@link dev.bourse.shared.message.TickBatch} defines the units. */
        void tick(long sequence, long time, long price, long size);
    }

    /** Open of the session that contains {@code time}, {@link StateField#ABSENT} if it is not known. */
    public long sessionOpenAt(long time) {
        return session.openAt(time);
    }

    /** Writes the state. */
    public void write(StateBytesWriter out) {
        long[] numbers = {sequence, epoch, appliedSequence, appliedTime, newestTime, missing};
        out.putLongs(numbers, 0, numbers.length);
        ticks.write(out);
        for (WindowAverage window : windows) {
            window.write(out);
        }
        shortAverage.write(out);
        longAverage.write(out);
        bars.write(out);
        session.write(out);
    }

    /** Restores a state that was written under the same rules. */
    public void read(StateBytesReader in) {
        sequence = in.getLong();
        epoch = in.getLong();
        appliedSequence = in.getLong();
        appliedTime = in.getLong();
        newestTime = in.getLong();
        missing = in.getLong();
        ticks.read(in);
        for (WindowAverage window : windows) {
            window.read(in);
        }
        shortAverage.read(in);
        longAverage.read(in);
        bars.read(in, Scale.of(instrument));
        session.read(in);
        for (Lookback lookback : lookbacks) {
            if (ticks.size() > 0) {
                lookback.rebuild(ticks);
            }
        }
    }
}
