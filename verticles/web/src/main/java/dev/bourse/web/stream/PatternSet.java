package dev.bourse.web.stream;

import dev.bourse.market.instrument.SymbolPattern;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The patterns of one channel. Any number of plain symbols costs one lookup. Used by one thread. */
final class PatternSet {
    private final Map<String, SymbolPattern> plain = new HashMap<>();
    private final Map<String, SymbolPattern> wildcards = new HashMap<>();

    /** Returns whether the set has changed. */
    boolean add(SymbolPattern pattern) {
        return ofKind(pattern).put(pattern.text(), pattern) == null;
    }

    /** Returns whether the set has changed. */
    boolean remove(SymbolPattern pattern) {
        return ofKind(pattern).remove(pattern.text()) != null;
    }

    boolean isEmpty() {
        return plain.isEmpty() && wildcards.isEmpty();
    }

    Stream<SymbolPattern> stream() {
        return Stream.concat(plain.values().stream(), wildcards.values().stream());
    }

    boolean matches(String symbol) {
        for (SymbolPattern pattern : wildcards.values()) {
            if (pattern.matches(symbol)) {
                return true;
            }
        }
        return plain.containsKey(symbol);
    }

    private Map<String, SymbolPattern> ofKind(SymbolPattern pattern) {
        return pattern.isLiteral() ? plain : wildcards;
    }
}
