package dev.bourse.files;

import dev.bourse.files.layout.ReadHints;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The day of a file that has only times of day: ITCH, LOBSTER or US trades. */
public record FileDay(LocalDate date, ZoneId zone) {
    /** The usual zone of these formats. */
    public static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

    /** NASDAQ names its files as 01302019.NASDAQ_ITCH50. */
    private static final Pattern MONTH_FIRST =
            Pattern.compile("(?<!\\d)(0[1-9]|1[0-2])([0-3]\\d)(20\\d\\d)\\.\\w+ITCH");

    /** Takes the date from the options, or else from the name of the file. */
    public static FileDay of(SourceFile file, ReadHints hints) throws IOException {
        LocalDate date = hints.date()
                .or(() -> monthFirst(file.name()))
                .or(file.fileName()::date)
                .orElseThrow(() -> new IOException(
                        "the file has times of day only. Set --date, or put the date in the file name as yyyymmdd"));
        return new FileDay(date, hints.zone().orElse(NEW_YORK));
    }

    private static Optional<LocalDate> monthFirst(String name) {
        Matcher date = MONTH_FIRST.matcher(name);
        if (!date.find()) {
            return Optional.empty();
        }
        YearMonth month = YearMonth.of(Integer.parseInt(date.group(3)), Integer.parseInt(date.group(1)));
        return Optional.of(Integer.parseInt(date.group(2)))
                .filter(month::isValidDay)
                .map(month::atDay);
    }

    /** Counted back from noon, so that the trading hours are right on a day on which the clocks change. */
    public Instant midnight() {
        return date.atTime(LocalTime.NOON).atZone(zone).minusHours(12).toInstant();
    }

    @Override
    public String toString() {
        return "times of day of " + date + " (--date) in " + zone + " (--zone)";
    }
}
