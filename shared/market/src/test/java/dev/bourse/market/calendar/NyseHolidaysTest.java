package dev.bourse.market.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NyseHolidaysTest {
    private final TradingCalendar calendar = TradingCalendar.of(TradingCalendar.US_EQUITIES);

    @ParameterizedTest(name = "in {0} the exchange was or will be closed on {1}")
    @CsvSource({
        "2012, 01-02 01-16 02-20 04-06 05-28 07-04 09-03 10-29 10-30 11-22 12-25",
        "2021, 01-01 01-18 02-15 04-02 05-31 07-05 09-06 11-25 12-24",
        "2022, 01-17 02-21 04-15 05-30 06-20 07-04 09-05 11-24 12-26",
        "2023, 01-02 01-16 02-20 04-07 05-29 06-19 07-04 09-04 11-23 12-25",
        "2024, 01-01 01-15 02-19 03-29 05-27 06-19 07-04 09-02 11-28 12-25",
        "2025, 01-01 01-09 01-20 02-17 04-18 05-26 06-19 07-04 09-01 11-27 12-25",
        "2026, 01-01 01-19 02-16 04-03 05-25 06-19 07-03 09-07 11-26 12-25",
        "2027, 01-01 01-18 02-15 03-26 05-31 06-18 07-05 09-06 11-25 12-24"
    })
    void holidaysAreThoseThatTheExchangePublished(int year, String closed) {
        assertThat(weekdays(year).filter(date -> !calendar.day(date).isOpen()))
                .isEqualTo(Stream.of(closed.split(" "))
                        .map(day -> LocalDate.parse(year + "-" + day))
                        .toList());
    }

    @ParameterizedTest(name = "in {0} the exchange closed or will close at 13:00 on {1}")
    @CsvSource({
        "2021, 11-26",
        "2022, 11-25",
        "2023, 07-03 11-24",
        "2024, 07-03 11-29 12-24",
        "2025, 07-03 11-28 12-24",
        "2026, 11-27 12-24"
    })
    void earlyClosesAreThoseThatTheExchangePublished(int year, String early) {
        List<LocalDate> expected = Stream.of(early.split(" "))
                .map(day -> LocalDate.parse(year + "-" + day))
                .toList();
        assertThat(weekdays(year)
                        .filter(date -> calendar.day(date)
                                .special()
                                .flatMap(SpecialDay::close)
                                .filter(LocalTime.of(13, 0)::equals)
                                .isPresent()))
                .isEqualTo(expected);
    }

    @Test
    void aHolidayHasItsName() {
        assertThat(calendar.day(LocalDate.of(2026, 4, 3)).special()).contains(SpecialDay.holiday("Good Friday"));
    }

    private static Stream<LocalDate> weekdays(int year) {
        return LocalDate.of(year, 1, 1)
                .datesUntil(LocalDate.of(year + 1, 1, 1))
                .filter(date -> date.getDayOfWeek().getValue() <= 5);
    }
}
