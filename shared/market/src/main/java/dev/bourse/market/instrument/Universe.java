package dev.bourse.market.instrument;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An immutable set of instruments. A change makes a new universe, so readers on other threads see a complete one. */
public final class Universe {
    /** The universe without instruments. */
    public static final Universe EMPTY = of(List.of());

    private final TreeMap<Integer, Instrument> byId = new TreeMap<>();
    private final Map<String, Instrument> bySymbol;

    private Universe(int size) {
        bySymbol = HashMap.newHashMap(size);
    }

    /**
     * A universe of these instruments.
     *
     * @throws IllegalArgumentException if two share an id or a symbol
     */
    public static Universe of(Collection<Instrument> instruments) {
        Universe universe = new Universe(instruments.size());
        instruments.forEach(universe::put);
        for (Instrument instrument : universe.byId.values()) {
            instrument.formerSymbols().forEach(former -> universe.bySymbol.putIfAbsent(former, instrument));
        }
        return universe;
    }

    public Optional<Instrument> byId(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Finds an instrument by its current symbol, or else by a former one. */
    public Optional<Instrument> bySymbol(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol));
    }

    /** All instruments in the order of their ids. */
    public List<Instrument> instruments() {
        return List.copyOf(byId.values());
    }

    public int size() {
        return byId.size();
    }

    /** The id after the highest one in use, or 0 for an empty universe. */
    public int nextId() {
        return byId.isEmpty() ? 0 : byId.lastKey() + 1;
    }

    private void put(Instrument instrument) {
        if (byId.putIfAbsent(instrument.id(), instrument) != null) {
            throw new IllegalArgumentException("id: '" + instrument.id() + "' is used twice, but must be unique");
        }
        if (bySymbol.putIfAbsent(instrument.symbol(), instrument) != null) {
            throw new IllegalArgumentException(
                    "symbol: '" + instrument.symbol() + "' is used twice, but must be unique");
        }
    }
}
