package dev.bourse.exchange.core.table;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.matching.Phase;
import java.util.concurrent.TimeUnit;

/** The times at which auctions and calm periods end. Each instrument has one timer. Not thread-safe. */
public final class PhaseTimers {
    /** The time of a timer that does not run. */
    public static final long NEVER = Long.MAX_VALUE;

    private final OutputNumbering numbering;
    private final RandomEnds randomEnds;

    private final DueQueue<Timer> timers = new DueQueue<>();

    /** The key is the time, and the id is the position of the instrument. */
    static final class Timer extends DueQueue.Entry {
        private final CoreInstrument instrument;

        Timer(CoreInstrument instrument) {
            this.instrument = instrument;
            key = NEVER;
        }
    }

    public PhaseTimers(OutputNumbering numbering, RandomEnds randomEnds) {
        this.numbering = numbering;
        this.randomEnds = randomEnds;
    }

    /** Returns the time of the first timer in microseconds, or {@link #NEVER}. */
    public long first() {
        return timers.firstKey();
    }

    /** Returns the instrument of the first timer, which must exist. */
    public CoreInstrument firstInstrument() {
        return timers.first().instrument;
    }

    /** Sets the timer of an instrument to a time in microseconds, or stops it with {@link #NEVER}. */
    public void set(CoreInstrument instrument, long time) {
        if (time == NEVER) {
            timers.remove(instrument.timer);
            instrument.timer.key = NEVER;
        } else {
            timers.put(instrument.timer, time);
        }
    }

    /** Returns the time at which an auction of this length ends if it begins now. */
    public long endAfter(CoreInstrument instrument, int seconds) {
        return randomEnds.after(instrument, numbering.timestamp + TimeUnit.SECONDS.toMicros(seconds));
    }

    /** Handles a phase change, and starts the timer of an auction that has no scheduled end. */
    public void phaseChanged(CoreInstrument instrument, Phase to) {
        instrument.awaitsRandomEnd = false;
        boolean goesOn = to == Phase.VOLATILITY_AUCTION || to == Phase.HALTED;
        instrument.closesAfterAuction &= goesOn;
        instrument.extended &= goesOn;
        if (to == Phase.VOLATILITY_AUCTION) {
            set(instrument, endAfter(instrument, instrument.durations.auctionSeconds()));
        } else if (to == Phase.REOPENING_AUCTION) {
            set(instrument, endAfter(instrument, instrument.durations.reopeningSeconds()));
        }
    }

    /** Starts the timer with which an instrument was loaded. */
    public void loaded(CoreInstrument instrument) {
        set(instrument, instrument.timer.key);
    }

    /** Stops all timers. */
    public void clear() {
        while (timers.size() > 0) {
            timers.remove(timers.first());
        }
    }
}
