package dev.bourse.web.market;

import dev.bourse.market.message.Signal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * The newest signals, and a second ring of those that are not neutral. Signals that arrive again, for example after a
 * failover, are ignored. Used by one thread.
 */
public final class SignalLog extends SignalRing {

    /**
     * Maximum number of signals that wait for their instruments. Further ones replace the oldest, because some
     * instruments never appear.
     */
    private static final int MAX_WAITING = 1024;

    private final Deque<Signal> waiting = new ArrayDeque<>();
    private final SequencedSet<String> recentIds = new LinkedHashSet<>();
    private final SignalRing notNeutral = new SignalRing();
    private final SignalRanking ranking = new SignalRanking();
    private volatile long unknownDropped;

    /**
     * Signals that were dropped, because more than {@value #MAX_WAITING} were waiting for unknown instruments. Safe for
     * all threads.
     */
    public long unknownDropped() {
        return unknownDropped;
    }

    /** The signals with or without the neutral ones. Each ring has its own numbers. */
    public SignalRing ring(boolean neutral) {
        return neutral ? this : notNeutral;
    }

    /** The strongest of the signals. */
    public SignalRanking ranking() {
        return ranking;
    }

    /** The classes of dropped signals are not known, so they count in both rings. */
    @Override
    void missed(long count) {
        super.missed(count);
        notNeutral.missed(count);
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
        if (!isNew(signal)) {
            return;
        }
        add(signal);
        if (!signal.neutral()) {
            notNeutral.add(signal);
            ranking.add(signal, market, slot);
        }
        market.signalClass(slot, signal.neutral() ? null : signal.signalClass());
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

    private boolean isNew(Signal signal) {
        if (recentIds.size() > CAPACITY) {
            recentIds.removeFirst();
        }
        return recentIds.add(signal.id());
    }
}
