package dev.bourse.sandbox.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.kinds.ClockFault;
import dev.bourse.simulator.crowd.DayShape;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeJumpTest {
    /** A Monday. The Thursday of this week is a holiday in New York. */
    private static final long NOW = micros("2025-06-16T15:00");

    @ParameterizedTest
    @CsvSource(textBlock = """
            outage,   continuous,  2025-06-16T15:00, 2025-06-16T15:10, 2025-06-16T15:10
            midnight, continuous,  2025-06-16T23:50, 2025-06-17T00:00, 2025-06-17T00:00
            midnight, us-futures,  2025-06-16T23:50, 2025-06-17T00:00, 2025-06-17T00:00
            close,    us-equities, 2025-06-16T19:00, 2025-06-17T04:45, 2025-06-17T13:31
            weekend,  us-equities, 2025-06-20T19:00, 2025-06-22T04:45, 2025-06-23T13:31
            early-close, us-equities, 2025-07-03T16:00, 2025-07-03T17:10, 2025-07-07T13:31
            """)
    void aMarketBeginsShortlyBeforeTheEventAndJumpsPastIt(
            String kind, String calendar, String start, String during, String after) {
        TimeJump jump = next(kind, calendar).orElseThrow();

        assertThat(jump.start(1)).isEqualTo(micros(start));
        assertThat(jump.during()).isEqualTo(micros(during));
        assertThat(jump.after()).isEqualTo(micros(after));
    }

    @ParameterizedTest
    @CsvSource({"120, 2025-06-16T18:00", "1000, 2025-06-16T13:31"})
    void aFastMarketBeginsEarlierButWithinTheSession(double speed, String start) {
        assertThat(next("close", "us-equities").orElseThrow().start(speed)).isEqualTo(micros(start));
    }

    @ParameterizedTest
    @CsvSource({"close, continuous", "weekend, continuous", "midnight, us-equities", "early-close, us-futures"})
    void aCalendarWithoutTheEventHasNoJump(String kind, String calendar) {
        assertThat(next(kind, calendar)).isEmpty();
    }

    private static Optional<TimeJump> next(String kind, String calendar) {
        return ((ClockFault) FaultKind.named(kind)).nextJump(TradingCalendar.of(calendar), NOW);
    }

    private static long micros(String minute) {
        return DayShape.micros(Instant.parse(minute + ":00Z"));
    }
}
