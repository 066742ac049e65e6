package dev.bourse.web.market;

import dev.bourse.market.message.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The newest {@link #CAPACITY} signals, numbered from 0 in the order of arrival. For each client, only the number of
 * its last signal is stored, so that slow clients need no memory. The numbers show how many signals a client missed.
 * Used by one thread.
 */
public sealed class SignalRing permits SignalLog {
    /** Number of signals in the ring, a power of two. */
    public static final int CAPACITY = 4096;

    private final Signal[] ring = new Signal[CAPACITY];
    private final int[] instrumentIds = new int[CAPACITY];
    private long next;
    private long missedUntil;

    SignalRing() {}

    /** The number of the next signal. */
    public long next() {
        return next;
    }

    /** The number of the oldest signal in the ring. */
    public long oldest() {
        return Math.max(missedUntil, next - CAPACITY);
    }

    /** The signal with a number from {@link #oldest()} to before {@link #next()}. */
    public Signal get(long number) {
        return ring[(int) (number % CAPACITY)];
    }

    /** Finds the first signal of an instrument in a range of numbers. Returns the end of the range if there is none. */
    public long find(int instrument, long from, long to) {
        long number = from;
        while (number < to && instrumentIds[(int) number & (CAPACITY - 1)] != instrument) {
            number++;
        }
        return number;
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

    final void add(Signal signal) {
        instrumentIds[(int) (next % CAPACITY)] = signal.instrument();
        ring[(int) (next++ % CAPACITY)] = signal;
    }
}
