package dev.bourse.exchange.core;

import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The instruments in which a command has spent its budget, so that orders may be paused or stops may be due. That work
 * goes on in <em>slices</em> of one budget: one slice before each command, and the instruments take turns. Not
 * thread-safe.
 */
final class Backlog {
    private final CoreState state;
    private final ArrayDeque<CoreInstrument> instruments = new ArrayDeque<>();

    /** The same as a look at the queue, which would cost each command two more reads. */
    private long due = Long.MAX_VALUE;

    Backlog(CoreState state) {
        this.state = state;
    }

    /** Returns 0 if a slice is due, otherwise {@link Long#MAX_VALUE}. */
    long first() {
        return due;
    }

    void add(CoreInstrument instrument) {
        if (!instrument.hasBacklog) {
            instrument.hasBacklog = true;
            instruments.add(instrument);
            due = 0;
        }
    }

    /** Runs the next slice, if there is one. Stops that are not triggered or moved yet start from the last price. */
    void runSlice() {
        CoreInstrument instrument = instruments.poll();
        if (instrument == null) {
            return;
        }
        instrument.hasBacklog = false;
        due = instruments.isEmpty() ? Long.MAX_VALUE : 0;
        state.settlement.begin(instrument);
        if (instrument.hasTriggers()) {
            state.exits.deferUncovered(instrument);
            instrument.triggers().repeatLastTrade(instrument.book);
        }
        instrument.book.resume();
        state.contingencies.follow(instrument);
    }

    /** The instruments must be loaded before. */
    void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            instruments.clear();
            due = Long.MAX_VALUE;
        }
        List<Integer> ids =
                instruments.stream().map(instrument -> instrument.id).toList();
        snapshot.values("backlog", ids, int.class, id -> add(state.instruments.get(id)));
    }
}
