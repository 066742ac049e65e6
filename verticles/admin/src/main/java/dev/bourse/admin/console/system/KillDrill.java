package dev.bourse.admin.console.system;

import dev.bourse.platform.survey.ProcessReport;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether killing a process has lost any messages. It notes all sequences before the kill, and again when the
 * process is back. Nothing is lost if each reader advances from the earlier sequence to the later one without a gap.
 *
 * @param number 1 for the first kill
 * @param user the operator
 * @param target the sequences that the readers must reach. Null while the drill waits for the process
 */
public record KillDrill(
        long number,
        ProcessReport.Self victim,
        String user,
        StreamPositions before,
        @Nullable StreamPositions target,
        KillOutcome outcome) {
    /** Longest wait for the restart, and then for the readers. */
    static final long PATIENCE_MICROS = TimeUnit.MINUTES.toMicros(2);

    /** Begins with the reports from just before the kill. */
    public static KillDrill begin(
            long number, ProcessReport.Self victim, String user, long time, List<ProcessReport> reports) {
        return new KillDrill(
                number,
                victim,
                user,
                StreamPositions.of(time, reports),
                null,
                new KillOutcome(KillOutcome.RECOVERING, 0, List.of(), List.of(), List.of()));
    }

    /** Whether the outcome can still change. */
    public boolean recovering() {
        return outcome.state().equals(KillOutcome.RECOVERING);
    }

    /** The drill after further reports, at a time in microseconds. */
    public KillDrill next(long time, List<ProcessReport> reports) {
        StreamPositions now = StreamPositions.of(time, reports);
        long waited = time - before.time();
        boolean restarted = reports.stream().anyMatch(this::replacesVictim);
        boolean recovered =
                restarted && now.continues(before) && reports.stream().allMatch(ProcessReport::ready);
        StreamPositions goal = target == null && (recovered || waited >= PATIENCE_MICROS) ? now : target;
        List<KillOutcome.Increase> increases = before.increases(reports);
        List<KillOutcome.StreamCount> streams = before.streams().entrySet().stream()
                .map(stream -> count(
                        stream.getKey(), stream.getValue(), Objects.requireNonNullElse(goal, now), now, increases))
                .toList();
        return new KillDrill(
                number,
                victim,
                user,
                before,
                goal,
                new KillOutcome(
                        goal == null ? KillOutcome.RECOVERING : state(time - goal.time(), streams, increases),
                        restarted && outcome.restartMicros() == 0 ? waited : outcome.restartMicros(),
                        streams,
                        increases,
                        SystemMap.analysis(reports).failovers().stream()
                                .filter(failover -> failover.time() >= before.time())
                                .toList()));
    }

    /** Compares groups and start time, not names, because the default name of a process contains its process id. */
    private boolean replacesVictim(ProcessReport report) {
        return report.ready()
                && report.self().groups().equals(victim.groups())
                && report.self().started() > before.time();
    }

    private static String state(
            long waited, List<KillOutcome.StreamCount> streams, List<KillOutcome.Increase> increases) {
        if (streams.stream().anyMatch(stream -> stream.received() + stream.lost() < stream.sent())) {
            return waited < PATIENCE_MICROS ? KillOutcome.RECOVERING : "not-recovered";
        }
        return increases.stream().anyMatch(increase -> increase.kind().equals(MeterKind.LOST.wireName()))
                ? "lost"
                : "nothing-lost";
    }

    /** Counts each partition separately, so that one that is ahead cannot hide one that has stalled. */
    private static KillOutcome.StreamCount count(
            String stream,
            List<StreamPositions.Cursor> start,
            StreamPositions goal,
            StreamPositions now,
            List<KillOutcome.Increase> increases) {
        long sent = 0;
        long passed = 0;
        for (int partition = 0; partition < start.size(); partition++) {
            StreamPositions.Cursor first = start.get(partition);
            long last = Math.max(first.written(), goal.at(stream, partition).written());
            // The last message before the kill counts too, since a reader must not fall behind it.
            long from = Math.max(0, Math.min(first.read(), first.written()) - 1);
            sent += last - from;
            passed += Math.clamp(now.at(stream, partition).read(), from, last) - from;
        }
        long lost = increases.stream()
                .filter(increase -> increase.meter().equals(StreamPositions.gaps(stream)))
                .mapToLong(KillOutcome.Increase::count)
                .sum();
        return new KillOutcome.StreamCount(stream, sent, Math.max(0, passed - lost), lost);
    }
}
