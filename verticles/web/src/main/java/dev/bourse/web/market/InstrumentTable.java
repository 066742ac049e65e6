package dev.bourse.web.market;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The instruments of a universe, arranged for flat arrays. Each instrument has a <em>slot</em> from 0 to {@code size -
 * 1} in the order of ids, so that gaps between ids need no memory. Immutable.
 */
public final class InstrumentTable {
    /** No instruments. */
    public static final InstrumentTable EMPTY = of(Universe.EMPTY);

    private final Instrument[] instruments;
    private final int[] ids;
    private final String[] upperSymbols;
    private final Map<String, Integer> slotsBySymbol;
    private final int[] bySymbol;
    private final int[] ranks;

    private InstrumentTable(List<Instrument> inOrderOfIds) {
        instruments = inOrderOfIds.toArray(Instrument[]::new);
        int size = instruments.length;
        ids = new int[size];
        upperSymbols = new String[size];
        slotsBySymbol = HashMap.newHashMap(size);
        for (int slot = 0; slot < size; slot++) {
            ids[slot] = instruments[slot].id();
            upperSymbols[slot] = instruments[slot].symbol().toUpperCase(Locale.ROOT);
            slotsBySymbol.put(instruments[slot].symbol(), slot);
        }
        for (int slot = 0; slot < size; slot++) {
            for (String former : instruments[slot].formerSymbols()) {
                slotsBySymbol.putIfAbsent(former, slot);
            }
        }
        bySymbol = IntStream.range(0, size)
                .boxed()
                .sorted(Comparator.comparing((Integer slot) -> instruments[slot].symbol()))
                .mapToInt(Integer::intValue)
                .toArray();
        ranks = new int[size];
        for (int rank = 0; rank < size; rank++) {
            ranks[bySymbol[rank]] = rank;
        }
    }

    public static InstrumentTable of(Universe universe) {
        return new InstrumentTable(universe.instruments());
    }

    public int size() {
        return instruments.length;
    }

    /** The slot of an instrument's id, or a negative number if the id is unknown. */
    public int slot(int id) {
        return id < ids.length && id >= 0 && ids[id] == id ? id : Arrays.binarySearch(ids, id);
    }

    /** The slot of a symbol, or -1 if the symbol is unknown. */
    public int slot(String symbol) {
        return slotsBySymbol.getOrDefault(symbol, -1);
    }

    public Instrument instrument(int slot) {
        return instruments[slot];
    }

    /** Whether the symbol contains a text, which must be in upper case. */
    boolean matches(int slot, String upperCaseText) {
        return upperSymbols[slot].contains(upperCaseText);
    }

    /** All slots in the order of their symbols. Must not be modified. */
    public int[] bySymbol() {
        return bySymbol;
    }

    /** The position of each slot in the order of symbols. Must not be modified. */
    int[] ranks() {
        return ranks;
    }
}
