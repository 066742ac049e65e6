package dev.bourse.crashtest.verdict;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The expectations and time limits that a program must meet. The limits are on the wall clock.
 *
 * @param startup how long it may take until its first request
 * @param duration how long it trades, from that request on
 * @param grace how much longer it may take to finish or to recover, and again to stop
 * @param clockSpeed how fast the program's clock runs if it follows the market's, empty if it cannot
 */
public record RunRules(
        List<Expectation> expectations,
        Duration startup,
        Duration duration,
        Duration grace,
        OptionalDouble clockSpeed) {

    /** No expectations, and times that suit a small program. */
    public static final RunRules DEFAULTS =
            new RunRules(List.of(), Duration.ofMinutes(1), Duration.ofSeconds(10), Duration.ofSeconds(15));

    /** Rules for a program on the wall clock. */
    public RunRules(List<Expectation> expectations, Duration startup, Duration duration, Duration grace) {
        this(expectations, startup, duration, grace, OptionalDouble.empty());
    }
}
