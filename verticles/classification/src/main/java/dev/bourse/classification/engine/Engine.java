package dev.bourse.classification.engine;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.List;

/**
 * Classifies instruments based on their states. An engine must be immutable, because all partitions and their threads
 * share one instance.
 */
public interface Engine {
    /** How expensive an evaluation is, which determines the thread that the engine runs on. */
    enum Cost {
        /** Takes microseconds and never blocks. Runs on the event loop. */
        CHEAP,
        /** Slow or blocking. Runs on a worker, in order for each partition. */
        HEAVY
    }

    /** The engine ID, such as {@code range}. */
    String id();

    /** The version declared in the payload. */
    String version();

    /** The cost of an evaluation. */
    Cost cost();

    /** The class names. Other methods identify a class by its index in this list. */
    List<String> classes();

    /**
     * The neutral class as an index into {@link #classes}, or {@link RuleResult#NONE}. An instrument's first
     * classification emits a signal unless it is this class.
     */
    int restingClass();

    /**
     * A template that explains why an instrument entered a class, such as {@code "The price has passed {limit}"}, or an
     * empty string. Each name in braces is replaced by the value of that {@linkplain Rule#inputs input}. Only the first
     * 200 characters are used.
     */
    default String reason(int signalClass) {
        return "";
    }

    /** @throws IllegalArgumentException if states with this layout lack values that the engine needs */
    void require(StateLayout layout);

    /**
     * Whether any rule reads a {@linkplain StateField#isTimeAverage time average}. If no engine does, these columns are
     * left empty, which speeds up file analysis.
     */
    default boolean readsTimeAverages() {
        return true;
    }

    /** Creates the rule for an instrument. The layout has already passed {@link #require}. */
    Rule rule(Instrument instrument, StateLayout layout);
}
