package dev.bourse.classification.evaluation;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.MarketContext;
import dev.bourse.classification.engine.MarketEngine;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.partition.EngineStatus;
import dev.bourse.classification.partition.GuardedRule;
import dev.bourse.classification.partition.SignalCollector;
import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Evaluates batches with an engine that is a Java class. */
public final class RuleEvaluator implements BatchEngine {
    private final Engine engine;
    private final Supplier<Universe> instruments;
    private final TradingCalendar calendar;
    private final Map<Integer, Partition> partitions = new HashMap<>();

    /** @param instruments returns the current instruments */
    public RuleEvaluator(Engine engine, Supplier<Universe> instruments, TradingCalendar calendar) {
        this.engine = engine;
        this.instruments = instruments;
        this.calendar = calendar;
    }

    @Override
    public String version() {
        return engine.version();
    }

    @Override
    public List<String> classes() {
        return engine.classes();
    }

    @Override
    public String restingClass() {
        return engine.restingClass() == RuleResult.NONE ? "" : engine.classes().get(engine.restingClass());
    }

    @Override
    public List<String> market() {
        return engine instanceof MarketEngine wide ? wide.market() : List.of();
    }

    @Override
    public List<Signal> evaluate(EvaluationRequest request, EngineStatus status) {
        Partition partition;
        synchronized (partitions) {
            partition = partitions.computeIfAbsent(request.batch().header().partition(), absent -> new Partition());
        }
        return partition.evaluate(request, status);
    }

    @Override
    public void close() {
        // The garbage collector frees the engine and its payload.
    }

    /** The rules of one partition's instruments. */
    private final class Partition implements MarketContext {
        private final Map<Integer, GuardedRule> rules = new HashMap<>();
        private final StateView view = new StateView().with(this);
        private final RuleResult result = new RuleResult();
        private final MarketPhase phase = new MarketPhase(calendar);
        private StateView[] others = new StateView[0];
        private @Nullable StateLayout layout;
        private long[] buffer = new long[0];

        synchronized List<Signal> evaluate(EvaluationRequest request, EngineStatus status) {
            StateBatch states = request.batch();
            if (!states.layout().equals(layout)) {
                engine.require(states.layout());
                layout = states.layout();
                buffer = new long[layout.stride()];
                rules.clear();
            }
            others = request.views();
            ChangedClasses changes = new ChangedClasses();
            List<Signal> signals = new ArrayList<>();
            Universe universe = instruments.get();
            for (int row = request.market(); row < states.size(); row++) {
                Instrument instrument = instrument(universe, states.instrument(row));
                GuardedRule rule = rules.computeIfAbsent(
                        instrument.id(), absent -> new GuardedRule(engine, instrument, states.layout(), status));
                rule.evaluate(view.show(states, row, buffer), result, changes.last(instrument.id()));
                int signalClass = result.signalClass();
                if (signalClass != RuleResult.NONE && changes.isChange(instrument.id(), signalClass)) {
                    signals.add(SignalCollector.signal(
                            engine, instrument, signalClass, result.strength(), view, rule.rule()));
                }
            }
            return signals;
        }

        @Override
        public StateView state(int index) {
            return others[index];
        }

        @Override
        public DayPhase phase() {
            return phase.at(view.value(StateField.TIME));
        }
    }

    /** @throws UnknownInstrumentException if this process does not know the instrument yet */
    static Instrument instrument(Universe universe, int id) {
        return universe.byId(id).orElseThrow(() -> new UnknownInstrumentException(id));
    }
}
