package dev.bourse.classification.engine;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.List;

/**
 * Puts instruments into classes by their states. An engine is immutable, and all partitions and their threads share it.
 */
public interface Engine {
    /** The cost of an evaluation. It decides where the engine runs. */
    enum Cost {
        /** Takes microseconds and never blocks. Runs on the event loop. */
        CHEAP,
        /** Slow or blocking. Runs on a worker, in order for each partition. */
        HEAVY
    }

    /** The id of the engine, such as {@code range}. */
    String id();

    /** The version in its payload. */
    String version();

    /** The cost of an evaluation. */
    Cost cost();

    /** The names of its classes. */
    List<String> classes();

    /**
     * The normal class as an index into {@link #classes}, or {@link RuleResult#NONE}. The first class of an instrument
     * gives a signal unless it is this one.
     */
    int restingClass();

    /**
     * Why an instrument enters a class, such as {@code "The price has passed {limit}"}. Each name in braces stands for
     * the value of one of the {@linkplain Rule#inputs inputs}. Up to 200 characters count. Empty if there is no reason.
     */
    default String reason(int signalClass) {
        return "";
    }

    /** @throws IllegalArgumentException if states with this layout lack values that the engine needs */
    void require(StateLayout layout);

    /**
     * Whether a rule can read a {@linkplain StateField#isTimeAverage time average}. If no engine can, files are
     * analysed faster, and the engines see no values in these columns.
     */
    default boolean readsTimeAverages() {
        return true;
    }

    /** Creates the rule for an instrument. {@link #require} has accepted the layout before. */
    Rule rule(Instrument instrument, StateLayout layout);
}
