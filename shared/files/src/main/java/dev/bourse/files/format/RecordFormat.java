package dev.bourse.files.format;

import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.TickSink;

/** Splits a stream of bytes into records, and evaluates each of them. Used by one thread. */
public interface RecordFormat {
    /**
     * Processes the complete records in {@code bytes[from, to)}.
     *
     * @param end whether the stream ends with these bytes
     * @return index of the first byte that was not processed, {@code to} at the end of the stream. If nothing was
     *     processed, the format needs more bytes at once
     */
    int take(byte[] bytes, int from, int to, boolean end, TickSink sink, RecordCounters counters);

    /** Maximum number of bytes that the format needs at once. */
    int window();

    /** The id of the trade or the cancel that the sink is receiving, 0 if it has none. */
    default long tradeId() {
        return 0;
    }
}
