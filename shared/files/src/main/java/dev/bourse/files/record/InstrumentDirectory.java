package dev.bourse.files.record;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import java.util.Optional;

/** Finds the instruments for the symbols of feeds. Safe for all threads. */
public interface InstrumentDirectory {
    /** The instrument with this symbol. */
    Optional<Instrument> find(String symbol);

    /**
     * The instrument with the symbol of the draft, which is added if it is unknown. Empty if unknown symbols are
     * rejected. May block, so only feeds with their own thread call it.
     */
    Optional<Instrument> findOrAdd(InstrumentDraft draft);

    /** Renames the instrument with this current or former symbol, if the directory can be changed. May block. */
    default void rename(String from, String to) {}

    /** Changes when an instrument is added or removed, since earlier results may be wrong then. */
    int version();
}
