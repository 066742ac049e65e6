package dev.bourse.reporting.model;

import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.state.CorporateAction;
import java.util.Map;
import java.util.TreeMap;

/** The current symbols of assets and instruments whose rows may still have old ones. Not thread-safe. */
public final class Symbols {
    private final Map<Integer, String> assets = new TreeMap<>();
    private final Map<Integer, String> instruments = new TreeMap<>();
    private final Map<String, Integer> former = new TreeMap<>();

    void asset(int id, String symbol) {
        assets.put(id, symbol);
    }

    void instrument(int id, String symbol) {
        instruments.put(id, symbol);
    }

    /** Keeps the former symbol, if the action has changed one. */
    void remember(CorporateAction action) {
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            former.put(action.formerSymbol(), action.instrument());
        }
    }

    /** Each former symbol with the id of its instrument. */
    public Rows former() {
        Rows rows = new Rows(String.class, Integer.class);
        former.forEach((symbol, id) -> rows.put(symbol).put(id.intValue()));
        return rows;
    }

    /** The id and the symbol of each asset. */
    public Rows assets() {
        return rows(assets);
    }

    /** The id and the symbol of each instrument. */
    public Rows instruments() {
        return rows(instruments);
    }

    private static Rows rows(Map<Integer, String> symbols) {
        Rows rows = new Rows(Integer.class, String.class);
        symbols.forEach((id, symbol) -> rows.put(id.intValue()).put(symbol));
        return rows;
    }
}
