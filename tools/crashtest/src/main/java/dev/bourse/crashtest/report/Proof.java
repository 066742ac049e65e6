package dev.bourse.crashtest.report;

import dev.bourse.crashtest.report.RunTimeline.Lane;
import dev.bourse.crashtest.report.RunTimeline.Line;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Evidence;
import dev.bourse.crashtest.verdict.RecordedCall;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Picks the few rows of a timeline that prove a finding. */
final class Proof {
    private static final int MAX_ROWS = 12;
    private static final int MAX_PRINTED = 2;
    private static final int AFTERMATH = 4;
    private static final long LOG_DELAY_MICROS = 2_000_000;
    private static final Pattern TROUBLE = Pattern.compile("(?i)error|exception|warn|fail|unable|could not");

    private Proof() {}

    /**
     * The faults with their requests, what has happened to the finding's orders, and what the program said about it.
     */
    static List<Line> of(List<Line> timeline, ShrunkFailure failure) {
        CrashFinding finding = failure.finding();
        Evidence evidence = failure.run().evidence();
        Predicate<Line> concerned = concerned(finding, evidence);
        List<Line> faults =
                timeline.stream().filter(line -> line.lane() == Lane.FAULT).toList();
        long first = faults.isEmpty() ? 0 : faults.getFirst().micros();
        List<Line> rows = new ArrayList<>(timeline.stream()
                .filter(line -> line.micros() <= finding.micros() && line.lane() != Lane.FINDING)
                .filter(concerned)
                .toList());
        if (finding.orders().isEmpty() && finding.calls().isEmpty()) {
            timeline.stream()
                    .filter(line -> line.micros() >= first)
                    .limit(AFTERMATH)
                    .forEach(rows::add);
        }
        Stream<Line> nearest = rows.stream()
                .filter(line -> line.lane() != Lane.FAULT)
                .distinct()
                .sorted(Comparator.comparingLong(
                        line -> Math.min(Math.abs(line.micros() - first), finding.micros() - line.micros())))
                .limit(MAX_ROWS);
        return Stream.of(
                        nearest,
                        faults.stream().limit(MAX_ROWS),
                        complaints(evidence, first, finding.micros() + LOG_DELAY_MICROS),
                        timeline.stream().filter(line -> line.lane() == Lane.FINDING))
                .flatMap(Function.identity())
                .distinct()
                .sorted(Comparator.comparingLong(Line::micros).thenComparing(line -> line.lane() == Lane.FINDING))
                .toList();
    }

    /** The rows of the requests and orders that a fault has hit, or that the finding names. */
    private static Predicate<Line> concerned(CrashFinding finding, Evidence evidence) {
        Set<Long> calls = new HashSet<>(finding.calls());
        evidence.transcript().fired().forEach(fired -> calls.add(fired.call()));
        calls.remove(0L);
        List<RecordedCall> all = RecordedCall.allOf(evidence);
        if (finding.kind() == CrashFinding.Kind.FORGOTTEN) {
            successor(all, finding.orders().getFirst()).ifPresent(call -> calls.add(call.number()));
        }
        List<TrueOrder> hit = all.stream()
                .filter(call -> calls.contains(call.number()))
                .flatMap(call -> evidence.history().orders().stream().filter(call::concerns))
                .toList();
        all.stream()
                .filter(call -> finding.orders().stream().anyMatch(call::concerns))
                // A poll that works proves nothing.
                .filter(call -> !call.is(Action.QUERY) || call.received() != Outcome.ACCEPTED)
                .forEach(call -> calls.add(call.number()));
        Set<String> orders = Stream.concat(hit.stream(), finding.orders().stream())
                .flatMap(order -> order.ids().stream())
                .collect(Collectors.toSet());
        return line -> calls.contains(line.call())
                || (line.lane() != Lane.HEARD && !Collections.disjoint(orders, line.orders()));
    }

    /** The next order on the same side, which shows that the program has gone on without this one. */
    private static Optional<RecordedCall> successor(List<RecordedCall> calls, TrueOrder forgotten) {
        return calls.stream()
                .filter(call ->
                        call.is(Action.ORDER) && call.micros() > forgotten.micros() && !call.concerns(forgotten))
                .filter(call -> call.request().symbol().equals(forgotten.symbol())
                        && call.request().side().equals(forgotten.side()))
                .findFirst();
    }

    private static Stream<Line> complaints(Evidence evidence, long sinceMicros, long untilMicros) {
        return evidence.output().lines().stream()
                .filter(line -> line.micros() >= sinceMicros && line.micros() <= untilMicros)
                .filter(line -> TROUBLE.matcher(line.text()).find())
                .limit(MAX_PRINTED)
                .map(line -> new Line(line.micros(), Lane.PRINTED, line.text(), ""));
    }
}
