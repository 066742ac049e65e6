package dev.bourse.crashtest.report;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts values into HTML or XML. They come from a program that may print anything. */
final class Markup {
    private static final Pattern PLACE = Pattern.compile("\\{}");

    /** The colours of a terminal, and the characters that XML forbids. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("\\e\\[[0-9;]*[A-Za-z]|[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}&&[^\\n\\t]]");

    private Markup() {}

    /** Replaces each pair of braces by the next value, escaped. */
    static String fill(String template, Object... values) {
        Queue<Object> left = new ArrayDeque<>(List.of(values));
        return PLACE.matcher(template)
                .replaceAll(_ -> Matcher.quoteReplacement(escape(left.remove().toString())));
    }

    static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("");
    }

    private static String escape(String text) {
        return printable(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
