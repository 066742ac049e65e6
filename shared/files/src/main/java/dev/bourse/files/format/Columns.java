package dev.bourse.files.format;

import dev.bourse.files.record.ByteSearch;

/** Positions of the comma-separated columns in the bytes of a line. Reused for each line by one thread. */
final class Columns {
    private static final int MAX = 64;

    private final int[] commas = new int[MAX + 1];
    private int count;

    /** Finds the columns of {@code bytes[from, to)}. All columns from the 64th on count as one. */
    void split(byte[] bytes, int from, int to) {
        commas[0] = from - 1;
        int found = 0;
        for (int at = from; at < to; at += Long.SIZE) {
            for (long marks = ByteSearch.places(bytes, at, Math.min(to, at + Long.SIZE), ',');
                    marks != 0 && found < MAX - 1;
                    marks &= marks - 1) {
                commas[++found] = at + Long.numberOfTrailingZeros(marks);
            }
        }
        commas[++found] = to;
        count = found;
    }

    int count() {
        return count;
    }

    int from(int column) {
        return commas[column] + 1;
    }

    int to(int column) {
        return commas[column + 1];
    }
}
