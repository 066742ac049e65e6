package dev.bourse.platform.cluster.registry;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The instruments of a process without a cluster. Safe for all threads. */
public final class MemoryInstruments implements InstrumentRegistry {
    private final Vertx vertx;
    private final CompanyDirectory companies =
            new CompanyDirectory(SharedMaps.inMemory().texts(MapType.COMPANIES));
    private final List<InstrumentListener> listeners = new ArrayList<>();
    private volatile Universe universe;
    private int nextId;

    public MemoryInstruments(Vertx vertx, Universe initial) {
        this.vertx = vertx;
        universe = initial;
        nextId = initial.nextId();
    }

    @Override
    public CompanyDirectory companies() {
        return companies;
    }

    @Override
    public Universe universe() {
        return universe;
    }

    @Override
    public synchronized Future<Instrument> add(InstrumentDraft draft) {
        return named(draft.symbol()).isPresent()
                ? Future.failedFuture(new IllegalArgumentException(
                        "symbol must be unique, but another instrument has '" + draft.symbol() + "'"))
                : Future.succeededFuture(findOrAdd(draft));
    }

    @Override
    public synchronized Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
        return Future.succeededFuture(
                drafts.stream().map(this::findOrAdd).distinct().toList());
    }

    @Override
    public synchronized Future<Instrument> remove(String symbol) {
        return named(symbol)
                .map(found -> Future.succeededFuture(apply(new InstrumentChange.Removed(found))))
                .orElseGet(
                        () -> Future.failedFuture(new NoSuchElementException("symbol: '" + symbol + "' is not known")));
    }

    @Override
    public synchronized Future<Void> rename(String from, String to) {
        if (named(to).isEmpty()) {
            universe.bySymbol(from).ifPresent(found -> apply(new InstrumentChange.Renamed(found.renamed(to))));
        }
        return Future.succeededFuture();
    }

    @Override
    public synchronized void onChange(InstrumentListener listener) {
        Context context = vertx.getOrCreateContext();
        listeners.add((change, after) -> context.runOnContext(now -> listener.changed(change, after)));
    }

    private Optional<Instrument> named(String symbol) {
        return universe.bySymbol(symbol).filter(found -> found.symbol().equals(symbol));
    }

    private Instrument findOrAdd(InstrumentDraft draft) {
        return named(draft.symbol()).orElseGet(() -> apply(new InstrumentChange.Added(draft.withId(nextId++))));
    }

    private Instrument apply(InstrumentChange change) {
        List<Instrument> all = new ArrayList<>(universe.instruments());
        all.removeIf(known -> known.id() == change.instrument().id());
        if (!(change instanceof InstrumentChange.Removed)) {
            all.add(change.instrument());
        }
        universe = Universe.of(all);
        listeners.forEach(listener -> listener.changed(change, universe));
        return change.instrument();
    }
}
