package dev.bourse.bench.matching;

import org.HdrHistogram.Histogram;

/**
 * An order book that is measured. Each implementation has its own loops over the commands. The compiler can therefore
 * optimise each call for one type of book.
 */
interface BookContender {
    /** Name in the report. */
    String name();

    /** Starts again with an empty book. */
    void reset();

    /** Applies the commands from {@code from} to before {@code to}. */
    void run(CommandColumns commands, int from, int to);

    /** Applies the commands and records the duration of each in nanoseconds, including the time to read the clock. */
    void runTimed(CommandColumns commands, int from, int to, Histogram nanos);

    /** Results since {@link #reset}, which must be equal for all books. */
    Outcome outcome();

    /** Number of trades, traded lots, rejected commands and resting orders. */
    record Outcome(long trades, long volume, long rejected, long resting) {}
}
