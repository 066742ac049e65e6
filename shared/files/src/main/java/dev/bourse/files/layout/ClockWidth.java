package dev.bourse.files.layout;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds how many digits a time of day without colons has in a file. Numbers lose their zeros in front, so 1500 is
 * 00:15:00 beside 143000, and 15:00 beside 930.
 */
final class ClockWidth {
    private static final Pattern NUMBER = Pattern.compile("(\\d+)(\\.\\d*)?");
    private static final Pattern MORNING = Pattern.compile("\\d([0-5]\\d){2}");
    /**
     * Matches hhmmss with a fraction. Read as a time since 1970, such a number would be before 1978. Twelve digits that
     * begin with 19 or 20 are excluded, because they can be a date and time.
     */
    private static final Pattern WITH_FRACTION =
            Pattern.compile("(?!(19|20)\\d{10}$)([01]\\d|2[0-3])([0-5]\\d){2}(\\d{3}){1,3}");

    private String longest = "";
    private boolean countsSeconds;

    /** Takes the time of a row. */
    void add(String time) {
        Matcher number = NUMBER.matcher(time);
        if (number.matches()) {
            String digits = number.group(1);
            longest = digits.length() > longest.length() ? digits : longest;
            countsSeconds |= digits.length() == 5 && !MORNING.matcher(digits).matches();
        }
    }

    /** Whether the width is still undecided, because a later hour could have more digits. */
    boolean isOpen() {
        return !longest.isEmpty() && longest.length() != 6 && longest.length() < 9;
    }

    /**
     * 4 for hhmm, 6 for hhmmss, and more with a fraction. 0 if the numbers are something else.
     *
     * @param besideDate whether a column has the date. Short numbers are too doubtful without one
     */
    int digits(boolean besideDate) {
        return switch (longest.length()) {
            case 1, 2, 3, 4 -> besideDate ? 4 : 0;
            case 5 -> besideDate && !countsSeconds ? 6 : 0;
            case 6 -> besideDate ? 6 : 0;
            default -> WITH_FRACTION.matcher(longest).matches() ? longest.length() : 0;
        };
    }
}
