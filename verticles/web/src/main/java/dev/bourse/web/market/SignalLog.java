package dev.bourse.web.market;

import dev.bourse.market.message.Signal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The newest {@link #CAPACITY} signals, numbered from 0 in the order of arrival. For each client, only the number of
 * its last signal is stored, so that slow clients need no memory. The numbers show how many signals a client missed.
 * Signals that arrive again, for example after a failover, are ignored. Used by one thread.
 */
public final class SignalLog {
    /** Number of signals in the log, a power of two. */
    public static final int CAPACITY = 4096;

    /** Number of engines whose repeated signals are detected. Signals of further engines are always added. */
    private static final int ENGINES = 256;

    private final Signal[] ring = new Signal[CAPACITY];
    private final int[] instrumentIds = new int[CAPACITY];
    /**
     * Maximum number of signals that wait for their instruments. Further ones replace the oldest, because some
     * instruments never appear.
     */
    private static final int MAX_WAITING = 1024;

    private final Deque<Signal> waiting = new ArrayDeque<>();
    private final Map<String, Seen> seen = new HashMap<>();
    private long next;
    private long missedUntil;
    private volatile long unknownDropped;

    /** The number of the next signal. */
    public long next() {
        return next;
    }

    /** The number of the oldest signal in the log. */
    public long oldest() {
        return Math.max(missedUntil, next - CAPACITY);
    }

    /** The signal with a number from {@link #oldest()} to before {@link #next()}. */
    public Signal get(long number) {
        return ring[(int) (number % CAPACITY)];
    }

    /** The first signal of an instrument from one number to before another one, which is returned if there is none. */
    public long find(int instrument, long from, long to) {
        long number = from;
        while (number < to && instrumentIds[(int) number & (CAPACITY - 1)] != instrument) {
            number++;
        }
        return number;
    }

    /**
     * Signals that were dropped, because more than {@value #MAX_WAITING} were waiting for unknown instruments. Safe for
     * all threads.
     */
    public long unknownDropped() {
        return unknownDropped;
    }

    /** The signals that meet a condition, newest event time first, at most {@code limit}. */
    public List<Signal> newest(int limit, Predicate<Signal> condition) {
        List<Signal> found = new ArrayList<>();
        for (long number = next - 1; number >= oldest(); number--) {
            Signal signal = get(number);
            if (condition.test(signal)) {
                found.add(signal);
            }
        }
        found.sort((a, b) -> Long.compare(b.cause().time(), a.cause().time()));
        return found.size() <= limit ? found : List.copyOf(found.subList(0, limit));
    }

    /** Counts signals that were dropped before they arrived here. They get numbers, so that clients detect the loss. */
    void missed(long count) {
        if (count > 0) {
            next += count;
            missedUntil = next;
        }
    }

    /** Adds a signal. If its instrument is still unknown, the signal waits for it. */
    void append(Signal signal, MarketView market) {
        int slot = market.instruments().slot(signal.instrument());
        if (slot < 0) {
            if (waiting.size() == MAX_WAITING) {
                waiting.removeFirst();
                countDropped();
            }
            waiting.addLast(signal);
            return;
        }
        if (!isNew(signal, slot, market.instruments().size())) {
            return;
        }
        instrumentIds[(int) (next % CAPACITY)] = signal.instrument();
        ring[(int) (next++ % CAPACITY)] = signal;
        market.signalClass(slot, signal.signalClass());
    }

    /** One thread writes this field, any thread may read it. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void countDropped() {
        unknownDropped++;
    }

    /** Adds the waiting signals after the instruments changed. */
    void addWaiting(MarketView market) {
        List<Signal> arrived = List.copyOf(waiting);
        waiting.clear();
        arrived.forEach(signal -> append(signal, market));
    }

    void setInstruments(InstrumentTable old, InstrumentTable instruments) {
        seen.replaceAll((engine, before) -> {
            Seen after = new Seen(instruments.size());
            for (int slot = 0; slot < instruments.size(); slot++) {
                int oldSlot = old.slot(instruments.instrument(slot).id());
                if (oldSlot >= 0) {
                    after.sequences[slot] = before.sequences[oldSlot];
                    after.times[slot] = before.times[oldSlot];
                }
            }
            return after;
        });
    }

    /**
     * The sequence and the time of a repeated signal are not above the last ones. A restarted feed has low sequences
     * too, but later times.
     */
    private boolean isNew(Signal signal, int slot, int size) {
        Seen last = seen.get(signal.source().engine());
        if (last == null) {
            if (seen.size() == ENGINES) {
                return true;
            }
            last = new Seen(size);
            seen.put(signal.source().engine(), last);
        }
        if (signal.cause().sequence() <= last.sequences[slot] && signal.cause().time() <= last.times[slot]) {
            return false;
        }
        last.sequences[slot] = signal.cause().sequence();
        last.times[slot] = signal.cause().time();
        return true;
    }

    private static final class Seen {
        private final long[] sequences;
        private final long[] times;

        Seen(int size) {
            sequences = new long[size];
            times = new long[size];
        }
    }
}
