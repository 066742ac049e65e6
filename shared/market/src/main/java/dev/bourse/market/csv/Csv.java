package dev.bourse.market.csv;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes texts as cells of CSV by RFC 4180. A spreadsheet runs a cell such as {@code =1+1} as a formula, even in
 * quotes. Such a text therefore gets an apostrophe in front. Numbers such as {@code -1.5} stay as they are.
 */
public final class Csv {
    /** A spreadsheet skips blanks before a sign. In many countries, it also begins a new cell after a semicolon. */
    private static final Pattern FORMULA =
            Pattern.compile("(^|;)(?![+-]?[0-9.]++(?:[eE][+-]?\\d++)?+(?:;|\\z))(?=[\\t\\r]|[\\s\"]*+[=+@-])");

    private static final Pattern QUOTED = Pattern.compile("[^ -~]|[\",]");

    private Csv() {}

    /** Whether a spreadsheet takes this first character for the beginning of a formula. */
    public static boolean startsFormula(int character) {
        return character == '=' || character == '+' || character == '-' || character == '@';
    }

    /** The cells of a row with commas between them, without the end of the line. Null is an empty cell. */
    public static String row(Stream<? extends @Nullable Object> values) {
        return values.map(value -> value instanceof Number ? value.toString() : cell(Objects.toString(value, "")))
                .collect(Collectors.joining(","));
    }

    /** A cell that no spreadsheet runs. */
    public static String cell(String text) {
        return quoted(inert(text));
    }

    /** A text that no spreadsheet runs, without quotes. */
    public static String inert(String text) {
        return FORMULA.matcher(text).replaceAll("$1'");
    }

    /** A cell with exactly this text, for a file that only a program reads. */
    public static String quoted(String text) {
        return QUOTED.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
