package dev.bourse.marketdata.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Divides the instruments among the groups of the feed. Sector 0 has all instruments that no other sector names. */
public final class FeedSectors {

    /** The largest number of sectors, with sector 0. */
    public static final int MAX = 32;

    private static final Pattern DEFINITION = Pattern.compile("([a-z0-9-]{1,16}):(\\S+)");

    private final List<String> names = new ArrayList<>();
    private final List<List<String>> symbols = new ArrayList<>();

    /**
     * @param definitions the sectors from 1, such as {@code banks:BANK*+JPM}. A star at the end stands for any text
     * @throws IllegalArgumentException if a definition is wrong
     */
    public FeedSectors(List<String> definitions) {
        if (definitions.size() >= MAX) {
            throw new IllegalArgumentException(
                    "must have at most " + (MAX - 1) + " sectors, but has " + definitions.size());
        }
        names.add(definitions.isEmpty() ? "all" : "other");
        symbols.add(List.of());
        for (String definition : definitions) {
            Matcher parts = DEFINITION.matcher(definition);
            if (!parts.matches() || names.contains(parts.group(1))) {
                throw new IllegalArgumentException(
                        "'" + definition + "' is not a sector, expected a unique name of up to 16"
                                + " lowercase letters with its symbols, such as banks:BANK*+JPM");
            }
            names.add(parts.group(1));
            symbols.add(List.of(parts.group(2).split("\\+")));
        }
    }

    /** The number of sectors, with sector 0. */
    public int count() {
        return names.size();
    }

    /** The first sector that names a symbol, otherwise 0. */
    int of(String symbol) {
        return IntStream.range(1, count())
                .filter(sector -> symbols.get(sector).stream().anyMatch(pattern -> matches(pattern, symbol)))
                .findFirst()
                .orElse(0);
    }

    String name(int sector) {
        return names.get(sector);
    }

    /** Equal in all processes with the same definitions. */
    int hash() {
        return symbols.hashCode();
    }

    private static boolean matches(String pattern, String symbol) {
        return pattern.endsWith("*")
                ? symbol.startsWith(pattern.substring(0, pattern.length() - 1))
                : symbol.equals(pattern);
    }
}
