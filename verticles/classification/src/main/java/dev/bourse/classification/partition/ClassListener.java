package dev.bourse.classification.partition;

import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;

/** Receives the results of engines. The arguments are valid only during the call. */
public interface ClassListener {
    /** The engine with that index has put the instrument into another class. */
    void changed(Instrument instrument, int engine, int signalClass, long strength, StateView state, Rule rule);

    /** The engine has evaluated a state. Called before {@link #changed}. Only needed to log all results. */
    default void evaluated(
            Instrument instrument, int engine, int signalClass, long strength, StateView state, Rule rule) {}
}
