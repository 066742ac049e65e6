package dev.bourse.chaos;

import java.util.List;
import java.util.Map;

/**
 * The result of a run with the exchange.
 *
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
        long commands,
        long outputs,
        long changes,
        long repeated,
        long lost,
        long doubled,
        Map<String, List<Long>> stalls,
        List<String> faults) {
    ExchangeResult {
        faults = List.copyOf(faults);
    }

    /** The figures in one line. */
    String summary() {
        return "%d commands, %d outputs, %d repeated, %d lost, %d answered twice, %d changes of readers%s"
                .formatted(
                        commands,
                        outputs,
                        repeated,
                        lost,
                        doubled,
                        changes,
                        StallReport.text("without service", stalls));
    }
}
