package dev.bourse.files.layout;

import dev.bourse.files.layout.ReadHints.DateOrder;
import dev.bourse.files.record.RecordVerdict;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the date at the start of a text: 2025-03-04, 20250304, 04.03.2025, 3/4/25, 04-Mar-2025 or Mar 4, 2025. */
final class DateText {
    private static final Pattern YEAR_LAST = Pattern.compile("(?<d>\\d\\d?)[-/](?<m>\\d\\d?)[-/](?<y>\\d{4}|\\d\\d)");
    private static final List<Pattern> CLEAR_FORMS = Stream.of(
                    "(?<y>\\d{4})[-/.] ?(?<m>\\d\\d?)[-/.] ?(?<d>\\d\\d?)",
                    // Chinese, Japanese and Korean, with the words for year, month and day as characters or as their
                    // bytes.
                    "(?<y>\\d{4})<word> ?(?<m>\\d\\d?)<word> ?(?<d>\\d\\d?)<word>".replace("<word>", "\\P{ASCII}{1,3}"),
                    "(?<y>(19|20)\\d\\d)(?<m>\\d\\d)(?<d>\\d\\d)",
                    "(?<d>\\d\\d?)\\.(?<m>\\d\\d?)\\.(?<y>\\d{4}|\\d\\d)",
                    "(?<d>\\d\\d?)[- ]?(?<m>\\p{Alpha}{3,9})[- ]?(?<y>\\d{4}|\\d\\d)",
                    "(?<m>\\p{Alpha}{3,9}) (?<d>\\d\\d?),? (?<y>\\d{4})")
            .map(Pattern::compile)
            .toList();
    private static final int MONTHS = 12;

    /** A date, and the number of its characters. */
    record Found(LocalDate date, int length) {}

    private DateText() {}

    /** Whether the text has a form in which some countries put the day first, and others the month. */
    static boolean needsOrder(String text) {
        return YEAR_LAST.matcher(text).lookingAt();
    }

    /** Whether the text has the form of a date, without a time. */
    static boolean isDate(String text) {
        return Stream.concat(CLEAR_FORMS.stream(), Stream.of(YEAR_LAST))
                .anyMatch(form -> form.matcher(text).matches());
    }

    /** The order, if the text needs one and only one is possible. */
    static Optional<DateOrder> orderOf(String text) {
        Matcher date = YEAR_LAST.matcher(text);
        if (!date.lookingAt()) {
            return Optional.empty();
        }
        boolean dayFirst = Integer.parseInt(date.group("d")) > MONTHS;
        return dayFirst == (Integer.parseInt(date.group("m")) > MONTHS)
                ? Optional.empty()
                : Optional.of(dayFirst ? DateOrder.DMY : DateOrder.MDY);
    }

    /**
     * Empty if the text does not begin with a date.
     *
     * @throws DateTimeException if there is no such date
     * @throws InvalidRow if the date has two readings
     */
    static Optional<Found> read(String text, Optional<DateOrder> order) {
        for (Pattern form : CLEAR_FORMS) {
            Matcher date = form.matcher(text);
            if (date.lookingAt()) {
                return Optional.of(found(date, "m", "d"));
            }
        }
        Matcher date = YEAR_LAST.matcher(text);
        if (!date.lookingAt()) {
            return Optional.empty();
        }
        if (order.isEmpty() && !found(date, "m", "d").equals(found(date, "d", "m"))) {
            throw new InvalidRow(
                    RecordVerdict.AMBIGUOUS,
                    "'" + date.group() + "' could be " + found(date, "m", "d").date() + " or "
                            + found(date, "d", "m").date() + ", choose with --date-order dmy or mdy");
        }
        return Optional.of(
                order.orElse(DateOrder.DMY) == DateOrder.DMY ? found(date, "m", "d") : found(date, "d", "m"));
    }

    private static Found found(Matcher date, String month, String day) {
        int year = Integer.parseInt(date.group("y"));
        int century = date.group("y").length() == 4 ? 0 : year < 70 ? 2000 : 1900;
        return new Found(
                LocalDate.of(century + year, month(date.group(month)), Integer.parseInt(date.group(day))), date.end());
    }

    private static Month month(String text) {
        return Character.isDigit(text.charAt(0))
                ? Month.of(Integer.parseInt(text))
                : Arrays.stream(Month.values())
                        .filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(() -> new DateTimeException(text + " is not a month"));
    }
}
