package dev.bourse.admin.console.system;

import dev.bourse.platform.survey.MeterValue;
import dev.bourse.platform.survey.ProcessReport;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws the map of the system. It remembers the processes, so that one that stops answering stays on the map for a
 * while. Not thread-safe.
 */
public final class SystemMap {
    static final String OUTPUTS = "exchange.outputs";
    private static final String LEADER = "exchange.leader";
    private static final String ENGINE = "classification.engine";
    private static final String DATABASE = "gateway.database.connected";
    private static final long REMEMBERED_MICROS = TimeUnit.MINUTES.toMicros(2);

    /** The meters that the processes must report for this package. */
    public static final Set<String> METERS = Stream.concat(
                    Stream.of(
                            OUTPUTS,
                            LEADER,
                            ENGINE,
                            DATABASE,
                            StreamPositions.GATEWAY_OUTPUT,
                            StreamPositions.READER_OUTPUT,
                            StreamPositions.REPORTING),
                    Arrays.stream(MeterKind.values()).flatMap(kind -> kind.meters().stream()))
            .collect(Collectors.toUnmodifiableSet());

    private final Map<String, Seen> seen = new TreeMap<>();

    private record Seen(ProcessReport report, long time) {}

    /** @param safe whether all data of the analysis is fully replicated */
    public record View(
            long time,
            List<ProcessRow> processes,
            List<ExchangeNode> exchange,
            List<ProcessReport.Check> servers,
            List<RunningEngine> engines,
            boolean safe,
            List<ProcessReport.Owner> partitions,
            List<ProcessReport.LastFailover> failovers) {}

    /** @param state {@code ready}, {@code not-ready} or {@code silent} */
    public record ProcessRow(
            String name,
            String state,
            List<String> groups,
            String version,
            long pid,
            long started,
            boolean killable,
            List<ProcessReport.Check> checks) {}

    /** @param sequence the number of its last output */
    public record ExchangeNode(String process, boolean leader, long sequence) {}

    /** A version of an engine in a process. */
    public record RunningEngine(String engine, String version, String process, String state, List<String> details) {}

    /** Draws the map from the answers at a time in microseconds. */
    public View draw(long time, List<ProcessReport> answers, ProcessReport.Check redis) {
        List<ProcessReport> reports = answers.stream()
                .sorted(Comparator.comparing(report -> report.self().name()))
                .toList();
        reports.forEach(report -> seen.put(report.self().name(), new Seen(report, time)));
        seen.values().removeIf(last -> time - last.time() > REMEMBERED_MICROS);
        ProcessReport.Analysis analysis = analysis(reports);
        return new View(
                time,
                seen.values().stream()
                        .map(last -> row(last.report(), reports.contains(last.report())))
                        .toList(),
                reports.stream().flatMap(SystemMap::node).toList(),
                List.of(redis, database(reports)),
                reports.stream().flatMap(SystemMap::engines).toList(),
                analysis.safe(),
                analysis.owners(),
                analysis.failovers());
    }

    /** During a network partition both sides report, so prefer a report from a process that is ready. */
    static ProcessReport.Analysis analysis(List<ProcessReport> reports) {
        return reports.stream()
                .filter(report -> report.analysis() != null)
                .max(Comparator.comparing(ProcessReport::ready))
                .map(ProcessReport::analysis)
                .orElse(new ProcessReport.Analysis(false, List.of(), List.of()));
    }

    private static ProcessRow row(ProcessReport report, boolean answered) {
        ProcessReport.Self self = report.self();
        String state = report.ready() ? "ready" : "not-ready";
        return new ProcessRow(
                self.name(),
                answered ? state : "silent",
                self.groups(),
                self.version(),
                self.pid(),
                self.started(),
                self.killable(),
                answered ? report.checks() : List.of());
    }

    private static Stream<ExchangeNode> node(ProcessReport report) {
        boolean leader = report.named(LEADER).anyMatch(meter -> meter.value() == 1);
        return report.named(OUTPUTS)
                .map(outputs -> new ExchangeNode(report.self().name(), leader, outputs.value()));
    }

    private static Stream<RunningEngine> engines(ProcessReport report) {
        return report.named(ENGINE)
                .filter(meter -> meter.value() == 1)
                .sorted(Comparator.comparing(MeterValue::key))
                .map(meter ->
                        engine(report, meter.labels().getFirst(), meter.labels().getLast()));
    }

    /** An engine's health check has its state, then one line for each detail. Release 0.3.0 has no such check. */
    private static RunningEngine engine(ProcessReport report, String engine, String version) {
        List<String> lines = report.checks().stream()
                .filter(check -> check.name().equals("engine " + engine + " " + version))
                .map(ProcessReport.Check::reason)
                .findFirst()
                .orElse("running")
                .lines()
                .toList();
        return new RunningEngine(
                engine, version, report.self().name(), lines.getFirst(), lines.subList(1, lines.size()));
    }

    private static ProcessReport.Check database(List<ProcessReport> reports) {
        List<MeterValue> gateways =
                reports.stream().flatMap(report -> report.named(DATABASE)).toList();
        long connected = gateways.stream().mapToLong(MeterValue::value).sum();
        return new ProcessReport.Check(
                "PostgreSQL",
                connected > 0 && connected == gateways.size(),
                connected + " of " + gateways.size() + " gateways connected");
    }
}
