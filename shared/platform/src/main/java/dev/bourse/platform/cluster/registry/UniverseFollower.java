package dev.bourse.platform.cluster.registry;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import dev.bourse.market.instrument.Universe;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Combines bursts of changes into few new universes. Each new universe has all changes that arrived since the last one.
 * Safe for all threads.
 */
final class UniverseFollower {
    private final Context context;
    private final BiConsumer<List<InstrumentChange>, Universe> listener;
    private final TreeMap<Integer, Instrument> instruments = new TreeMap<>();

    private final List<Promise<Void>> waiting = new ArrayList<>();
    private List<InstrumentChange> changes = new ArrayList<>();
    private boolean scheduled;
    private volatile Universe universe = Universe.EMPTY;

    UniverseFollower(Context context, BiConsumer<List<InstrumentChange>, Universe> listener) {
        this.context = context;
        this.listener = listener;
    }

    Universe universe() {
        return universe;
    }

    synchronized void take(InstrumentChange change) {
        switch (change) {
            case InstrumentChange.Added added -> {
                instruments.put(added.instrument().id(), added.instrument());
            }
            case InstrumentChange.Renamed renamed ->
                instruments.put(renamed.instrument().id(), renamed.instrument());
            case InstrumentChange.Removed removed ->
                instruments.remove(removed.instrument().id());
        }
        changes.add(change);
        schedule();
    }

    /** Completes when all earlier changes are in the universe. */
    synchronized Future<Void> settled() {
        waiting.add(Promise.promise());
        schedule();
        return waiting.getLast().future();
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            context.runOnContext(now -> publish());
        }
    }

    private void publish() {
        List<InstrumentChange> taken;
        List<Promise<Void>> satisfied;
        synchronized (this) {
            scheduled = false;
            taken = changes;
            changes = new ArrayList<>();
            if (!taken.isEmpty()) {
                universe = Universe.of(newestOfEachSymbol());
            }
            satisfied = List.copyOf(waiting);
            waiting.clear();
        }
        if (!taken.isEmpty()) {
            listener.accept(taken, universe);
        }
        satisfied.forEach(Promise::complete);
    }

    /**
     * If a symbol was removed and added again, the events may arrive in the other order. The higher id is the newer
     * instrument.
     */
    private Collection<Instrument> newestOfEachSymbol() {
        Map<String, Instrument> bySymbol = new HashMap<>();
        instruments.values().forEach(instrument -> bySymbol.put(instrument.symbol(), instrument));
        return bySymbol.values();
    }
}
