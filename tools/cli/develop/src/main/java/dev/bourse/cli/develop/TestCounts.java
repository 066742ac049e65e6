package dev.bourse.cli.develop;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds up the counts of tests that Maven prints for each module. Safe for all threads. */
final class TestCounts {
    /** The line of a single class goes on with its time. */
    private static final Pattern OF_A_MODULE =
            Pattern.compile("Tests run: (\\d+), Failures: (\\d+), Errors: (\\d+), Skipped: (\\d+)$");

    private final long[] sums = new long[4];

    synchronized void read(String line) {
        Matcher counts = OF_A_MODULE.matcher(line);
        if (counts.find()) {
            for (int i = 0; i < sums.length; i++) {
                sums[i] += Long.parseLong(counts.group(i + 1));
            }
        }
    }

    synchronized boolean isEmpty() {
        return sums[0] == 0;
    }

    @Override
    public synchronized String toString() {
        return "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d".formatted(sums[0], sums[1], sums[2], sums[3]);
    }
}
