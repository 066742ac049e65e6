package dev.bourse.admin.console.system;

import dev.bourse.platform.latency.Distribution;
import dev.bourse.platform.latency.FlowHop;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.survey.LatencyReport;
import dev.bourse.platform.survey.MeterValue;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The latency of each hop in the last seconds, over all processes. */
public record SystemLatency(long time, int seconds, List<HopRow> hops) {
    /** The meter of the messages lost at a hop. A command that is lost anywhere counts as lost for its whole path. */
    private static final Map<FlowHop, String> LOSSES = Map.of(
            FlowHop.COMMAND,
            "gateway.commands.unanswered",
            FlowHop.TO_MARKET_DATA,
            "reader.outputs.missed marketdata",
            FlowHop.MARKET_DATA,
            "marketdata.trades.untold",
            FlowHop.DATA,
            "data.shed",
            FlowHop.APPEND,
            "data.log.gone",
            FlowHop.TO_STATE,
            "batches.lost ticks",
            FlowHop.TO_CLASSIFICATION,
            "batches.lost states");

    /**
     * @param messages the messages of the last seconds
     * @param late messages above the threshold, since the start of the processes
     * @param lost what has not passed the hop, since the start of the processes
     */
    public record HopRow(
            String hop, String flow, String kind, String meaning, long messages, Nanos nanos, long late, long lost) {}

    /** The quantiles are 0 if there was no message. */
    public record Nanos(long p50, long p99, long max, long threshold) {}

    /** Leaves out the hops that no process has. */
    public static SystemLatency of(long time, int seconds, List<LatencyReport> reports) {
        return new SystemLatency(
                time,
                seconds,
                Arrays.stream(FlowHop.values())
                        .flatMap(hop -> row(hop, reports).stream())
                        .toList());
    }

    private static Optional<HopRow> row(FlowHop hop, List<LatencyReport> reports) {
        List<LatencyReport.HopLatency> parts = reports.stream()
                .flatMap(report -> report.hops().stream())
                .filter(part -> part.hop().equals(hop.wireName()))
                .toList();
        Distribution all = Distribution.sum(
                parts.stream().map(LatencyReport.HopLatency::latencies).toList());
        long late = parts.stream().mapToLong(LatencyReport.HopLatency::late).sum();
        long lost = reports.stream()
                .flatMap(report -> report.meters().stream())
                .filter(meter -> meter.key().equals(LOSSES.get(hop)))
                .mapToLong(MeterValue::value)
                .sum();
        return parts.stream()
                .map(LatencyReport.HopLatency::thresholdNanos)
                .min(Long::compare)
                .map(threshold -> new HopRow(
                        hop.wireName(),
                        Fields.wireName(hop.flow()),
                        Fields.wireName(hop.kind()),
                        hop.meaning(),
                        all.count(),
                        new Nanos(all.quantile(0.5), all.quantile(0.99), all.quantile(1), threshold),
                        late,
                        lost));
    }
}
