package dev.bourse.classification;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An engine whose class is HIGH above 105, else LOW. Some prices trigger a bug. */
final class FaultyEngine implements Engine, EngineFactory {
    static final String ID = "faulty";
    static final long DIVIDES_BY_ZERO = 200;
    static final long INVALID_CLASS = 201;
    static final long BROKEN_INPUTS = 202;
    static final long SETS_NOTHING = 203;
    static final long HANGS = 204;

    final CompletableFuture<Boolean> stopsHanging = new CompletableFuture<>();
    volatile Runnable onLoad = () -> {};

    @Override
    public String id() {
        return ID;
    }

    @Override
    public Engine create(InputStream payload) {
        onLoad.run();
        return this;
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public Cost cost() {
        return Cost.CHEAP;
    }

    @Override
    public List<String> classes() {
        return List.of("HIGH", "LOW");
    }

    @Override
    public int restingClass() {
        return RuleResult.NONE;
    }

    @Override
    public void require(StateLayout layout) {
        // Every state has a last price.
    }

    @Override
    public Rule rule(Instrument instrument, StateLayout layout) {
        return new Rule() {
            @Override
            public void evaluate(StateView state, RuleResult result) {
                long last = state.value(StateField.LAST);
                if (last == HANGS) {
                    stopsHanging.join();
                }
                if (last == INVALID_CLASS) {
                    result.is(2, 0);
                } else if (last != SETS_NOTHING) {
                    result.is(last > 105 ? 0 : 1, 1 / (last - DIVIDES_BY_ZERO));
                }
            }

            @Override
            public void inputs(StateView state, Inputs inputs) {
                inputs.input("ratio", 1 / (state.value(StateField.LAST) - BROKEN_INPUTS), 0);
            }
        };
    }
}
