package dev.bourse.files.record;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.Universe;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Instruments of one process, to read files without a cluster. New symbols get ids in the order in which they appear.
 */
public final class LocalInstruments implements InstrumentDirectory {
    private final Map<String, Instrument> bySymbol = new ConcurrentHashMap<>();
    private final Map<Integer, Instrument> byId = new ConcurrentHashMap<>();
    private final boolean adding;
    private int nextId;

    /**
     * Starts with the instruments of a universe.
     *
     * @param adding whether unknown symbols are added
     */
    public LocalInstruments(Universe universe, boolean adding) {
        universe.instruments().forEach(this::put);
        this.adding = adding;
        this.nextId = universe.nextId();
    }

    @Override
    public Optional<Instrument> find(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol));
    }

    /** The instrument with this id. It exists for the id of every tick. */
    public Optional<Instrument> byId(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    @Override
    public synchronized Optional<Instrument> findOrAdd(InstrumentDraft draft) {
        Instrument known = bySymbol.get(draft.symbol());
        if (known == null && adding) {
            known = draft.withId(nextId++);
            put(known);
        }
        return Optional.ofNullable(known);
    }

    /** Always 0, since no instrument is removed and an added symbol was unknown before. */
    @Override
    public int version() {
        return 0;
    }

    /** All known instruments. */
    public Universe universe() {
        return Universe.of(byId.values());
    }

    private void put(Instrument instrument) {
        byId.put(instrument.id(), instrument);
        bySymbol.put(instrument.symbol(), instrument);
    }
}
