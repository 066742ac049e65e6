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
import java.util.concurrent.Semaphore;

/** A heavy engine that waits in every evaluation until the test releases it. Its class is HIGH above 105, else LOW. */
final class GateEngine implements Engine, EngineFactory {
    private final Semaphore arrived = new Semaphore(0);
    private final Semaphore passes = new Semaphore(0);

    /** Waits until {@code count} further evaluations have started. */
    void awaitArrivals(int count) {
        arrived.acquireUninterruptibly(count);
    }

    /** Releases {@code count} evaluations. */
    void open(int count) {
        passes.release(count);
    }

    @Override
    public String id() {
        return "gate";
    }

    @Override
    public Engine create(InputStream payload) {
        return this;
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public Cost cost() {
        return Cost.HEAVY;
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
        // It needs only the last price, which every state has.
    }

    @Override
    public Rule rule(Instrument instrument, StateLayout layout) {
        return new Rule() {
            @Override
            public void evaluate(StateView state, RuleResult ruleResult) {
                arrived.release();
                passes.acquireUninterruptibly();
                long last = state.value(StateField.LAST);
                ruleResult.is(last > 105 ? 0 : 1, 0);
            }

            @Override
            public void inputs(StateView state, Inputs inputs) {
                inputs.input("last", state.value(StateField.LAST), instrument.priceDecimals());
            }
        };
    }
}
