package dev.bourse.classification.builtin;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.payload.TextPayload;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares a shorter average with a longer one. The class is ABOVE if the shorter one is higher, and BELOW if it is
 * lower. If both are equal, the class stays. There is no normal class, so the first class of an instrument gives a
 * signal. The parameters {@code short} and {@code long} name averages of a state. Their defaults are exponential-short
 * and exponential-long. The strength is the distance in 1/10,000 of the longer average.
 */
public final class CrossoverEngine extends ConfiguredEngine<CrossoverEngine.Setting> {
    /** The id of this engine. */
    public static final String ID = "crossover";

    private static final List<String> CLASSES = List.of("ABOVE", "BELOW");
    private static final int ABOVE = 0;
    private static final int BELOW = 1;

    private static final Map<String, StateField> AVERAGES = new TreeMap<>(Map.of(
            "1m", StateField.AVERAGE_1M,
            "5m", StateField.AVERAGE_5M,
            "15m", StateField.AVERAGE_15M,
            "60m", StateField.AVERAGE_60M,
            "session", StateField.AVERAGE_SESSION,
            "vwap", StateField.SESSION_VWAP,
            "exponential-short", StateField.EXPONENTIAL_SHORT,
            "exponential-long", StateField.EXPONENTIAL_LONG));

    /** The parameters of a payload. */
    record Setting(StateField shorter, StateField longer) {}

    private CrossoverEngine(TextPayload payload) {
        super(ID, CLASSES, RuleResult.NONE, payload, CrossoverEngine::setting);
    }

    /** Creates crossover engines. */
    public static final class Factory implements EngineFactory {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public Engine create(InputStream in) throws IOException {
            return new CrossoverEngine(TextPayload.read(in, Set.of("short", "long")));
        }
    }

    private static Setting setting(ParameterTexts texts) {
        StateField shorter = average("short", texts.of("short", "exponential-short"));
        StateField longer = average("long", texts.of("long", "exponential-long"));
        if (shorter == longer) {
            throw new IllegalArgumentException("long and short must be different averages");
        }
        return new Setting(shorter, longer);
    }

    private static StateField average(String name, String text) {
        StateField field = AVERAGES.get(text);
        if (field == null) {
            throw new IllegalArgumentException(
                    name + " must be one of " + String.join(", ", AVERAGES.keySet()) + ", but is '" + text + "'");
        }
        return field;
    }

    @Override
    void require(Setting setting, StateLayout layout) {
        // Averages are in every layout.
    }

    @Override
    boolean readsTimeAverages(Setting setting) {
        return setting.shorter().isTimeAverage() || setting.longer().isTimeAverage();
    }

    @Override
    Rule rule(Setting setting, Instrument instrument, StateLayout layout) {
        return new CrossoverRule(setting.shorter(), setting.longer(), instrument);
    }

    private record CrossoverRule(StateField shorter, StateField longer, Instrument instrument) implements Rule {
        @Override
        public void evaluate(StateView state, RuleResult ruleResult) {
            long fast = state.value(shorter);
            long slow = state.value(longer);
            if (fast == slow || fast == StateField.ABSENT || slow == StateField.ABSENT) {
                ruleResult.unknown();
            } else {
                ruleResult.is(fast > slow ? ABOVE : BELOW, Math.abs(Parameters.ratio(fast, slow, Math.abs(slow), 0)));
            }
        }

        @Override
        public void inputs(StateView state, Inputs inputs) {
            Scale scale = state.scale(instrument);

            inputs.input("last", state.value(StateField.LAST), scale.price());
            inputs.input("short", state.value(shorter), scale.fine());
            inputs.input("long", state.value(longer), scale.fine());
            ReasonContext.ofPrice(state, scale, inputs);
            ReasonContext.ofVolume(state, inputs);
        }
    }
}
