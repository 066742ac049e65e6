package dev.bourse.data;

import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Copies the counts of a feed to the metrics {@code feed.records}, by verdict, and {@code feed.ticks}. */
final class FeedMetrics {
    private final String feed;
    private final Telemetry telemetry;
    private final Counter ticks;
    /** The counts of an earlier feed with this name, by counter. */
    private final Map<Counter, Long> before = new HashMap<>();

    private final Map<RecordVerdict, Counter> records = new EnumMap<>(RecordVerdict.class);

    FeedMetrics(String feed, Telemetry telemetry) {
        this.feed = feed;
        this.telemetry = telemetry;
        this.ticks = telemetry.counter("feed.ticks", "Ticks read by a feed", "feed", feed);
    }

    /** Adds the counts since the last call. */
    void update(FeedReport report) {
        raise(ticks, report.ticks());
        raise(of(RecordVerdict.ACCEPTED), report.accepted());
        report.notTicks().forEach((verdict, count) -> raise(of(verdict), count));
        report.rejected().forEach((verdict, count) -> raise(of(verdict), count));
    }

    private Counter of(RecordVerdict verdict) {
        return records.computeIfAbsent(
                verdict,
                key -> telemetry.counter(
                        "feed.records", "Records read by a feed, by result", "feed", feed, "verdict", key.label()));
    }

    private void raise(Counter counter, long to) {
        long earlier = before.computeIfAbsent(counter, Counter::count);
        counter.add(Math.max(0, earlier + to - counter.count()));
    }
}
