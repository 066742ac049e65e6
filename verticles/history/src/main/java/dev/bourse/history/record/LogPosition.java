package dev.bourse.history.record;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The position of the history in one partition's log.
 *
 * @param sequence the last batch
 * @param repeats whether the log may have rows that came from an earlier log. Feeds may send ticks again after the
 *     cluster was started again
 */
public record LogPosition(long sequence, boolean repeats) {
    private static final String REPEATS = "r";

    /** The position before the first batch. */
    public static final LogPosition START = new LogPosition(0, false);
    /** The position in a new log. */
    public static final LogPosition RESTARTED = new LogPosition(0, true);

    /** The position after a batch. */
    public LogPosition after(long batch) {
        return new LogPosition(batch, repeats);
    }

    /**
     * Reads the positions of all partitions. Missing ones are at the start.
     *
     * @param created when the logs were created, in milliseconds. Positions in other logs do not count
     */
    public static LogPosition[] parse(String text, int partitions, long created) {
        LogPosition[] positions = new LogPosition[partitions];
        Arrays.fill(positions, text.isEmpty() ? START : RESTARTED);
        int colon = text.indexOf(':');
        if (belongsTo(text, created)) {
            String[] parts = text.substring(colon + 1).split(",");
            for (int partition = 0; partition < Math.min(partitions, parts.length); partition++) {
                String[] fields = parts[partition].split("/");
                positions[partition] = new LogPosition(Long.parseLong(fields[0]), fields[1].equals(REPEATS));
            }
        }
        return positions;
    }

    /** The position in a log that was restored up to the batch {@code fork}, and continues with other batches. */
    public LogPosition restoredTo(long fork) {
        return sequence <= fork ? this : new LogPosition(fork, true);
    }

    /** Whether stored positions refer to the logs that were created at this time. */
    public static boolean belongsTo(String text, long created) {
        return text.startsWith(created + ":");
    }

    /** Writes the positions of all partitions. */
    public static String format(LogPosition[] positions, long created) {
        return Arrays.stream(positions)
                .map(position -> position.sequence + "/" + (position.repeats ? REPEATS : "n"))
                .collect(Collectors.joining(",", created + ":", ""));
    }
}
