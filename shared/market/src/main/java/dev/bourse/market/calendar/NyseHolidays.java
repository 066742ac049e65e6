package dev.bourse.market.calendar;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.temporal.TemporalAdjusters;
import java.util.Map;
import java.util.Optional;

/**
 * Holidays and early closes of the New York Stock Exchange since 2000 by its rule 7.2, and its unplanned closures. A
 * holiday on a Saturday is observed on the Friday before, and one on a Sunday on the Monday after. New Year's Day is
 * not observed if it is a Saturday.
 */
final class NyseHolidays {
    private static final LocalTime EARLY = LocalTime.of(13, 0);
    private static final int FIRST_JUNETEENTH = 2022;

    private static final Map<LocalDate, String> CLOSURES = Map.ofEntries(
            Map.entry(LocalDate.of(2001, 9, 11), "Attacks of September 11"),
            Map.entry(LocalDate.of(2001, 9, 12), "Attacks of September 11"),
            Map.entry(LocalDate.of(2001, 9, 13), "Attacks of September 11"),
            Map.entry(LocalDate.of(2001, 9, 14), "Attacks of September 11"),
            Map.entry(LocalDate.of(2004, 6, 11), "Mourning for President Reagan"),
            Map.entry(LocalDate.of(2007, 1, 2), "Mourning for President Ford"),
            Map.entry(LocalDate.of(2012, 10, 29), "Hurricane Sandy"),
            Map.entry(LocalDate.of(2012, 10, 30), "Hurricane Sandy"),
            Map.entry(LocalDate.of(2018, 12, 5), "Mourning for President Bush"),
            Map.entry(LocalDate.of(2025, 1, 9), "Mourning for President Carter"));

    private NyseHolidays() {}

    /** The holiday or early close on a date from Monday to Friday, if there is one. */
    static Optional<SpecialDay> on(LocalDate date) {
        String holiday = holiday(date);
        if (holiday.isEmpty()) {
            holiday = CLOSURES.getOrDefault(date, "");
        }
        return holiday.isEmpty() ? earlyClose(date) : Optional.of(SpecialDay.holiday(holiday));
    }

    private static String holiday(LocalDate date) {
        int year = date.getYear();
        return switch (date.getMonth()) {
            case JANUARY -> {
                LocalDate newYear = LocalDate.of(year, 1, 1);
                boolean isNewYear = newYear.getDayOfWeek() == DayOfWeek.SUNDAY
                        ? date.equals(newYear.plusDays(1))
                        : date.equals(newYear);
                yield isNewYear ? "New Year's Day" : nth(date, 3, "Martin Luther King Jr. Day");
            }
            case FEBRUARY -> nth(date, 3, "Washington's Birthday");
            case MARCH, APRIL -> date.equals(easter(year).minusDays(2)) ? "Good Friday" : "";
            case MAY -> date.equals(date.with(TemporalAdjusters.lastInMonth(DayOfWeek.MONDAY))) ? "Memorial Day" : "";
            case JUNE -> year >= FIRST_JUNETEENTH ? observed(date, Month.JUNE, 19, "Juneteenth") : "";
            case JULY -> observed(date, Month.JULY, 4, "Independence Day");
            case SEPTEMBER -> nth(date, 1, "Labor Day");
            case NOVEMBER -> date.equals(thanksgiving(year)) ? "Thanksgiving Day" : "";
            case DECEMBER -> observed(date, Month.DECEMBER, 25, "Christmas Day");
            case AUGUST, OCTOBER -> "";
        };
    }

    private static Optional<SpecialDay> earlyClose(LocalDate date) {
        DayOfWeek next = date.plusDays(1).getDayOfWeek();
        boolean beforeWeekday = next != DayOfWeek.SATURDAY && next != DayOfWeek.SUNDAY;
        if (date.equals(thanksgiving(date.getYear()).plusDays(1))) {
            return Optional.of(SpecialDay.earlyClose("Day after Thanksgiving", EARLY));
        }
        if (date.getMonth() == Month.JULY && date.getDayOfMonth() == 3 && beforeWeekday) {
            return Optional.of(SpecialDay.earlyClose("Day before Independence Day", EARLY));
        }
        if (date.getMonth() == Month.DECEMBER && date.getDayOfMonth() == 24 && beforeWeekday) {
            return Optional.of(SpecialDay.earlyClose("Christmas Eve", EARLY));
        }
        return Optional.empty();
    }

    /** The name if the holiday is observed on the date, otherwise an empty text. */
    private static String observed(LocalDate date, Month month, int day, String name) {
        LocalDate holiday = LocalDate.of(date.getYear(), month, day);
        LocalDate actual = switch (holiday.getDayOfWeek()) {
            case SATURDAY -> holiday.minusDays(1);
            case SUNDAY -> holiday.plusDays(1);
            default -> holiday;
        };
        return date.equals(actual) ? name : "";
    }

    /** The name if the date is the n-th Monday of its month, otherwise an empty text. */
    private static String nth(LocalDate date, int which, String name) {
        return date.equals(date.with(TemporalAdjusters.dayOfWeekInMonth(which, DayOfWeek.MONDAY))) ? name : "";
    }

    private static LocalDate thanksgiving(int year) {
        return LocalDate.of(year, Month.NOVEMBER, 1).with(TemporalAdjusters.dayOfWeekInMonth(4, DayOfWeek.THURSDAY));
    }

    /** Easter Sunday by the rule of the Gregorian calendar (Meeus, Jones, Butcher). */
    private static LocalDate easter(int year) {
        int golden = year % 19;
        int century = year / 100;
        int ofCentury = year % 100;
        int correction = (century - (century + 8) / 25 + 1) / 3;
        int epact = (19 * golden + century - century / 4 - correction + 15) % 30;
        int weekday = (32 + 2 * (century % 4) + 2 * (ofCentury / 4) - epact - ofCentury % 4) % 7;
        int late = (golden + 11 * epact + 22 * weekday) / 451;
        int days = epact + weekday - 7 * late + 114;
        return LocalDate.of(year, days / 31, days % 31 + 1);
    }
}
