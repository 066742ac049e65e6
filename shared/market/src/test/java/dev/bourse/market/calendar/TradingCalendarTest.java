package dev.bourse.market.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.bar.Period;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TradingCalendarTest {
    /** A futures market that trades from Sunday evening, with a break. */
    private static final String EVENINGS = """
        zone             America/Chicago
        days             monday-friday
        day-end          16:00
        session          17:00-12:00
        session          12:30-16:00   # after the break
        holiday          2026-12-25    Christmas Day
        early-close      2026-12-24    11:15 Christmas Eve
        """;

    private final TradingCalendar continuous = TradingCalendar.of(TradingCalendar.CONTINUOUS);
    private final TradingCalendar usEquities = TradingCalendar.of(TradingCalendar.US_EQUITIES);

    @Test
    void aDayInNewYorkHasBothAuctionsAndEndsAtMidnight() {
        assertThat(texts(usEquities, "2026-07-06T04:00:00Z", "2026-07-07T04:00:00Z"))
                .containsExactly(
                        "2026-07-06T10:30:00Z PRE_OPEN 2026-07-06",
                        "2026-07-06T13:25:00Z OPENING_AUCTION 2026-07-06",
                        "2026-07-06T13:30:00Z CONTINUOUS 2026-07-06",
                        "2026-07-06T19:55:00Z CLOSING_AUCTION 2026-07-06",
                        "2026-07-06T20:00:00Z CLOSED 2026-07-06",
                        "2026-07-07T04:00:00Z CLOSED 2026-07-06 ends");
    }

    @ParameterizedTest(name = "on {0} the market opens at {1} and closes at {2}")
    @CsvSource({
        "2026-03-06, 2026-03-06T14:30:00Z, 2026-03-06T21:00:00Z",
        "2026-03-09, 2026-03-09T13:30:00Z, 2026-03-09T20:00:00Z",
        "2026-10-30, 2026-10-30T13:30:00Z, 2026-10-30T20:00:00Z",
        "2026-11-02, 2026-11-02T14:30:00Z, 2026-11-02T21:00:00Z",
        "2026-11-27, 2026-11-27T14:30:00Z, 2026-11-27T18:00:00Z"
    })
    void hoursFollowTheClockOfTheMarketAndEarlyCloses(LocalDate date, Instant open, Instant close) {
        List<Transition> day = usEquities.day(date).transitions();
        assertThat(List.of(day.get(2).time(), day.getLast().time())).containsExactly(open, close);
    }

    @Test
    void aContinuousMarketHasNoOtherTransitionsThanTheEndsOfDays() {
        assertThat(texts(continuous, "2026-07-03T00:00:00Z", "2026-07-05T00:00:00Z"))
                .containsExactly(
                        "2026-07-04T00:00:00Z CONTINUOUS 2026-07-03 ends",
                        "2026-07-05T00:00:00Z CONTINUOUS 2026-07-04 ends");
    }

    @Test
    void aHolidayHasNoPhasesButItsOwnInterval() {
        assertThat(texts(usEquities, "2026-07-03T04:00:00Z", "2026-07-04T04:00:00Z"))
                .containsExactly("2026-07-04T04:00:00Z CLOSED 2026-07-03 ends");
    }

    @Test
    void aSessionMayBeginOnTheEveningBefore() {
        TradingCalendar futures = CalendarFile.parse("futures", EVENINGS);
        assertThat(texts(futures, "2026-12-23T22:00:00Z", "2026-12-27T23:00:00Z"))
                .containsExactly(
                        "2026-12-23T23:00:00Z CONTINUOUS 2026-12-24",
                        "2026-12-24T17:15:00Z CLOSED 2026-12-24",
                        "2026-12-24T22:00:00Z CLOSED 2026-12-24 ends",
                        "2026-12-25T22:00:00Z CLOSED 2026-12-25 ends",
                        "2026-12-26T22:00:00Z CLOSED 2026-12-26 ends",
                        "2026-12-27T22:00:00Z CLOSED 2026-12-27 ends",
                        "2026-12-27T23:00:00Z CONTINUOUS 2026-12-28");
        assertThat(futures.dateOf(Instant.parse("2026-12-27T22:00:00Z"))).isEqualTo(LocalDate.of(2026, 12, 28));
        assertThat(futures.day(LocalDate.of(2026, 12, 22)).transitions())
                .extracting(Transition::phase)
                .containsExactly(DayPhase.CONTINUOUS, DayPhase.PRE_OPEN, DayPhase.CONTINUOUS, DayPhase.CLOSED);
    }

    @Property
    void everyMomentBelongsToOneDateOneWeekAndOneMonth(
            @ForAll @LongRange(min = 0, max = 4_000_000_000L) long second,
            @ForAll @IntRange(min = 0, max = 2) int which) {
        TradingCalendar calendar = List.of(continuous, usEquities, CalendarFile.parse("futures", EVENINGS))
                .get(which);
        Instant time = Instant.ofEpochSecond(second);
        assertThat(Period.DAY.interval(calendar, time)).isEqualTo(calendar.day(time));
        for (Interval each : List.of(
                calendar.day(time), Period.WEEK.interval(calendar, time), Period.MONTH.interval(calendar, time))) {
            assertThat(each.contains(time)).isTrue();
            assertThat(calendar.dateOf(each.end()))
                    .isEqualTo(calendar.dateOf(each.end().minusMillis(1)).plusDays(1));
        }
        assertThat(calendar.at(time).time()).isBeforeOrEqualTo(time);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "zone Mars|line 1: 'zone Mars' is invalid, expected a time zone such as America/New_York",
                "zone UTC\\ndays monday|the calendar x is invalid: there is no session",
                "zone UTC\\nsession 09:00|line 2: 'session 09:00' is invalid, expected two times",
                "zone UTC\\n"
                        + "days monday\\n"
                        + "day-end 24:00\\n"
                        + "session 10:00-09:00|sessions are not in order and within one day",
                "zone UTC\\ndays monday\\nsession 09:00-09:05\\nclosing-auction 5m|is as long as the last session",
                "zone UTC\\ndays monday\\nsession 09:00-17:00\\nearly-close 2026-01-05 08:00|the early close at 08:00",
                "session 09:00-17:00|the calendar x has no days"
            })
    void anInvalidFileIsRejectedWithItsLineAndWhatIsAllowed(String textAndFault) {
        String[] parts = textAndFault.split("\\|");
        assertThatThrownBy(() -> CalendarFile.parse("x", parts[0].replace("\\n", "\n")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(parts[1]);
    }

    private static List<String> texts(TradingCalendar calendar, String after, String until) {
        return calendar.between(Instant.parse(after), Instant.parse(until)).stream()
                .map(each -> each.time() + " " + each.phase() + " " + each.date() + (each.endsDay() ? " ends" : ""))
                .toList();
    }

    @Test
    void aFuturesDayStartsOnTheEveningBeforeEvenIfTheClockWasChanged() {
        TradingCalendar futures = TradingCalendar.of(TradingCalendar.US_FUTURES);
        Instant sundayOpen = Instant.parse("2025-03-09T22:00:00Z");
        Instant mondayClose = Instant.parse("2025-03-10T21:00:00Z");

        assertThat(futures.dateOf(sundayOpen))
                .isEqualTo(futures.dateOf(mondayClose))
                .isEqualTo("2025-03-10");
        assertThat(Period.WEEK.interval(futures, mondayClose).start()).isEqualTo(sundayOpen);
        assertThat(Period.MONTH
                        .interval(futures, Instant.parse("2025-03-31T22:00:00Z"))
                        .start())
                .isEqualTo("2025-03-31T22:00:00Z");
        assertThat(List.of(sundayOpen.minusMillis(1), sundayOpen, mondayClose.minusMillis(1), mondayClose))
                .map(time -> futures.at(time).phase())
                .containsExactly(DayPhase.CLOSED, DayPhase.CONTINUOUS, DayPhase.CONTINUOUS, DayPhase.CLOSED);
    }
}
