package dev.bourse.standalone.participants;

import dev.bourse.market.simulation.Simulation;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OrderFlow;
import java.util.List;
import java.util.Optional;

/** Makes the order flows of a simulated market, one for each time that it has to begin again. Used by one thread. */
interface Participants {
    /** The prefix of the participants' user names. */
    String name();

    /** The instruments of each flow. */
    List<FlowInstrument> instruments();

    /** How many accounts each flow needs. */
    int accounts();

    /**
     * Returns a new flow that has joined the market, or none if an adjustment has invalidated the participants' prices.
     */
    Optional<OrderFlow> join(FlowMarket.Entry entry);

    /**
     * Moves the time of the newest flow.
     *
     * @param time its time so far, in microseconds since 1970
     * @param wall the time of the machine
     * @param elapsed microseconds of the machine since the last call
     * @param speed above 0, and 1 for real time
     * @return its time from now on
     */
    long advance(long time, long wall, long elapsed, double speed);

    /** Whether a flow goes on at the right prices after a split, a dividend or a change of ticks. */
    boolean followsAdjustments();

    /** Their companies and their past, for the page. */
    Simulation simulation();
}
