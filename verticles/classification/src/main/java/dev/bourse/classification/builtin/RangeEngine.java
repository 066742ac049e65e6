package dev.bourse.classification.builtin;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.payload.TextPayload;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;

/**
 * Compares the last price with the previous N prices. The class is NEW_HIGH above their maximum, NEW_LOW below their
 * minimum, else INSIDE. The parameter {@code lookback} is N, by default 20. The parameter {@code margin} is the
 * distance from the bound that is needed, in 1/10,000 of the bound, by default 0. The strength of NEW_HIGH and NEW_LOW
 * is the distance from the bound in the same unit. The strength of INSIDE is the place between minimum (0) and maximum
 * (10,000).
 */
public final class RangeEngine extends ConfiguredEngine<RangeEngine.Setting> {
    /** The id of this engine. */
    public static final String ID = "range";

    private static final List<String> CLASSES = List.of("NEW_HIGH", "NEW_LOW", "INSIDE");
    private static final int NEW_HIGH = 0;
    private static final int NEW_LOW = 1;
    private static final int INSIDE = 2;

    /** The parameters of a payload. */
    record Setting(int lookback, int margin) {}

    private RangeEngine(TextPayload payload) {
        super(ID, CLASSES, INSIDE, payload, RangeEngine::setting);
    }

    /** Creates range engines. */
    public static final class Factory implements EngineFactory {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public Engine create(InputStream in) throws IOException {
            return new RangeEngine(TextPayload.read(in, Set.of("lookback", "margin")));
        }
    }

    private static Setting setting(ParameterTexts texts) {
        return new Setting(
                Parameters.integer("lookback", texts.of("lookback", "20"), 2, 10_000),
                Parameters.integer("margin", texts.of("margin", "0"), 0, 10_000));
    }

    @Override
    void require(Setting setting, StateLayout layout) {
        requireLookback(setting.lookback(), layout);
    }

    @Override
    boolean readsTimeAverages(Setting setting) {
        return false;
    }

    @Override
    Rule rule(Setting setting, Instrument instrument, StateLayout layout) {
        return new RangeRule(
                layout.column(setting.lookback(), LookbackField.MAXIMUM),
                layout.column(setting.lookback(), LookbackField.MINIMUM),
                setting.margin(),
                lookbackInput("maximum", setting.lookback()),
                instrument);
    }

    private record RangeRule(int maximumColumn, int minimumColumn, int margin, String input, Instrument instrument)
            implements Rule {
        @Override
        public void evaluate(StateView state, RuleResult ruleResult) {
            long last = state.value(StateField.LAST);
            long maximum = state.value(maximumColumn);
            long minimum = state.value(minimumColumn);
            if (maximum == StateField.ABSENT) {
                ruleResult.waitsFor(input);
            } else if (isBeyond(last, maximum, maximum)) {
                ruleResult.is(NEW_HIGH, Parameters.ratio(last, maximum, Math.abs(maximum), 0));
            } else if (isBeyond(minimum, last, minimum)) {
                ruleResult.is(NEW_LOW, Parameters.ratio(minimum, last, Math.abs(minimum), 0));
            } else {
                ruleResult.is(INSIDE, maximum == minimum ? 5_000 : Parameters.ratio(last, minimum, maximum, minimum));
            }
        }

        /** Whether one price is above another by more than the margin of the bound. */
        private boolean isBeyond(long higher, long lower, long bound) {
            long size = Math.abs(bound);
            return higher > lower
                    && Long.compareUnsigned(higher - lower, size / 10_000 * margin + size % 10_000 * margin / 10_000)
                            > 0;
        }

        @Override
        public void inputs(StateView state, Inputs inputs) {
            Scale scale = state.scale(instrument);
            inputs.input("last", state.value(StateField.LAST), scale.price());
            inputs.input("maximum", state.value(maximumColumn), scale.price());
            inputs.input("minimum", state.value(minimumColumn), scale.price());
            ReasonContext.ofPrice(state, scale, inputs);
            ReasonContext.ofVolume(state, inputs);
        }
    }
}
