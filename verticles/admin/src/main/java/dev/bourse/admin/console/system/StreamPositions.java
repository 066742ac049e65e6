package dev.bourse.admin.console.system;

import dev.bourse.platform.survey.MeterValue;
import dev.bourse.platform.survey.ProcessReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sequences of all streams at one moment, and the counts of what was lost or dropped until then.
 *
 * @param time microseconds since 1970
 * @param streams the position of each partition of a stream, by the stream's name
 * @param counts the counts that are not 0, by the run of their process and the meter's key
 */
public record StreamPositions(long time, Map<String, List<Cursor>> streams, Map<String, Long> counts) {
    static final String GATEWAY_OUTPUT = "gateway.model.applied";
    static final String READER_OUTPUT = "reader.output";
    static final String REPORTING = "reporting.writing";

    /** The last sequence at the source of a stream, and at its slowest reader. */
    public record Cursor(long written, long read) {}

    static StreamPositions of(long time, List<ProcessReport> reports) {
        Map<String, List<Cursor>> streams = new TreeMap<>();
        Map<String, Long> counts = new TreeMap<>();
        long outputs = reports.stream()
                .flatMap(report -> report.named(SystemMap.OUTPUTS))
                .mapToLong(MeterValue::value)
                .max()
                .orElse(0);
        for (ProcessReport report : reports) {
            for (MeterValue meter : report.meters()) {
                reader(meter)
                        .filter(reader -> !standsBy(reader, report))
                        .ifPresent(reader -> streams.merge(
                                "outputs to " + reader,
                                List.of(new Cursor(outputs, meter.value())),
                                StreamPositions::slower));
                if (meter.value() > 0 && kind(meter).isPresent()) {
                    counts.put(key(report, meter), meter.value());
                }
            }
        }
        Map<String, List<ProcessReport.Owner>> owners = SystemMap.analysis(reports).owners().stream()
                .collect(Collectors.groupingBy(ProcessReport.Owner::group));
        List<ProcessReport.Owner> logs = Objects.requireNonNullElse(owners.remove("data"), List.of());
        owners.forEach((group, readers) -> streams.put(
                "batches to " + group,
                readers.stream()
                        .map(reader -> new Cursor(logs.get(reader.partition()).applied(), reader.applied()))
                        .toList()));
        return new StreamPositions(time, streams, counts);
    }

    /** A stream that nobody reports is at 0. */
    Cursor at(String stream, int partition) {
        List<Cursor> partitions = streams.getOrDefault(stream, List.of());
        return partition < partitions.size() ? partitions.get(partition) : new Cursor(0, 0);
    }

    /** Whether each stream's source has reached at least its earlier sequence. */
    boolean continues(StreamPositions earlier) {
        return earlier.streams.entrySet().stream()
                .allMatch(stream -> IntStream.range(0, stream.getValue().size())
                        .allMatch(partition -> at(stream.getKey(), partition).written()
                                >= stream.getValue().get(partition).written()));
    }

    /** What the processes have lost or dropped after this moment. A restarted process counts from 0. */
    List<KillOutcome.Increase> increases(List<ProcessReport> reports) {
        List<KillOutcome.Increase> increases = new ArrayList<>();
        for (ProcessReport report : reports) {
            for (MeterValue meter : report.meters()) {
                long more = meter.value() - counts.getOrDefault(key(report, meter), 0L);
                kind(meter)
                        .filter(kind -> more > 0)
                        .ifPresent(kind -> increases.add(new KillOutcome.Increase(
                                report.self().name(), meter.key(), kind.wireName(), meter.meaning(), more)));
            }
        }
        return increases;
    }

    /** The key of the meter in which the readers of a stream count the sequences that they had to skip. */
    static String gaps(String stream) {
        return switch (stream) {
            case "batches to state" -> "batches.lost ticks";
            case "batches to classification" -> "batches.lost states";
            case "outputs to gateway" -> "gateway.outputs.missed";
            default -> stream.replace("outputs to", "reader.outputs.missed");
        };
    }

    private static Optional<String> reader(MeterValue meter) {
        return switch (meter.name()) {
            case SystemMap.OUTPUTS -> Optional.of("exchange nodes");
            case GATEWAY_OUTPUT -> Optional.of("gateway");
            case READER_OUTPUT -> Optional.of(meter.labels().getFirst());
            default -> Optional.empty();
        };
    }

    /** Only one reporting process reads the exchange's outputs. The others are on standby. */
    private static boolean standsBy(String reader, ProcessReport report) {
        return reader.equals("reporting") && report.named(REPORTING).allMatch(writing -> writing.value() == 0);
    }

    private static List<Cursor> slower(List<Cursor> left, List<Cursor> right) {
        return left.getFirst().read() <= right.getFirst().read() ? left : right;
    }

    private static Optional<MeterKind> kind(MeterValue meter) {
        return Stream.of(MeterKind.LOST, MeterKind.DROPPED)
                .filter(kind -> kind.meters().contains(meter.name()))
                .findFirst();
    }

    private static String key(ProcessReport report, MeterValue meter) {
        return report.self().run() + " " + meter.key();
    }
}
