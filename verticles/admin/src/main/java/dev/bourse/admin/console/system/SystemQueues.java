package dev.bourse.admin.console.system;

import dev.bourse.platform.survey.ProcessReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The queues, losses, drops and conflation of all processes. */
public record SystemQueues(long time, List<Total> meters) {
    /** @param processes the part of each process, by its name */
    public record Total(String meter, String kind, String meaning, long value, Map<String, Long> processes) {}

    /** Adds up the meters of all processes. */
    public static SystemQueues of(long time, List<ProcessReport> reports) {
        List<Total> totals = new ArrayList<>();
        for (MeterKind kind : MeterKind.values()) {
            kind.meters().forEach(name -> totals.addAll(totals(kind, name, reports)));
        }
        return new SystemQueues(time, totals);
    }

    private static Collection<Total> totals(MeterKind kind, String name, List<ProcessReport> reports) {
        Map<String, Total> byLabels = new TreeMap<>();
        for (ProcessReport report : reports) {
            report.named(name)
                    .forEach(meter -> byLabels.merge(
                            meter.key(),
                            new Total(
                                    meter.key(),
                                    kind.wireName(),
                                    meter.meaning(),
                                    meter.value(),
                                    Map.of(report.self().name(), meter.value())),
                            SystemQueues::sum));
        }
        return byLabels.values();
    }

    private static Total sum(Total left, Total right) {
        Map<String, Long> processes = new TreeMap<>(left.processes());
        processes.putAll(right.processes());
        return new Total(left.meter(), left.kind(), left.meaning(), left.value() + right.value(), processes);
    }
}
