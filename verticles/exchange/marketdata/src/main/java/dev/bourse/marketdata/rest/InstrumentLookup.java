package dev.bourse.marketdata.rest;

import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds instruments by symbol among the newest snapshots. For one event loop. */
public final class InstrumentLookup {
    private final LatestSnapshots latest;
    private final Map<String, Integer> positions = new HashMap<>();
    private int known;
    private int generation;
    private int renames;

    public InstrumentLookup(LatestSnapshots latest) {
        this.latest = latest;
    }

    /**
     * The position of an instrument.
     *
     * @throws Problem if the symbol is unknown
     */
    public int position(String symbol) {
        return find(symbol)
                .orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_INSTRUMENT, "No instrument has the symbol '" + symbol + "'")
                                .field("symbol")
                                .allowed("a symbol listed by /v1/marketdata/instruments"));
    }

    /** See {@link LatestSnapshots#generation}. */
    public int generation() {
        return latest.generation();
    }

    /** The position of an instrument, empty if the symbol is unknown. */
    public Optional<Integer> find(String symbol) {
        refresh();
        return Optional.ofNullable(positions.get(symbol));
    }

    /**
     * The newest snapshot of an instrument.
     *
     * @throws Problem if the symbol is unknown
     */
    InstrumentSnapshot instrument(String symbol) {
        return latest.get(position(symbol));
    }

    /** The instruments whose symbols contain a text, ignoring case, sorted by symbol. */
    List<InstrumentSnapshot> search(@Nullable String part) {
        refresh();
        String wanted = part == null ? "" : part.toLowerCase(Locale.ROOT);
        List<String> symbols = new ArrayList<>();
        for (String symbol : positions.keySet()) {
            if (symbol.toLowerCase(Locale.ROOT).contains(wanted)
                    && instrument(symbol).definition().symbol().equals(symbol)) {
                symbols.add(symbol);
            }
        }
        symbols.sort(null);
        return symbols.stream().map(this::instrument).toList();
    }

    private void refresh() {
        if (generation != latest.generation() || renames != latest.renames()) {
            generation = latest.generation();
            renames = latest.renames();
            positions.clear();
            known = 0;
        }
        while (known < latest.size()) {
            for (String symbol : latest.get(known).symbols()) {
                positions.put(symbol, known);
            }
            known++;
        }
    }
}
