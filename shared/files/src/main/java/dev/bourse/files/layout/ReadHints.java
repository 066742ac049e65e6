package dev.bourse.files.layout;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Decimals;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/**
 * The user's hints about the files. Whatever is left empty is detected from their content and their names.
 *
 * @param columns see {@link ColumnRole#parseColumns}
 * @param symbol symbol of rows that have none
 * @param zone zone of times that have none
 * @param date date of times of day
 * @param timeUnit unit of times that are numbers
 * @param barLength the length of all bars
 * @param barTime which moment of a bar its time is
 * @param calendar gives the start of a date without a time, if no zone is set
 * @param sparseMillis the length of bars that have a time of day and are too few to show their spacing, or 0 to guess
 */
public record ReadHints(
        Map<ColumnRole, String> columns,
        Optional<String> symbol,
        Optional<ZoneId> zone,
        Optional<LocalDate> date,
        Optional<Unit> timeUnit,
        Optional<DateOrder> dateOrder,
        Optional<DecimalMark> decimalMark,
        Optional<BarSize> barLength,
        Optional<BarStamp> barTime,
        TradingCalendar calendar,
        long sparseMillis) {
    /** The same hints with another {@link #sparseMillis}. */
    public ReadHints withSparseMillis(long millis) {
        return new ReadHints(
                columns, symbol, zone, date, timeUnit, dateOrder, decimalMark, barLength, barTime, calendar, millis);
    }

    /** Whether the time in the row of a bar is its start or its end. */
    public enum BarStamp {
        START,
        END
    }

    /** The unit of a time that is a number. */
    public enum Unit {
        S(9, "seconds"),
        MS(6, "milliseconds"),
        US(3, "microseconds"),
        NS(0, "nanoseconds");

        final long nanos;
        final String label;

        Unit(int zeros, String label) {
            this.nanos = Decimals.power(zeros);
            this.label = label;
        }
    }

    /** Whether 03/04/2025 begins with the day or with the month. */
    public enum DateOrder {
        DMY,
        MDY
    }

    /** The character before the decimals. The other one separates thousands. */
    public enum DecimalMark {
        POINT,
        COMMA
    }
}
