package dev.bourse.crashtest.verdict;

import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Requests of one kind that the venue has refused, with none of them accepted since.
 *
 * @param calls at least two, oldest first
 */
record RefusalStreak(List<RecordedCall> calls) {
    private static final int SUSPECT = 6;
    private static final int CERTAIN = 10;
    private static final long SECOND = TimeUnit.SECONDS.toMicros(1);
    private static final long PATIENT_PAUSE = SECOND / 4;

    /** The longest streak that still went on at the end. The temporary refusals of faults do not count. */
    static Optional<RefusalStreak> ongoing(Conduct run) {
        Map<String, List<RecordedCall>> streaks = new HashMap<>();
        for (RecordedCall call : run.calls()) {
            ClientRequest request = call.request();
            // A cancel of all orders is refused whenever there is none, which is no mistake.
            if (call.is(Action.ORDER) || (call.hasTarget() && (call.is(Action.CANCEL) || call.is(Action.REPLACE)))) {
                String kind = request.action()
                        + request.symbol()
                        + request.side()
                        + request.orderId()
                        + request.originalClientOrderId();
                if (call.wasAnswered(Outcome.ACCEPTED)) {
                    streaks.remove(kind);
                } else if (call.wasAnswered(Outcome.REFUSED)) {
                    streaks.computeIfAbsent(kind, _ -> new ArrayList<>()).add(call);
                }
            }
        }
        return streaks.values().stream()
                .filter(calls -> calls.size() > 1)
                .map(RefusalStreak::new)
                .filter(streak -> run.end() - streak.last() < 3 * streak.span() / (streak.calls.size() - 1) + SECOND)
                .max(Comparator.comparingInt(streak -> streak.calls.size()));
    }

    /** Whether it tries to get out of a position, and not in a tight loop. */
    boolean isPatientExit(Conduct run) {
        ClientRequest request = calls.getLast().request();
        int held =
                Conduct.in(run.moments().getLast(), request.symbol()).position().signum();
        return calls.getLast().is(Action.ORDER)
                && held == ("buy".equals(request.side()) ? -1 : 1)
                && span() >= (calls.size() - 1) * PATIENT_PAUSE;
    }

    /** A program whose pauses grow is waiting for the venue, as it should. */
    Optional<CrashFinding> finding() {
        long lastPause = last() - calls.get(calls.size() - 2).micros();
        if (calls.size() < SUSPECT || 4 * lastPause > span()) {
            return Optional.empty();
        }
        ClientRequest request = calls.getLast().request();
        String subject = calls.getLast().is(Action.ORDER)
                ? "order to " + request.side() + " " + request.symbol()
                : request.action().name().toLowerCase(Locale.ROOT) + " request for the same order";
        return Optional.of(CrashFinding.of(
                        CrashFinding.Kind.REFUSED_AGAIN,
                        last(),
                        "you keep sending your " + subject + ", which was rejected " + calls.size() + " times in a row")
                .shownBy(List.of(calls.getFirst(), calls.get(1), calls.getLast()))
                .certainIf(calls.size() >= CERTAIN));
    }

    private long last() {
        return calls.getLast().micros();
    }

    private long span() {
        return last() - calls.getFirst().micros();
    }
}
