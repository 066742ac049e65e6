package dev.bourse.classification.builtin;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.payload.TextPayload;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;

/**
 * Compares the last price with the mean of the previous N prices. The class is HIGH if the price is at least
 * {@code threshold} standard deviations above the mean, LOW if it is as far below, else NORMAL. The parameter
 * {@code lookback} is N, by default 20. The default of {@code threshold} is 2. The strength is the distance in 1/10,000
 * of a deviation, at most 100 deviations. If all N prices are equal, any other price has the distance of 100
 * deviations.
 */
public final class ReversionEngine extends ConfiguredEngine<ReversionEngine.Setting> {
    /** The id of this engine. */
    public static final String ID = "reversion";

    private static final List<String> CLASSES = List.of("HIGH", "LOW", "NORMAL");
    private static final int HIGH = 0;
    private static final int LOW = 1;
    private static final int NORMAL = 2;
    private static final long FARTHEST = 1_000_000;

    /** The parameters of a payload. */
    record Setting(int lookback, long threshold) {}

    private ReversionEngine(TextPayload payload) {
        super(ID, CLASSES, NORMAL, payload, ReversionEngine::setting);
    }

    /** Creates reversion engines. */
    public static final class Factory implements EngineFactory {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public Engine create(InputStream in) throws IOException {
            return new ReversionEngine(TextPayload.read(in, Set.of("lookback", "threshold")));
        }
    }

    private static Setting setting(ParameterTexts texts) {
        return new Setting(
                Parameters.integer("lookback", texts.of("lookback", "20"), 2, 10_000),
                Parameters.scaled("threshold", texts.of("threshold", "2"), 1, FARTHEST));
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
        return new ReversionRule(
                layout.column(setting.lookback(), LookbackField.MEAN),
                layout.column(setting.lookback(), LookbackField.DEVIATION),
                setting.threshold(),
                lookbackInput("mean", setting.lookback()),
                instrument);
    }

    private record ReversionRule(
            int meanColumn, int deviationColumn, long threshold, String input, Instrument instrument) implements Rule {

        @Override
        public void evaluate(StateView state, RuleResult ruleResult) {
            long mean = state.value(meanColumn);
            if (mean == StateField.ABSENT) {
                ruleResult.waitsFor(input);
                return;
            }
            long fine = Decimals.power(StateDecimals.fineDigits(state.value(StateField.DECIMALS)));
            long score = score(state.value(StateField.LAST) * fine, mean, state.value(deviationColumn));
            if (score >= threshold) {
                ruleResult.is(HIGH, score);
            } else if (score <= -threshold) {
                ruleResult.is(LOW, -score);
            } else {
                ruleResult.is(NORMAL, Math.abs(score));
            }
        }

        private static long score(long last, long mean, long deviation) {
            if (deviation == 0) {
                return Long.compare(last, mean) * FARTHEST;
            }
            return Math.clamp(Parameters.ratio(last, mean, deviation, 0), -FARTHEST, FARTHEST);
        }

        @Override
        public void inputs(StateView state, Inputs inputs) {
            Scale scale = state.scale(instrument);
            inputs.input("last", state.value(StateField.LAST), scale.price());
            inputs.input("mean", state.value(meanColumn), scale.fine());
            inputs.input("deviation", state.value(deviationColumn), scale.fine());
            ReasonContext.ofVolume(state, inputs);
        }
    }
}
