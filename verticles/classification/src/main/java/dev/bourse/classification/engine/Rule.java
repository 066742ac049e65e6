package dev.bourse.classification.engine;

/**
 * Evaluates the states of one instrument. Called by one thread. A rule keeps nothing between states, and
 * {@link #evaluate} allocates nothing.
 */
public interface Rule {
    /** Evaluates one state. */
    void evaluate(StateView state, RuleResult ruleResult);

    /** Names the values that {@link #evaluate} used, in the engine's own order. Called only if they are needed. */
    void inputs(StateView state, Inputs inputs);

    /** Receives inputs. */
    @FunctionalInterface
    interface Inputs {
        /**
         * Receives a value with its name and number of decimals. The value can be
         * {@link dev.bourse.market.message.StateField#ABSENT}.
         */
        void input(String name, long value, int decimals);
    }
}
