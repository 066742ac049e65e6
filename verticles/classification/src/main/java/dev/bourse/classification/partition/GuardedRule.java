package dev.bourse.classification.partition;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs a Java engine for one instrument. A failure is recorded, and leaves only that state without a result. */
public final class GuardedRule {
    private static final int MAX_FRAMES = 10;

    private final Engine engine;
    private final Instrument instrument;
    private final StateLayout layout;
    private final EngineStatus status;
    private @Nullable Rule rule;
    private boolean warm;

    /** The engine's rule is created at the first state, since that can fail too. */
    public GuardedRule(Engine engine, Instrument instrument, StateLayout layout, EngineStatus status) {
        this.engine = engine;
        this.instrument = instrument;
        this.layout = layout;
        this.status = status;
    }

    /**
     * Evaluates a state. Any class other than {@code current} is checked so that a signal can safely be built from it.
     */
    public void evaluate(StateView state, RuleResult result, int current) {
        result.unknown();
        try {
            rule().evaluate(state, result);
            if (result.signalClass() != RuleResult.NONE && result.signalClass() != current) {
                check(state, result.signalClass());
            }
        } catch (Exception | StackOverflowError | AssertionError | LinkageError failure) {
            result.unknown();
            status.failed(instrument, state.value(StateField.TIME), describe(failure));
        }
        if (!warm) {
            warm = result.missingInput().isEmpty();
            status.missing(instrument.id(), warm ? List.of() : List.of(result.missingInput()));
        }
    }

    /** The engine's own rule. */
    public Rule rule() {
        if (rule == null) {
            rule = engine.rule(instrument, layout);
        }
        return rule;
    }

    private void check(StateView state, int signalClass) {
        if (signalClass < 0 || signalClass >= engine.classes().size()) {
            throw new IllegalStateException(
                    "the class must be an index into " + engine.classes() + ", but is " + signalClass);
        }
        Objects.requireNonNull(engine.reason(signalClass), "the reason is null");
        rule().inputs(state, (name, value, decimals) -> Objects.requireNonNull(name, "an input name is null"));
    }

    private static String describe(Throwable failure) {
        return failure
                + Arrays.stream(failure.getStackTrace())
                        .takeWhile(frame -> !frame.getClassName().equals(GuardedRule.class.getName()))
                        .limit(MAX_FRAMES)
                        .map(frame -> "\n  at " + frame)
                        .collect(Collectors.joining());
    }
}
