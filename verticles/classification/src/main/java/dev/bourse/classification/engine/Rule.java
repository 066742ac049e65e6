package dev.bourse.classification.engine;

/**
 * Evaluates one instrument's states on a single thread. A rule must be stateless, and {@link #evaluate} must not
 * allocate.
 */
public interface Rule {
    /** Evaluates one state and writes the outcome to {@code ruleResult}. */
    void evaluate(StateView state, RuleResult ruleResult);

    /** Reports the values that {@link #evaluate} used, in an order that the engine chooses. Called on demand. */
    void inputs(StateView state, Inputs inputs);

    /** Receives inputs. */
    @FunctionalInterface
    interface Inputs {
        /**
         * Receives a named fixed-point value: 12345 with 2 decimals means 123.45. The value can be
         * {@link dev.bourse.market.message.StateField#ABSENT}.
         */
        void input(String name, long value, int decimals);
    }
}
