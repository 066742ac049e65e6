package dev.bourse.files.record;

import dev.bourse.market.csv.Csv;

/**
 * A rejected record.
 *
 * @param number number of the line or message in its source, from 1
 * @param verdict reason of the rejection
 * @param excerpt the first characters of the record, with a dot for each one that is not printable ASCII
 */
public record Rejection(long number, RecordVerdict verdict, String excerpt) {
    private static final int EXCERPT = 120;

    /** A rejection of the record that {@code bytes[from, to)} begins with. */
    public static Rejection of(long number, RecordVerdict verdict, byte[] bytes, int from, int to) {
        StringBuilder excerpt = new StringBuilder(EXCERPT);
        for (int index = from; index < to && index - from < EXCERPT; index++) {
            byte character = bytes[index];
            excerpt.append(character >= ' ' && character < 0x7f ? (char) character : '.');
        }
        return new Rejection(number, verdict, excerpt.toString());
    }

    /** Appends {@code number,reason,"text"}, with quotes in the text doubled. */
    public void appendCsv(StringBuilder out) {
        out.append(number).append(',').append(verdict.label()).append(",\"");
        out.append(Csv.inert(excerpt).replace("\"", "\"\"")).append('"');
    }

    @Override
    public String toString() {
        return "record " + number + " " + verdict.label() + ": '" + excerpt + "'";
    }
}
