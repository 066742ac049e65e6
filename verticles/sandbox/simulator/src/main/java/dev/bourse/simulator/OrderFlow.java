package dev.bourse.simulator;

import java.util.List;

/**
 * The other traders of a market: a crowd, or a recording. A flow knows the market only by the outputs of the core, and
 * changes it only by commands. So the same code runs in virtual time and in a market with a wall clock.
 *
 * <p>In virtual time, the outputs of a command arrive before {@link FlowCommands#send} returns. With a wall clock they
 * arrive later, also after further calls of {@link #act}. All calls come from one thread. Times are microseconds since
 * 1970.
 */
public abstract class OrderFlow extends OutputObserver {
    /** The time of a flow that has nothing more to do. */
    public static final long NEVER = Long.MAX_VALUE;

    /** A flow that has not joined a market. */
    protected OrderFlow() {}

    /** The instruments that the flow trades. */
    public abstract List<FlowInstrument> instruments();

    /** How many accounts the flow needs. Each gets enough money, and enough of each instrument. */
    public abstract int accounts();

    /** Whether its accounts get an asset at the start. Otherwise the flow sees to it itself. */
    public boolean startsWith(int assetId) {
        return true;
    }

    /** Enters a market whose books have no orders of the flow. It is called once, before any output. */
    public abstract void join(FlowStart start);

    /** The time of the next action, or {@link #NEVER}. An output may change it. */
    public abstract long nextTime();

    /** Does the next action, which is due. It is called again while {@link #nextTime} is not after the present. */
    public abstract void act(long now, FlowCommands commands);
}
