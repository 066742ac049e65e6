package dev.bourse.market.message;

/**
 * The header of every batch.
 *
 * @param partition the partition of all entries
 * @param epoch the epoch of the owner that sent the batch. Receivers drop batches with a lower epoch than the highest
 *     one so far
 * @param sequence 1, 2, 3, ... without gaps in the whole stream. A new owner continues the sequences of its predecessor
 * @param watermark milliseconds since 1970. Events before this time are late
 * @param ingestedNanos time at which the oldest tick of this batch entered the data stage, in nanoseconds since 1970
 * @param publishedNanos time at which this batch left its stage, in nanoseconds since 1970
 */
public record BatchHeader(
        int partition, long epoch, long sequence, long watermark, long ingestedNanos, long publishedNanos) {}
