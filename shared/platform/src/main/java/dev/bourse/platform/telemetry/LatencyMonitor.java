package dev.bourse.platform.telemetry;

import dev.bourse.platform.latency.Breach;
import dev.bourse.platform.latency.BurstWindows;
import dev.bourse.platform.latency.FlowHop;
import dev.bourse.platform.latency.TrafficRecorder;
import dev.bourse.platform.survey.LatencyReport;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Watches the hops of ticks and orders in a process: latencies, bursts and late messages. Safe for all threads. */
public final class LatencyMonitor {
    private final Telemetry telemetry;
    private final HopSummaries summaries;
    private final LongSupplier nanoTime;
    private final Map<FlowHop, WatchedHop> hops = new ConcurrentHashMap<>();
    private final TrafficRecorder traffic = new TrafficRecorder();
    private LatencyThresholds thresholds = LatencyThresholds.DEFAULT;

    /** The offset from {@link #nanoTime} to the time of day. Cached, because reading the time of day may allocate. */
    private volatile long offsetNanos;

    LatencyMonitor(Telemetry telemetry, HopSummaries summaries, LongSupplier nanoTime) {
        this.telemetry = telemetry;
        this.summaries = summaries;
        this.nanoTime = nanoTime;
    }

    synchronized Hop hop(String name) {
        return FlowHop.of(name)
                .<Hop>map(hop -> hops.computeIfAbsent(hop, WatchedHop::new))
                .orElseGet(() -> summaries.hop(name));
    }

    /** Changes the thresholds. */
    public synchronized void change(LatencyThresholds next) {
        thresholds = next;
        hops.forEach((hop, watched) -> watched.thresholdNanos = next.nanos(hop));
    }

    /** Drops old latencies and completes breaches. Call it at the start and then each second. */
    public void tick(Clock clock) {
        long now = clock.nanos();
        offsetNanos = now - nanoTime.getAsLong();
        summaries.slice();
        traffic.collect(now);
    }

    /** The latencies of each hop in the given recent period, which is at most a minute. */
    public List<LatencyReport.HopLatency> latencies(Duration recent) {
        return hops.values().stream()
                .map(watched -> new LatencyReport.HopLatency(
                        watched.hop.wireName(),
                        watched.histogram.read(recent.toNanos()).recent(),
                        watched.thresholdNanos,
                        watched.late.count()))
                .toList();
    }

    /** The items of a hop in consecutive windows. Empty if the hop does not end in this process. */
    public List<Integer> bursts(String hop, long firstWindow, int windows) {
        return FlowHop.of(hop)
                .map(hops::get)
                .map(watched -> watched.bursts.counts(firstWindow, windows))
                .orElse(List.of());
    }

    /** The kept breaches, newest first. */
    public List<Breach> breaches() {
        return traffic.breaches();
    }

    private final class WatchedHop implements Hop {
        private final FlowHop hop;
        private final RecentHistogram histogram;
        private final BurstWindows bursts = new BurstWindows();
        private final Counter late;
        private volatile long thresholdNanos;

        WatchedHop(FlowHop hop) {
            this.hop = hop;
            histogram = summaries.hop(hop.wireName());
            late = telemetry.counter(
                    "hop.late", "Messages that exceeded their hop's latency threshold", "hop", hop.wireName());
            thresholdNanos = thresholds.nanos(hop);
        }

        @Override
        public void record(long nanos) {
            record(nanos, 1, NO_PARTITION, 0);
        }

        @Override
        public void record(long nanos, int items, int partition, long sequence) {
            long now = nanoTime.getAsLong() + offsetNanos;
            histogram.record(nanos);
            bursts.add(now, items);
            long number = traffic.record(hop, now, Math.max(0, nanos), items, partition, sequence);
            long threshold = thresholdNanos;
            if (nanos > threshold) {
                late.increment();
                traffic.trigger(number, now, threshold);
            }
        }
    }
}
