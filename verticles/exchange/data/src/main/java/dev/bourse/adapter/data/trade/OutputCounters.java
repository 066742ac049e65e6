package dev.bourse.adapter.data.trade;

import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import java.nio.charset.StandardCharsets;

/** Counts each output of the exchange once, even if it is read again. One thread counts, any thread may report. */
public final class OutputCounters {
    private final RecordCounters counters;
    private long counted;

    /** Adds the outputs to these counters. */
    public OutputCounters(RecordCounters counters) {
        this.counters = counters;
    }

    /** All counts so far. */
    public FeedReport report() {
        return counters.report();
    }

    /** @param text description of a rejected match, otherwise empty */
    void count(long number, RecordVerdict verdict, String text) {
        if (number > counted) {
            counted = number;
            counters.ticks(verdict == RecordVerdict.ACCEPTED ? 1 : 0);
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            counters.count(verdict, bytes, 0, bytes.length);
        }
    }
}
