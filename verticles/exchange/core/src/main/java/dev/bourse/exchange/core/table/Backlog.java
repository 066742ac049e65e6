package dev.bourse.exchange.core.table;

import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instruments in which a command has spent its budget, so that orders may be paused or stops may be due. That work
 * goes on in <em>slices</em> of one budget: one slice before each command, and the instruments take turns. Not
 * thread-safe.
 */
public final class Backlog {
    private final ArrayDeque<CoreInstrument> instruments = new ArrayDeque<>();

    /** Cached, so that a command does not have to read the queue. */
    private long due = Long.MAX_VALUE;

    /** Returns 0 if a slice is due, otherwise {@link Long#MAX_VALUE}. */
    public long first() {
        return due;
    }

    /** Gives an instrument a turn, unless it has one. */
    public void add(CoreInstrument instrument) {
        if (!instrument.hasBacklog) {
            instrument.hasBacklog = true;
            instruments.add(instrument);
            due = 0;
        }
    }

    /** Removes and returns the instrument whose turn it is, or returns null. */
    public @Nullable CoreInstrument next() {
        CoreInstrument instrument = instruments.poll();
        if (instrument != null) {
            instrument.hasBacklog = false;
            due = instruments.isEmpty() ? Long.MAX_VALUE : 0;
        }
        return instrument;
    }

    /** Saves or loads the turns. */
    public void transfer(Snapshot snapshot, Instruments listed) {
        if (snapshot.isLoading()) {
            instruments.clear();
            due = Long.MAX_VALUE;
        }
        List<Integer> ids =
                instruments.stream().map(instrument -> instrument.id).toList();
        snapshot.values("backlog", ids, int.class, id -> add(listed.get(id)));
    }
}
