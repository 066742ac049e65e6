package dev.bourse.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of a run with the exchange.
 *
 * @param name name of the scenario
 * @param commands commands that clients sent
 * @param outputs outputs of these commands
 * @param changes number of times that readers changed to another node
 * @param repeated commands that were already applied when a client repeated them
 * @param lost commands whose answer contains outputs that the readers did not receive
 * @param doubled commands that were answered twice
 * @param stalls longest time without an answer in milliseconds, for each injected fault
 * @param faults differences from the expected result, one sentence each
 */
record ExchangeResult(
        String name,
        long commands,
        long outputs,
        long changes,
        long repeated,
        long lost,
        long doubled,
        Map<String, List<Long>> stalls,
        List<String> faults) {
    private static final String FORM = "%-22s %-6s %9s %9s %9s %5s %8s %8s  %s";

    ExchangeResult {
        faults = List.copyOf(faults);
    }

    /** A run that could not be completed. */
    static ExchangeResult failed(String name, Exception failure) {

        return new ExchangeResult(name, 0, 0, 0, 0, 0, 0, Map.of(), List.of(String.valueOf(failure)));
    }

    boolean good() {
        return faults.isEmpty();
    }

    /** The results as a table, followed by the faults. */
    static List<String> table(List<ExchangeResult> results) {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                FORM,
                "SCENARIO",
                "RESULT",
                "ORDERS",
                "OUTPUTS",
                "REPEATED",
                "LOST",
                "DOUBLED",
                "CHANGES",
                "WITHOUT SERVICE"));
        results.forEach(result -> lines.add(result.row()));
        results.forEach(result -> result.faults().forEach(fault -> lines.add(result.name() + ": " + fault)));
        return lines;
    }

    private String row() {
        return String.format(
                Locale.ROOT,
                FORM,
                name,
                good() ? "exact" : "WRONG",
                commands,
                outputs,
                repeated,
                lost,
                doubled,
                changes,
                stalls.entrySet().stream()
                        .map(stall -> stall.getKey() + " " + StallReport.text(stall.getValue()))
                        .collect(Collectors.joining("; ")));
    }
}
