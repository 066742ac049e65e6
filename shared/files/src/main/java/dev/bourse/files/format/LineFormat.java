package dev.bourse.files.format;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.TickSink;

/** A format with one record per line. Used by one thread. */
public interface LineFormat {
    /**
     * Evaluates the line in {@code bytes[from, to)}, without its line end. Ticks are passed to the sink only if the
     * whole line is valid.
     */
    RecordVerdict line(byte[] bytes, int from, int to, TickSink sink);
}
