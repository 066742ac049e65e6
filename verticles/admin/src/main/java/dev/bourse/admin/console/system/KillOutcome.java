package dev.bourse.admin.console.system;

import dev.bourse.platform.survey.ProcessReport;
import java.util.List;

/**
 * What happened after a process was killed.
 *
 * @param state {@code recovering}, and then {@code nothing-lost}, {@code lost} or {@code not-recovered}
 * @param restartMicros time until the process was seen ready again, 0 if it was not
 * @param increases the counters of losses and drops that have grown since the kill
 */
public record KillOutcome(
        String state,
        long restartMicros,
        List<StreamCount> streams,
        List<Increase> increases,
        List<ProcessReport.LastFailover> failovers) {
    static final String RECOVERING = "recovering";

    /**
     * The messages of a stream from the kill until the recovery, by their sequences.
     *
     * @param lost those that a reader had to skip. All others that were not received are still missing
     */
    public record StreamCount(String stream, long sent, long received, long lost) {}

    /** The growth of a counter in a process. */
    public record Increase(String process, String meter, String kind, String meaning, long count) {}
}
