package dev.bourse.files.format;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.TickSink;

/** A format with one record per line. Implementations need not be thread-safe. */
public interface LineFormat {
    /**
     * Parses the line in {@code bytes[from, to)}, excluding the line terminator. Ticks are passed to the sink only if
     * the whole line is valid.
     */
    RecordVerdict line(byte[] bytes, int from, int to, TickSink sink);
}
