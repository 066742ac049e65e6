package dev.bourse.classification.builtin;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.payload.SymbolTable;
import dev.bourse.classification.payload.TextPayload;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.StateLayout;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * An engine whose rules depend on a few parameters. Its payload can override them for single symbols.
 *
 * @param <S> the parsed and checked parameters
 */
abstract class ConfiguredEngine<S> implements Engine {
    private final String id;
    private final List<String> classes;
    private final int restingClass;
    private final TextPayload payload;
    private final String version;
    private final S byDefault;
    private final List<S> bySymbol;

    /** Finds the text of a parameter: in the line of the symbol, else in the payload, else the engine's default. */
    @FunctionalInterface
    interface ParameterTexts {
        /** The text of a parameter, or the default. */
        String of(String name, String fallback);
    }

    ConfiguredEngine(
            String id,
            List<String> classes,
            int restingClass,
            TextPayload payload,
            Function<ParameterTexts, S> settings) {
        this.id = id;
        this.classes = classes;
        this.restingClass = restingClass;
        this.payload = payload;
        this.version = payload.value("version", "1");
        this.byDefault = settings.apply(texts(Map.of()));
        this.bySymbol = payload.settings().stream()
                .map(ownTexts -> settings.apply(texts(ownTexts)))
                .toList();
    }

    private ParameterTexts texts(Map<String, String> ownTexts) {
        return (name, fallback) -> ownTexts.getOrDefault(name, payload.value(name, fallback));
    }

    /** @throws IllegalArgumentException if states with this layout lack values that the engine needs */
    abstract void require(S setting, StateLayout layout);

    abstract boolean readsTimeAverages(S setting);

    abstract Rule rule(S setting, Instrument instrument, StateLayout layout);

    /** Describes a lookback column for the warm-up status. */
    static String lookbackInput(String field, int lookback) {
        return field + "_" + lookback + " (needs " + lookback + " earlier prices)";
    }

    /** Checks that states with this layout have a lookback. */
    final void requireLookback(int lookback, StateLayout layout) {
        if (layout.column(lookback, LookbackField.MAXIMUM) < 0) {
            throw new IllegalArgumentException("engine '" + id + "' requires lookback " + lookback + ", but only "
                    + layout.lookbacks() + " are computed. Add it to state.lookbacks");
        }
    }

    @Override
    public final String id() {
        return id;
    }

    @Override
    public final String version() {
        return version;
    }

    @Override
    public final Cost cost() {
        return Cost.CHEAP;
    }

    @Override
    public final List<String> classes() {
        return classes;
    }

    @Override
    public final int restingClass() {
        return restingClass;
    }

    @Override
    public final void require(StateLayout layout) {
        require(byDefault, layout);
        bySymbol.forEach(setting -> require(setting, layout));
    }

    @Override
    public final boolean readsTimeAverages() {
        return readsTimeAverages(byDefault) || bySymbol.stream().anyMatch(this::readsTimeAverages);
    }

    @Override
    public final Rule rule(Instrument instrument, StateLayout layout) {
        int own = payload.settingsOf(instrument.symbol());
        for (String former : instrument.formerSymbols().reversed()) {
            own = own == SymbolTable.ABSENT ? payload.settingsOf(former) : own;
        }
        return rule(own == SymbolTable.ABSENT ? byDefault : bySymbol.get(own), instrument, layout);
    }
}
