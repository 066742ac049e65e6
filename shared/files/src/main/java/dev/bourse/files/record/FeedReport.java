package dev.bourse.files.record;

import java.util.List;
import java.util.Map;

/**
 * Counts of the records that a feed has read. {@code records} is always the sum of {@code accepted}, {@code notTicks}
 * and {@code rejected}.
 *
 * @param records lines or messages read
 * @param accepted records that became ticks
 * @param ticks ticks read from them, more than {@code accepted} if a record has several
 * @param notTicks valid records that are not trades, by verdict, without zero counts
 * @param rejected rejected records, by verdict, without zero counts
 * @param newestRejections the last rejected records, oldest first, at most {@link RecordCounters#KEPT}
 */
public record FeedReport(
        long records,
        long accepted,
        long ticks,
        Map<RecordVerdict, Long> notTicks,
        Map<RecordVerdict, Long> rejected,
        List<Rejection> newestRejections) {

    /** The number of rejected records. */
    public long rejections() {
        return rejected.values().stream().mapToLong(Long::longValue).sum();
    }
}
