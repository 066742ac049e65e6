package dev.bourse.market.instrument;

/** A change of the instruments. */
public sealed interface InstrumentChange {
    /** The added or removed instrument. */
    Instrument instrument();

    /** An instrument was added. */
    record Added(Instrument instrument) implements InstrumentChange {}

    /** An instrument was removed. */
    record Removed(Instrument instrument) implements InstrumentChange {}

    /** An instrument was renamed. It keeps its id and its state. */
    record Renamed(Instrument instrument) implements InstrumentChange {}
}
