package dev.bourse.classification.partition;

import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;

/** Receives the results of engines. The arguments are valid only during the call. */
public interface ClassListener {
    /** The engine with that index has put the instrument into another class. */
    void changed(Instrument instrument, int engine, int signalClass, long strength, StateView state, Rule rule);

    /** Whether the listener needs {@link #evaluated}. */
    default boolean readsAllResults() {
        return false;
    }

    /** The engine has a result for a state. Called before {@link #changed}. */
    default void evaluated(
            Instrument instrument, int engine, int signalClass, long strength, StateView state, Rule rule) {}
}
