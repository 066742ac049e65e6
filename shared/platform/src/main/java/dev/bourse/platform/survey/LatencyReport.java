package dev.bourse.platform.survey;

import dev.bourse.platform.latency.Distribution;
import java.util.List;

/** The latencies of the hops that end in a process, and the requested meters. */
public record LatencyReport(List<HopLatency> hops, List<MeterValue> meters) {
    /** @param late messages above the threshold since the start of the process */
    public record HopLatency(String hop, Distribution latencies, long thresholdNanos, long late) {}
}
