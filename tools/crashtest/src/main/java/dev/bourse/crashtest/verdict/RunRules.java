package dev.bourse.crashtest.verdict;

import java.time.Duration;
import java.util.List;

/**
 * The expectations and time limits that a program must meet.
 *
 * @param startup how long it may take until its first request
 * @param duration how long it trades, from that request on
 * @param grace how much longer it may take to finish or to recover, and again to stop
 */
public record RunRules(List<Expectation> expectations, Duration startup, Duration duration, Duration grace) {
    /** No expectations, and times that suit a small program. */
    public static final RunRules DEFAULTS =
            new RunRules(List.of(), Duration.ofMinutes(1), Duration.ofSeconds(10), Duration.ofSeconds(15));
}
