package dev.bourse.market.instrument;

/** Receives changes of the instruments. */
@FunctionalInterface
public interface InstrumentListener {
    /** Called after a change, with the new universe. */
    void changed(InstrumentChange change, Universe universe);
}
