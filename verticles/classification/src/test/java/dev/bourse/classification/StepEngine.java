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
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;

/**
 * An engine whose class changes with each tenth tick of an instrument. So its signals show whether it has seen every
 * tick once. Its payload starts with a digit, the version, and may have any size. It stays mapped into memory, and each
 * evaluation reads another page of it.
 */
final class StepEngine implements EngineFactory {
    static final String ID = "steps";
    static final int STEP = 10;
    private static final int PAGE = 4_096;

    @Override
    public String id() {
        return ID;
    }

    @Override
    public Engine create(InputStream payload) {
        throw new UnsupportedOperationException("the payload is mapped");
    }

    @Override
    public Engine create(MemorySegment payload) {
        return new Steps(payload);
    }

    private record Steps(MemorySegment payload) implements Engine {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public String version() {
            return String.valueOf((char) payload.get(ValueLayout.JAVA_BYTE, 0));
        }

        @Override
        public Cost cost() {
            return Cost.HEAVY;
        }

        @Override
        public List<String> classes() {
            return List.of("EVEN", "ODD");
        }

        @Override
        public int restingClass() {
            return RuleResult.NONE;
        }

        @Override
        public void require(StateLayout layout) {
            // It needs only the sequence, which every state has.
        }

        @Override
        public Rule rule(Instrument instrument, StateLayout layout) {
            return new Rule() {
                @Override
                public void evaluate(StateView state, RuleResult ruleResult) {
                    long sequence = state.value(StateField.SEQUENCE);
                    byte read = payload.get(ValueLayout.JAVA_BYTE, sequence * PAGE % payload.byteSize());
                    ruleResult.is((int) (sequence / STEP % 2), read);
                }

                @Override
                public void inputs(StateView state, Inputs inputs) {
                    // The signal names the tick.
                }
            };
        }
    }
}
