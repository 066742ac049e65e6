package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The expectations and time limits that a program must meet. The limits are on the wall clock.
 *
 * @param startup how long it may take until its first request
 * @param duration how long it trades, from that request on
 * @param grace how much longer it may take to finish or to recover, and again to stop
 * @param clockSpeed how fast the program's clock runs if it follows the market's, empty if it cannot
 * @param timeObstacles why faults that move the clock cannot happen with this program or in this market
 */
public record RunRules(
        List<Expectation> expectations,
        Duration startup,
        Duration duration,
        Duration grace,
        OptionalDouble clockSpeed,
        Map<FaultKind, String> timeObstacles) {

    /** No expectations, and times that suit a small program. */
    public static final RunRules DEFAULTS =
            new RunRules(List.of(), Duration.ofMinutes(1), Duration.ofSeconds(10), Duration.ofSeconds(15));

    /** Rules for a program on the wall clock. */
    public RunRules(List<Expectation> expectations, Duration startup, Duration duration, Duration grace) {
        this(expectations, startup, duration, grace, OptionalDouble.empty(), Map.of());
    }

    /** The same rules with what is known about the program's clock. */
    public RunRules withClock(OptionalDouble speed, Map<FaultKind, String> obstacles) {
        return new RunRules(expectations, startup, duration, grace, speed, obstacles);
    }

    /** Whether the program's clock runs faster than the wall clock. */
    public boolean isFast() {
        return clockSpeed.orElse(1) > 1;
    }
}
