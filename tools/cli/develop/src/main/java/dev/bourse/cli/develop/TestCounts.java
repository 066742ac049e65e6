package dev.bourse.cli.develop;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds up the counts of tests that Maven prints for each module, and Node for the page. Safe for all threads. */
final class TestCounts {
    /** The line of a single class goes on with its time. */
    private static final Pattern OF_A_MODULE =
            Pattern.compile("Tests run: (\\d+), Failures: (\\d+), Errors: (\\d+), Skipped: (\\d+)$");

    private static final Pattern OF_NODE = Pattern.compile("^\\S{1,3} (tests|fail|cancelled|skipped) (\\d+)$");
    private static final List<String> WORDS_OF_NODE = List.of("tests", "fail", "cancelled", "skipped");

    private final long[] sums = new long[4];

    synchronized void read(String line) {
        Matcher counts = OF_A_MODULE.matcher(line);
        if (counts.find()) {
            for (int i = 0; i < sums.length; i++) {
                sums[i] += Long.parseLong(counts.group(i + 1));
            }
        }
        Matcher count = OF_NODE.matcher(line);
        if (count.find()) {
            sums[WORDS_OF_NODE.indexOf(count.group(1))] += Long.parseLong(count.group(2));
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
