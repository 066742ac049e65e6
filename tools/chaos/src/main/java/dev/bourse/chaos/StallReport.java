package dev.bourse.chaos;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats durations of stalls: a few are listed. For many, the median, the 99th percentile and the maximum are shown.
 */
final class StallReport {
    private static final int FEW = 10;

    private StallReport() {}

    /** A line for the stalls of each fault, to be appended to another one. */
    static String text(String label, Map<String, List<Long>> stalls) {
        return stalls.entrySet().stream()
                .map(stall -> "\n  " + label + " after " + stall.getKey() + ": " + text(stall.getValue()))
                .collect(Collectors.joining());
    }

    static String text(List<Long> millis) {
        if (millis.size() <= FEW) {
            return millis.stream().map(String::valueOf).collect(Collectors.joining(" ")) + " ms";
        }
        List<Long> sorted = millis.stream().sorted().toList();
        return "%d times, p50 %d, p99 %d, max %d ms"
                .formatted(sorted.size(), quantile(sorted, 0.5), quantile(sorted, 0.99), sorted.getLast());
    }

    /** The smallest value that a share of all values does not exceed. */
    private static long quantile(List<Long> sorted, double share) {
        return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
    }
}
