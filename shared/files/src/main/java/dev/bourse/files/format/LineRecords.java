package dev.bourse.files.format;

import dev.bourse.files.record.ByteSearch;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.TickSink;

/**
 * Splits a stream into lines that end with LF or CR LF. The last line may have no end. A line above the limit is
 * rejected and skipped while it arrives, so memory use stays within the limit.
 */
public final class LineRecords implements RecordFormat {
    private final LineFormat format;
    private final int longest;
    private boolean skipping;

    /** @param longest maximum length of a line in bytes, without its end */
    public LineRecords(LineFormat format, int longest) {
        this.format = format;
        this.longest = longest;
    }

    @Override
    public int window() {
        return longest + 2;
    }

    @Override
    public int take(byte[] bytes, int from, int to, boolean end, TickSink sink, RecordCounters counters) {
        int start = from;
        while (start < to) {
            int lineEnd = ByteSearch.find(bytes, start, to, '\n');
            if (lineEnd == to && !end) {
                return unfinished(bytes, start, to, counters);
            }
            if (skipping) {
                skipping = false;
            } else {
                evaluate(bytes, start, lineEnd, sink, counters);
            }
            start = lineEnd + 1;
        }
        return to;
    }

    private int unfinished(byte[] bytes, int start, int to, RecordCounters counters) {
        if (!skipping && to - start <= longest + 1) {
            return start;
        }
        if (!skipping) {
            counters.count(RecordVerdict.TOO_LONG, bytes, start, to);
            skipping = true;
        }
        return to;
    }

    private void evaluate(byte[] bytes, int start, int lineEnd, TickSink sink, RecordCounters counters) {
        int to = lineEnd > start && bytes[lineEnd - 1] == '\r' ? lineEnd - 1 : lineEnd;
        RecordVerdict verdict = to == start
                ? RecordVerdict.BLANK
                : to - start > longest ? RecordVerdict.TOO_LONG : format.line(bytes, start, to, sink);
        counters.count(verdict, bytes, start, to);
    }
}
