package dev.bourse.state.derived;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The definitions of the derived topics. The index is always the first. Immutable. */
public final class DerivedTopics {
    /** Decimals of a topic's instrument. They grow if a value has more. */
    static final int DECIMALS = 4;

    private static final String INDEX = Instrument.INDEX + " = index(*)";

    private final Map<String, Formula> formulas = new LinkedHashMap<>();
    private final long intervalMillis;

    /**
     * Reads definitions such as {@code ^SPREAD = KO - 0.4 * PEP; ^BANKS = index(BANK*)}.
     *
     * @param interval event time between two values
     * @param faults gets a message for each definition that is left out because it is invalid
     */
    public DerivedTopics(String definitions, Duration interval, Consumer<String> faults) {
        this.intervalMillis = interval.toMillis();
        for (String definition : (INDEX + ";" + definitions).split("[;\n]")) {
            try {
                if (!definition.isBlank()) {
                    define(definition);
                }
            } catch (IllegalArgumentException invalid) {
                faults.accept("in '" + definition.strip() + "', " + invalid.getMessage());
            }
        }
    }

    private void define(String definition) {
        String[] sides = definition.split("=", 2);
        String symbol = sides[0].strip();
        if (sides.length < 2 || !Instrument.isSymbol(symbol) || !Instrument.isDerived(symbol)) {
            throw new IllegalArgumentException("a definition must have the form ^NAME = FORMULA");
        }
        if (formulas.putIfAbsent(symbol, TopicParser.parse(sides[1], formulas.keySet())) != null) {
            throw new IllegalArgumentException("the name must be unique, but '" + symbol + "' is already defined");
        }
    }

    public long intervalMillis() {
        return intervalMillis;
    }

    /** The symbols of the topics, in the order of their definitions. */
    public List<String> symbols() {
        return List.copyOf(formulas.keySet());
    }

    /** The instrument that a topic is published as. */
    public static InstrumentDraft instrument(String symbol) {
        return new InstrumentDraft(symbol, DECIMALS, 0, 1, 1, 0);
    }

    void forEach(BiConsumer<String, Formula> action) {
        formulas.forEach(action);
    }
}
