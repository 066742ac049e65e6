package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.verdict.CrashFinding.Kind;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Follows one run, decides when it is over, and gives the verdict. It never checks whether a program is right at a
 * certain time, but waits for it to become right. So a slow machine does not fail a correct program, unless it uses up
 * the whole grace period.
 */
public final class Referee {
    /** A run with this many recorded moments is stopped as if its time were up. */
    private static final int MAX_MOMENTS = 100_000;

    /** A program is steady if it has sent a request in each of this many parts of its run. */
    private static final int PARTS = 5;

    /** The stages of a run, in their order. */
    public enum Stage {
        /** The program has not connected yet. */
        STARTING,
        TRADING,
        /** The time of an endless program is up, but it may still reconcile its state. */
        SETTLING,
        /** The program has been told to stop. */
        STOPPING,
        /** The run is over, and the program gets no more time. */
        OVER
    }

    private final RunRules rules;
    private final Baseline baseline;
    private final List<CrashFinding> hangs = new ArrayList<>();
    private Stage stage = Stage.STARTING;
    private Duration stageBegan = Duration.ZERO;
    private long connectedMicros;
    private long dueMicros;
    private boolean settled;
    private OptionalLong stoppedMicros = OptionalLong.empty();

    public Referee(RunRules rules, Baseline baseline) {
        this.rules = rules;
        this.baseline = baseline;
    }

    /** Returns the stage of a program that still runs, a time after its start. */
    public Stage advance(Duration elapsed, Evidence evidence) {
        Duration spent = elapsed.minus(stageBegan);
        Stage next = switch (stage) {
            case STARTING -> starting(spent, evidence);
            case TRADING -> trading(spent, evidence);
            case SETTLING -> settling(spent, evidence);
            case STOPPING -> spent.compareTo(rules.grace()) < 0 ? stage : Stage.OVER;
            case OVER -> stage;
        };
        if (next != stage) {
            stage = next;
            stageBegan = elapsed;
        }
        return stage;
    }

    private Stage starting(Duration spent, Evidence evidence) {
        if (evidence.connected()) {
            connectedMicros = evidence.micros();
            dueMicros = connectedMicros;
            return Stage.TRADING;
        }
        return spent.compareTo(rules.startup()) < 0
                ? stage
                : hang(evidence, "did not connect within " + text(rules.startup()));
    }

    private Stage trading(Duration spent, Evidence evidence) {
        Duration limit = rules.duration().plus(rules.grace());
        boolean full = evidence.history().moments().size() > MAX_MOMENTS;
        if (baseline.is(Lifetime.FINITE) && !full) {
            return spent.compareTo(limit) < 0
                    ? stage
                    : hang(evidence, "hung: it had not finished after " + text(limit));
        }
        if (spent.compareTo(rules.duration()) < 0 && !full) {
            dueMicros = evidence.micros();
            return stage;
        }
        long lastSignOfLife =
                Math.max(evidence.last(Requested.class), evidence.output().beliefMicros());
        if (!baseline.steady() || lastSignOfLife >= dueMicros) {
            return Stage.SETTLING;
        }
        return spent.compareTo(limit) < 0 ? stage : hang(evidence, "hung: it sent nothing for " + text(rules.grace()));
    }

    private Stage settling(Duration spent, Evidence evidence) {
        settled = doubts(evidence).findAny().isEmpty();
        if (!settled && spent.compareTo(rules.grace()) < 0) {
            return stage;
        }
        stoppedMicros = OptionalLong.of(evidence.micros());
        return Stage.STOPPING;
    }

    private static String text(Duration duration) {
        return AccountHistory.text(BigDecimal.valueOf(duration.toMillis(), 3)) + " s";
    }

    private Stage hang(Evidence evidence, String phrase) {
        hangs.add(CrashFinding.of(Kind.HUNG, evidence.micros(), "your program " + phrase));
        return Stage.OVER;
    }

    /** The findings that a program can still put right. */
    private Stream<CrashFinding> doubts(Evidence evidence) {
        return Stream.concat(
                new OrderAudit(evidence).forgotten(stoppedMicros.orElse(evidence.micros())).stream(),
                evidence.output().wrongBeliefs(evidence.history(), belief -> trueSince(belief, evidence)));
    }

    /**
     * A belief must have been true at some moment since this time. It is not the very end, because a resting order can
     * trade behind the program's back, and SIGTERM can come between a fill and the line about it.
     */
    private long trueSince(Belief belief, Evidence evidence) {
        if (stage != Stage.SETTLING && stoppedMicros.isEmpty()) {
            return Math.max(evidence.last(Received.class), evidence.last(Fired.class));
        }
        return settled ? dueMicros : Math.max(dueMicros, belief.micros());
    }

    /**
     * Judges the run after its end.
     *
     * @param exitCode empty if the program had to be killed
     * @throws IllegalArgumentException if an expectation or a belief does not fit the market
     */
    public TrialResult verdict(Trial trial, Duration took, Evidence evidence, OptionalInt exitCode) {
        OrderAudit audit = new OrderAudit(evidence);
        List<CrashFinding> findings = new ArrayList<>(hangs);
        rules.expectations()
                .forEach(expectation -> expectation.check(evidence.history()).ifPresent(findings::add));
        audit.sentTwice(baseline).ifPresent(findings::add);
        if (hangs.isEmpty()) {
            ending(evidence, exitCode).ifPresent(findings::add);
        }
        doubts(evidence).forEach(findings::add);
        findings.sort(Comparator.comparing(CrashFinding::kind));
        Lifetime lifetime = stoppedMicros.isPresent() ? Lifetime.ENDLESS : Lifetime.FINITE;
        return new TrialResult(trial, took, evidence, findings, audit.baseline(lifetime, isSteady(evidence)));
    }

    private Optional<CrashFinding> ending(Evidence evidence, OptionalInt exitCode) {
        if (exitCode.isEmpty()) {
            return Optional.of(CrashFinding.of(
                    Kind.HUNG,
                    evidence.micros(),
                    "your program hung: it still ran " + text(rules.grace()) + " after SIGTERM"));
        }
        int code = exitCode.getAsInt();
        if (stoppedMicros.isPresent() || (code == 0 && !baseline.is(Lifetime.ENDLESS))) {
            return Optional.empty();
        }
        return Optional.of(CrashFinding.of(
                Kind.ENDED,
                evidence.micros(),
                "your program ended " + (code == 0 ? "before it was told to stop" : "with the exit code " + code)));
    }

    private boolean isSteady(Evidence evidence) {
        long part = Math.max(1, TimeUnit.MICROSECONDS.convert(rules.duration()) / PARTS);
        return evidence.entries(Requested.class)
                        .mapToLong(request -> Math.max(0, request.micros() - connectedMicros) / part)
                        .filter(index -> index < PARTS)
                        .distinct()
                        .count()
                == PARTS;
    }
}
