package dev.bourse.files;

import dev.bourse.files.layout.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How a file with separated values is written. It is found from the first lines, of which some may be titles or broken.
 *
 * @param skipped lines before the first row, the header included
 * @param names of the columns, numbers if there is no header
 * @param aligned whether any number of spaces separates two cells
 */
record CsvDialect(char separator, char quote, int skipped, List<String> names, boolean aligned) {
    private static final List<Character> SEPARATORS = List.of(',', '\t', ';', '|', ' ');

    private static final int LINES = 100;
    private static final Pattern VALUE = Pattern.compile("[-+$]?\\d[-+\\d.,:/ TZ]*");

    /** @throws IllegalArgumentException if the text is not the beginning of a table */
    static CsvDialect of(String head) {
        List<String> lines = head.lines().limit(LINES).toList();
        char quote = !head.contains("\"")
                        && Pattern.compile("(?m)(^|[,;\t|])'[^'\n]*'([,;\t|]|$)")
                                .matcher(head)
                                .find()
                ? '\''
                : '"';
        char separator =
                Collections.max(SEPARATORS, Comparator.comparingLong(candidate -> plainCells(lines, candidate, quote)));
        boolean aligned = separator == ' ' && head.indexOf(quote) < 0 && isAligned(lines);
        List<List<String>> rows = lines.stream()
                .map(line -> aligned ? words(line) : split(line, separator, quote))
                .toList();
        int[] widths = IntStream.range(0, lines.size())
                .filter(line -> !isComment(lines.get(line)))
                .map(line -> rows.get(line).size())
                .filter(width -> width > 1)
                .sorted()
                .toArray();
        Optional<CsvDialect> table = widths.length == 0 || head.contains("\0")
                ? Optional.empty()
                : table(lines, rows, widths[widths.length / 2], separator, quote);
        return table.map(found -> new CsvDialect(separator, quote, found.skipped, found.names, aligned))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the format is unknown, expected CSV, JSON, Parquet, Feather, DBN, LOBSTER or ITCH"
                                + " 5.0, optionally compressed as gz, zst, xz or zip"));
    }

    /** Scores a separator by the number of cells that are a single number or time. A space is only the last resort. */
    private static long plainCells(List<String> lines, char separator, char quote) {
        long count = lines.stream()
                .filter(line -> !isComment(line))
                .map(line -> split(line, separator, quote))
                .filter(cells -> cells.size() > 1)
                .flatMap(List::stream)
                .filter(VALUE.asMatchPredicate())
                .count();
        return separator == ' ' ? Math.min(1, count) : count;
    }

    /** Titles and comments can stand before the table. Its header is the last wide line before the first values. */
    private static Optional<CsvDialect> table(
            List<String> lines, List<List<String>> rows, int width, char separator, char quote) {
        Optional<CsvDialect> withHeader = Optional.empty();
        for (int line = 0; line < rows.size(); line++) {
            List<String> cells = rows.get(line);
            boolean comment = isComment(lines.get(line));
            // pandas numbers columns that have no names.
            boolean numbers = String.join(",", cells).matches(",?0,1,2(,[0-9]{1,2})*");
            if (numbers || (comment ? cells.size() != width : 2 * cells.size() <= width)) {
                continue;
            }
            boolean values = cells.stream().anyMatch(cell -> VALUE.matcher(cell).matches());
            if (!values && 2 * Collections.frequency(cells, "") <= cells.size()) {
                withHeader = Optional.of(new CsvDialect(separator, quote, line + 1, withoutEmptyEnd(cells), false));
                if (!comment && cells.size() >= width) {
                    break;
                }
            } else if (values && !comment) {
                return Optional.of(
                        withHeader.orElse(new CsvDialect(separator, quote, line, Row.numbered(width), false)));
            }
        }
        return withHeader;
    }

    /**
     * Whether spaces align the columns. Two spaces could also mean an empty cell, but then some lines have fewer words.
     */
    private static boolean isAligned(List<String> lines) {
        List<String> table = lines.stream().filter(line -> !isComment(line)).toList();
        return table.stream().anyMatch(line -> line.startsWith(" ") || line.contains("  "))
                && table.stream().map(line -> words(line).size()).distinct().count() == 1;
    }

    private static List<String> words(String line) {
        return List.of(line.strip().split(" +"));
    }

    private static List<String> withoutEmptyEnd(List<String> names) {
        return names.getLast().isEmpty() ? withoutEmptyEnd(names.subList(0, names.size() - 1)) : List.copyOf(names);
    }

    private static boolean isComment(String line) {
        return line.isBlank() || line.startsWith("#") || line.startsWith("sep=");
    }

    private static List<String> split(String line, char separator, char quote) {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (int index = 0; index < line.length(); index++) {
            char character = line.charAt(index);
            if (character == quote) {
                quoted = !quoted;
            } else if (character == separator && !quoted) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else {
                cell.append(character);
            }
        }
        cells.add(cell.toString().strip());
        return cells;
    }

    /** The cells of the first lines of a text. */
    List<List<String>> firstLines(String head, int count) {
        return head.lines()
                .limit(count)
                .map(line -> split(line, separator, quote))
                .toList();
    }

    /** This dialect with a header of several lines. */
    CsvDialect withHeader(int lines, List<String> firstLine) {
        return new CsvDialect(separator, quote, lines, firstLine, false);
    }

    /** Whether a quote that is not closed has made further rows a part of this one. */
    boolean hasSwallowedRows(Row row) {
        return row.hasLineBreak() && row.count(separator) >= names.size() - 1;
    }

    @Override
    public String toString() {
        return "CSV with " + (aligned ? "aligned columns" : separator == '\t' ? "tabs" : "'" + separator + "'")
                + (names.equals(Row.numbered(names.size()))
                        ? ", no header, from line " + (skipped + 1)
                        : ", header in line " + skipped);
    }
}
