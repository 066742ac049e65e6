package dev.bourse.reporting.model;

import dev.bourse.exchange.state.Timelines;
import java.util.List;

/**
 * The state of the database when a writer starts.
 *
 * @param session number of the writer's connection. A batch is only written over the connection of its state
 * @param output number of the last output in the database, 0 for none
 * @param time time of that output in microseconds
 * @param checksum checksum of that output
 * @param timelines the exchange's timelines up to that output
 * @param gaps the outputs before it that are missing, in order
 * @param instruments all instruments
 * @param orders all open orders
 */
public record StoredState(
        int session,
        long output,
        long time,
        long checksum,
        Timelines timelines,
        List<Gap> gaps,
        List<StoredInstrument> instruments,
        List<ReportedOrder> orders) {
    /** The state of an empty database. */
    public static final StoredState EMPTY =
            new StoredState(0, 0, 0, 0, Timelines.NONE, List.of(), List.of(), List.of());

    /** Outputs that were never read, from the first to the last. */
    public record Gap(long first, long last) {}

    /**
     * An instrument.
     *
     * @param base number of the asset that is traded
     * @param quote number of the asset that buyers pay with
     * @param lotBaseUnits smallest units of the base asset in a lot
     */
    public record StoredInstrument(int id, int base, int quote, long lotBaseUnits) {}
}
