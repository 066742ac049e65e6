package dev.bourse.market.simulation;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Company;
import java.util.List;
import java.util.Optional;

/** The data that a simulated market invents in addition to its orders. No history records it. Safe for all threads. */
public interface Simulation {

    /** All companies. The stock of the first one trades most. */
    List<Company> companies();

    /** When the {@link #lead} ends, in microseconds since 1970 UTC. The lowest long if the analysis gets none. */
    long endOfLead();

    /**
     * Invents the last days of the past as bars of falling length, oldest first. The analysis begins with them, so that
     * its first session has a previous close, an open and a volume.
     */
    List<Bar> lead(String symbol);

    /**
     * Invents up to {@code limit} bars of the time before the simulation began, oldest first.
     *
     * @param next the oldest real bar, which the invented ones join
     * @param before only bars that start before this time, in microseconds since 1970 UTC
     */
    List<Bar> past(String symbol, BarSize period, Optional<Bar> next, long before, int limit);
}
