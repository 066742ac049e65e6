package dev.bourse.web.stream;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.SignalBatch;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reader's position in the signal logs of all partitions. It contains only values from those logs, so it is valid on
 * every web process and after a restart. Mutable, and used by one thread at a time.
 */
final class SignalCursor {
    private static final Pattern POSITION = Pattern.compile("([0-9]{1,18})(?:-([0-9]{1,9}))?");
    private static final Pattern STAMP = Pattern.compile("([0-7][0-9a-f]{15})(?:-([1-9][0-9]{0,8}))?");

    private final long[] batches;
    private final int[] unread;
    private final long losses;
    private long stamp;

    /** The position after these batches, one for each partition. */
    SignalCursor(long[] batches, long stamp, long losses) {
        this.losses = losses;
        this.batches = batches;
        this.unread = new int[batches.length];
        this.stamp = stamp;
    }

    /** Parses the result of {@link #toString}. Empty if the string is malformed or truncated. */
    static Optional<SignalCursor> parse(String text) {
        String[] parts = text.split("\\.", -1);
        int partitions = parts.length - 1;
        Matcher end = STAMP.matcher(parts[partitions]);
        if (partitions == 0 || !end.matches()) {
            return Optional.empty();
        }
        SignalCursor cursor = new SignalCursor(
                new long[partitions],
                HexFormat.fromHexDigitsToLong(end.group(1)),
                end.group(2) == null ? 0 : Long.parseLong(end.group(2)));
        for (int partition = 0; partition < partitions; partition++) {
            Matcher position = POSITION.matcher(parts[partition]);
            if (!position.matches()) {
                return Optional.empty();
            }
            cursor.batches[partition] = Long.parseLong(position.group(1));
            cursor.unread[partition] = position.group(2) == null ? 0 : Integer.parseInt(position.group(2));
        }
        return Optional.of(cursor);
    }

    /** The number of losses that an operator had accepted when this reader started. */
    long losses() {
        return losses;
    }

    int partitions() {
        return batches.length;
    }

    /** The sequence of the last batch that was read at least in part. */
    long started(int partition) {
        return batches[partition];
    }

    /** The sequence of the last batch that was read completely. */
    long completed(int partition) {
        return batches[partition] - (unread[partition] > 0 ? 1 : 0);
    }

    /**
     * The latest publication time of the batches that were read, in nanoseconds since 1970. A log that was deleted or
     * restored reuses sequences, which this time reveals.
     */
    long stamp() {
        return stamp;
    }

    /** The index of the first unread signal in a partition's next batch. */
    int firstUnread(SignalBatch batch) {
        int left = unread[batch.header().partition()];
        return left == 0 ? 0 : Math.max(0, batch.size() - left);
    }

    /** Moves past the signal with this index. */
    void advance(SignalBatch batch, int index) {
        BatchHeader header = batch.header();
        batches[header.partition()] = header.sequence();
        unread[header.partition()] = batch.size() - index - 1;
        stamp = Math.max(stamp, header.publishedNanos());
    }

    /** The form that clients see. It needs no escaping in JSON or URLs. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int partition = 0; partition < batches.length; partition++) {
            text.append(batches[partition]);
            if (unread[partition] > 0) {
                text.append('-').append(unread[partition]);
            }
            text.append('.');
        }
        return text.append(HexFormat.of().toHexDigits(stamp))
                .append(losses == 0 ? "" : "-" + losses)
                .toString();
    }
}
