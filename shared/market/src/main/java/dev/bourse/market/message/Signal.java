package dev.bourse.market.message;

import java.util.List;

/**
 * A change of an instrument's class, which an engine has detected. Instrument, engine and sequence identify a signal,
 * even if it is repeated after a failover.
 *
 * @param instrument instrument id
 * @param symbol the instrument's symbol
 * @param source the engine
 * @param signalClass the new class of the instrument, such as {@code NEW_HIGH}
 * @param strength the strength in 1/10,000. Each engine defines its meaning
 * @param cause the tick that caused the signal
 * @param inputs the values that the engine has used, in its own order
 */
public record Signal(
        int instrument,
        String symbol,
        Source source,
        String signalClass,
        long strength,
        Cause cause,
        List<Input> inputs) {

    /** Keeps a copy of the inputs. */
    public Signal {
        inputs = List.copyOf(inputs);
    }

    /**
     * The engine that has detected a change.
     *
     * @param engine the engine's id, such as {@code range}
     * @param version the engine's version
     */
    public record Source(String engine, String version) {}

    /**
     * The tick that caused a signal.
     *
     * @param sequence the tick's sequence of the instrument
     * @param time the tick's event time, in milliseconds since 1970
     */
    public record Cause(long sequence, long time) {}

    /**
     * One value that an engine has used.
     *
     * @param name such as {@code last} or {@code maximum}
     * @param value the scaled value
     * @param decimals the number of decimals, negative for a volume beyond 64 bits
     */
    public record Input(String name, long value, int decimals) {}
}
