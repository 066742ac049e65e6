package dev.bourse.files.format;

import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.TickSink;

/** Splits a byte stream into records and parses them. Implementations need not be thread-safe. */
public interface RecordFormat {
    /**
     * Processes the complete records in {@code bytes[from, to)}.
     *
     * @param end whether the stream ends with these bytes
     * @return index of the first byte that was not processed, {@code to} at the end of the stream. If nothing was
     *     processed, the caller must supply more bytes
     */
    int take(byte[] bytes, int from, int to, boolean end, TickSink sink, RecordCounters counters);

    /** The maximum number of contiguous bytes needed to parse a record. */
    int window();

    /** The ID of the trade or cancel being passed to the sink, or 0 if it has none. */
    default long tradeId() {
        return 0;
    }
}
