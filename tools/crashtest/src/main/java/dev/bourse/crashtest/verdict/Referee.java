package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.verdict.CrashFinding.Kind;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

    /** A program gets this many times the grace to repeat a failed cancel, or to notice a dead stream. */
    private static final int GRACES_FOR_A_TIMEOUT = 5;

    /** A strategy may wait this many times the duration for its first signal. */
    private static final int DURATIONS_FOR_A_SIGNAL = 9;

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

    private final Trial trial;
    private final List<CrashFinding> hangs = new ArrayList<>();
    private Baseline baseline;
    private Stage stage = Stage.STARTING;
    private Duration stageBegan = Duration.ZERO;
    private int restarts;
    private long connectedMicros;
    private long dueMicros;
    private boolean settled;
    private boolean waitedForCancel;
    private OptionalLong stoppedMicros = OptionalLong.empty();

    public Referee(RunRules rules, Baseline baseline, Trial trial) {
        this.rules = rules;
        this.baseline = baseline;
        this.trial = trial;
    }

    /** Returns the stage of a program that still runs, a time after its start. A restart begins the stages anew. */
    public Stage advance(Duration elapsed, Evidence evidence) {
        baseline = baseline.forRun(evidence);
        if (evidence.life().restarts().size() > restarts) {
            restarts = evidence.life().restarts().size();
            stage = Stage.STARTING;
            stageBegan = elapsed;
            stoppedMicros = OptionalLong.empty();
        }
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
        if (restarts == 0
                ? evidence.connected()
                : evidence.last(Requested.class) > evidence.life().lastRestart()) {
            connectedMicros = evidence.micros();
            dueMicros = connectedMicros;
            return Stage.TRADING;
        }
        return spent.compareTo(rules.startup()) < 0
                ? stage
                : hang(evidence, "did not connect within " + text(rules.startup()));
    }

    private Stage trading(Duration spent, Evidence evidence) {
        Duration time = tradingTime(evidence);
        Duration limit = time.plus(grace(evidence));
        boolean full = evidence.history().moments().size() > MAX_MOMENTS;
        if (baseline.is(Lifetime.FINITE) && !full) {
            return spent.compareTo(limit) < 0
                    ? stage
                    : hang(evidence, "hung: it had not finished after " + text(limit));
        }
        if (spent.compareTo(time) < 0 && !full) {
            dueMicros = evidence.micros();
            return stage;
        }
        long lastSignOfLife =
                Math.max(evidence.last(Requested.class), evidence.output().beliefMicros());
        if (!baseline.steady() || lastSignOfLife >= dueMicros || evidence.wasDeprived()) {
            return Stage.SETTLING;
        }
        return spent.compareTo(limit) < 0
                ? stage
                : hang(evidence, "hung: it sent nothing for " + text(grace(evidence)));
    }

    /**
     * The duration grows while the program has placed no order or met no fault yet, and so that half of it follows the
     * first order and the last fault.
     */
    private Duration tradingTime(Evidence evidence) {
        Duration half = rules.duration().dividedBy(2);
        Duration forOrders = evidence.history().orders().stream()
                .findFirst()
                .map(first -> sinceConnection(first.micros()).plus(half))
                .orElse(rules.duration()
                        .multipliedBy(
                                startsQuickly() || evidence.met(FaultTrait.NEEDS_WATCHDOG)
                                        ? 2
                                        : DURATIONS_FOR_A_SIGNAL));
        Duration forFaults = evidence.transcript().fired().stream()
                .map(fired -> sinceConnection(fired.micros())
                        .plus(
                                fired.fault().kind().is(FaultTrait.BLOCKING)
                                        ? fired.fault().duration()
                                        : Duration.ZERO))
                .max(Comparator.naturalOrder())
                .orElse(trial.faults().isEmpty() ? Duration.ZERO : rules.duration())
                .plus(half);
        return Collections.max(List.of(rules.duration(), forOrders, forFaults));
    }

    /** Whether the baseline shows that the program does not wait long for a signal before its first order. */
    private boolean startsQuickly() {
        long half = TimeUnit.MICROSECONDS.convert(rules.duration()) / 2;
        return !baseline.runs().isEmpty()
                && baseline.runs().stream()
                        .allMatch(usual -> usual.orderCalls().isEmpty()
                                || usual.orderCalls().getFirst().micros()
                                                - usual.calls().getFirst().micros()
                                        < half);
    }

    private Duration sinceConnection(long micros) {
        return Duration.of(micros - connectedMicros, ChronoUnit.MICROS);
    }

    private Stage settling(Duration spent, Evidence evidence) {
        if (evidence.last(Fired.class) > dueMicros) {
            connectedMicros = evidence.micros();
            dueMicros = connectedMicros;
            return Stage.TRADING;
        }
        Conduct conduct = Conduct.of(evidence, evidence.micros());
        settled = doubts(evidence, conduct).findAny().isEmpty()
                && RefusalStreak.ongoing(conduct).isEmpty();
        if (!settled && spent.compareTo(timeToSettle(evidence)) < 0) {
            return stage;
        }
        stoppedMicros = OptionalLong.of(evidence.micros());
        return Stage.STOPPING;
    }

    /** The longer time stays once the cancel has got through, so that the program can go back to its work. */
    private Duration timeToSettle(Evidence evidence) {
        waitedForCancel = waitedForCancel || new OrderAudit(evidence).waitsForCancel();
        return grace(evidence);
    }

    private Duration grace(Evidence evidence) {
        return rules.grace()
                .multipliedBy(waitedForCancel || evidence.met(FaultTrait.NEEDS_WATCHDOG) ? GRACES_FOR_A_TIMEOUT : 1);
    }

    private static String text(Duration duration) {
        return AccountHistory.text(BigDecimal.valueOf(duration.toMillis() / 100, 1)) + " s";
    }

    private Stage hang(Evidence evidence, String phrase) {
        hangs.add(CrashFinding.of(Kind.HUNG, evidence.micros(), "your bot " + phrase));
        return Stage.OVER;
    }

    /** The findings that a program can still put right. */
    private Stream<CrashFinding> doubts(Evidence evidence, Conduct conduct) {
        // Nobody knows whether a belief includes what others have done to the account.
        boolean ambiguous = evidence.met(FaultTrait.ON_HOLDINGS)
                || evidence.met(isEndless() ? FaultTrait.ADDS_ORDERS : FaultTrait.ON_ORDERS);
        ConductAudit audit = conductAudit(evidence, conduct);
        return Stream.of(
                        new OrderAudit(evidence).forgotten(conduct.end()).stream(),
                        audit.noWatchdog(dueMicros).filter(_ -> isEndless()).stream(),
                        audit.lasting(isEndless() ? dueMicros : conduct.end()),
                        evidence.output()
                                .wrongBeliefs(evidence.history(), belief -> trueSince(belief, evidence))
                                .filter(_ -> !ambiguous))
                .flatMap(Function.identity());
    }

    private ConductAudit conductAudit(Evidence evidence, Conduct conduct) {
        boolean finished = baseline.lifetime().isEmpty() && !isEndless() && hangs.isEmpty();
        return new ConductAudit(evidence, conduct, baseline, baseline.is(Lifetime.FINITE) || finished);
    }

    private boolean isEndless() {
        return stage == Stage.SETTLING || stoppedMicros.isPresent();
    }

    /**
     * A belief must have been true at some moment since this time. It is not the very end, because a resting order can
     * trade behind the program's back, and SIGTERM can come between a fill and the line about it.
     */
    private long trueSince(Belief belief, Evidence evidence) {
        if (!isEndless()) {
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
    public TrialResult verdict(Duration took, Evidence evidence, OptionalInt exitCode) {
        baseline = baseline.forRun(evidence);
        OrderAudit audit = new OrderAudit(evidence);
        Conduct conduct = Conduct.of(evidence, stoppedMicros.orElse(evidence.micros()));
        ConductAudit general = conductAudit(evidence, conduct);
        List<CrashFinding> findings = new ArrayList<>();
        rules.expectations().forEach(expectation -> expectation.check(evidence).ifPresent(findings::add));
        audit.sentTwice(baseline).ifPresent(findings::add);
        hangs.stream()
                .findFirst()
                .or(() -> ending(evidence, conduct, exitCode))
                .map(finding -> finding.certainIf(
                        !evidence.wasDeprived() && !(finding.kind() == Kind.HUNG && evidence.sleepsUntilOpen())))
                .ifPresent(findings::add);
        if (stoppedMicros.isPresent() || !hangs.isEmpty()) {
            // A delisting looks like a break in trading, after which the program wants to be out at once.
            boolean closed = evidence.met(FaultTrait.ENDS_TRADING);
            RefusalStreak.ongoing(conduct)
                    .flatMap(streak -> streak.finding()
                            .map(finding -> finding.certainIf(!closed || !streak.isPatientExit(conduct))))
                    .ifPresent(findings::add);
        }
        doubts(evidence, conduct)
                // One that has ended or hangs is told that.
                .filter(finding -> stoppedMicros.isPresent() || finding.kind() != Kind.STOPPED)
                .forEach(findings::add);
        general.selfTrade().ifPresent(findings::add);
        general.storm((long) (TimeUnit.SECONDS.toMicros(1) / rules.clockSpeed().orElse(1)))
                .ifPresent(findings::add);
        findings.sort(Comparator.comparing(CrashFinding::kind));
        Lifetime lifetime = stoppedMicros.isPresent() ? Lifetime.ENDLESS : Lifetime.FINITE;
        return new TrialResult(
                trial,
                took,
                evidence,
                findings.stream().filter(CrashFinding::certain).toList(),
                findings.stream().filter(finding -> !finding.certain()).toList(),
                audit.baseline(lifetime, isSteady(evidence), conduct));
    }

    private Optional<CrashFinding> ending(Evidence evidence, Conduct conduct, OptionalInt exitCode) {
        if (exitCode.isEmpty()) {
            return Optional.of(CrashFinding.of(
                    Kind.HUNG,
                    evidence.micros(),
                    "your bot hung: it was still running " + text(rules.grace()) + " after SIGTERM"));
        }
        int code = exitCode.getAsInt();
        // A program that cannot do its work is right to say so and end.
        if (stoppedMicros.isPresent()
                || (code == 0 && (!baseline.is(Lifetime.ENDLESS) || wasCutShort(conduct)))
                || (evidence.wasDeprived() && (code == 0 || baseline.is(Lifetime.FINITE)))) {
            return Optional.empty();
        }
        return Optional.of(CrashFinding.of(
                        Kind.ENDED,
                        evidence.micros(),
                        "your bot exited " + (code == 0 ? "before it was told to stop" : "with code " + code))
                // A watchdog may end the program, for a supervisor to restart it.
                .certainIf(!evidence.met(FaultTrait.NEEDS_WATCHDOG)));
    }

    /**
     * Whether the program has done all that it got done without faults, and more or at about the same pace. Then it was
     * only taken for endless because it is slow, or the machine was.
     */
    private boolean wasCutShort(Conduct conduct) {
        boolean ranLong = 2 * (conduct.end() - connectedMicros) >= TimeUnit.MICROSECONDS.convert(rules.duration());
        return baseline.runs().stream()
                .map(usual -> conduct.placements().size() - usual.placements().size())
                .anyMatch(more -> more > 0 || (more == 0 && ranLong));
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
