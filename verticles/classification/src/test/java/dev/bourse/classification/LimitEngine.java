package dev.bourse.classification;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Creates engines whose payload is a price, as a text. The class is ABOVE this price, else BELOW. */
final class LimitEngine implements EngineFactory {
    static final String ID = "limit";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public Engine create(InputStream payload) throws IOException {
        String text = new String(payload.readAllBytes(), StandardCharsets.UTF_8);
        return new Limit(text, Long.parseLong(text));
    }

    private record Limit(String version, long price) implements Engine {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public Cost cost() {
            return Cost.HEAVY;
        }

        @Override
        public List<String> classes() {
            return List.of("ABOVE", "BELOW");
        }

        @Override
        public int restingClass() {
            return RuleResult.NONE;
        }

        @Override
        public void require(StateLayout layout) {
            // It needs only the last price, which every state has.
        }

        @Override
        public Rule rule(Instrument instrument, StateLayout layout) {
            return new Rule() {
                @Override
                public void evaluate(StateView state, RuleResult ruleResult) {
                    ruleResult.is(state.value(StateField.LAST) > price ? 0 : 1, price);
                }

                @Override
                public void inputs(StateView state, Inputs inputs) {
                    inputs.input("last", state.value(StateField.LAST), instrument.priceDecimals());
                }
            };
        }
    }
}
