package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Encounter;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges a run by rules that need no help from the program. Most of them compare it with the baseline runs. They would
 * rather miss a mistake than accuse a correct program.
 */
final class ConductAudit {
    private static final int STORM_ORDERS = 30;
    private static final int STORM_FACTOR = 5;

    /** A program has stopped trading after this many of its longest usual pauses. */
    private static final int PAUSES = 3;

    private static final BigDecimal MARGIN = new BigDecimal("1.25");

    private final Evidence evidence;
    private final Conduct run;
    private final Baseline baseline;
    private final boolean finite;

    ConductAudit(Evidence evidence, Conduct run, Baseline baseline, boolean finite) {
        this.evidence = evidence;
        this.run = run;
        this.baseline = baseline;
        this.finite = finite;
    }

    /** What has been wrong from a time until the end, and what the program can still put right. */
    Stream<CrashFinding> lasting(long sinceMicros) {
        if (evidence.met(FaultTrait.ON_HOLDINGS)) {
            return Stream.empty();
        }
        List<Conduct> withFills = baseline.runsWithFills();
        return Stream.of(
                        exposure(sinceMicros),
                        // A program that has finished cannot know what others do afterwards.
                        againstAll(withFills, usual -> StopCover.check(run, usual, finite, sinceMicros))
                                .filter(_ -> !finite || !evidence.met(FaultTrait.ON_ORDERS)),
                        againstAll(
                                        withFills,
                                        usual -> new Leftovers(evidence, run, usual, finite).position(sinceMicros))
                                .filter(_ -> !evidence.wasDeprived()),
                        againstAll(baseline.runs(), usual -> new Leftovers(evidence, run, usual, finite).order())
                                .filter(_ -> !evidence.wasDeprived()),
                        againstAll(
                                run.hasFills() && !withFills.isEmpty() ? withFills : baseline.runs(),
                                usual -> stopped(usual, sinceMicros)))
                .flatMap(Optional::stream);
    }

    /** What the program has done in any baseline run is normal, so the weakest finding counts. */
    private static Optional<CrashFinding> againstAll(
            List<Conduct> baselines, Function<Conduct, Optional<CrashFinding>> rule) {
        List<CrashFinding> found =
                baselines.stream().map(rule).flatMap(Optional::stream).toList();
        return found.stream()
                .min(Comparator.comparing(CrashFinding::certain))
                .filter(_ -> found.size() == baselines.size());
    }

    private Optional<CrashFinding> exposure(long untilMicros) {
        // No program can react to a fill that the venue's responses conceal.
        List<Conduct> filled = evidence.met(FaultTrait.FALSIFIES_RESPONSE) ? List.of() : baseline.filledRuns();
        return ExposureLimit.check(run, baseline.runs(), filled, finite, untilMicros)
                .filter(_ -> !evidence.met(FaultTrait.ON_BALANCE))
                .map(finding ->
                        finding.certainIf(!evidence.met(FaultTrait.ON_PRICE) && !evidence.met(FaultTrait.ON_TIME)));
    }

    /** A stream has died, and the program has neither reconnected, nor polled for the same data since a time. */
    Optional<CrashFinding> noWatchdog(long sinceMicros) {
        return evidence.transcript().fired().stream()
                .filter(death -> death.fault().kind().is(FaultTrait.NEEDS_WATCHDOG))
                .filter(death -> evidence.last(TranscriptEntry.Connected.class) < death.micros())
                .filter(death -> !sentSince(hitReports(death) ? Action.QUERY : Action.MARKET_QUERY, sinceMicros))
                .findFirst()
                .map(death -> CrashFinding.of(
                                CrashFinding.Kind.NO_WATCHDOG,
                                run.end(),
                                "your bot has not reconnected for " + seconds(run.end() - death.micros()) + " s")
                        // Responses may tell it enough about its orders, but nothing about prices.
                        .certainIf(!(hitReports(death) && sentSince(Action.ORDER, sinceMicros))
                                && !evidence.sleepsUntilOpen()));
    }

    private static boolean hitReports(TranscriptEntry.Fired fired) {
        return fired.fault().on() == FaultTrigger.REPORT || fired.fault().on() == FaultTrigger.FILL;
    }

    private boolean sentSince(Action action, long micros) {
        return run.calls().stream().anyMatch(call -> call.is(action) && call.micros() >= micros);
    }

    /** A storm of orders within one second of the program's clock, which lasts this long on the wall clock. */
    Optional<CrashFinding> storm(long secondMicros) {
        List<RecordedCall> busiest = busiest(run, secondMicros);
        return baseline.runs().stream()
                .map(known -> busiest(known, secondMicros).size())
                .max(Comparator.naturalOrder())
                .filter(most -> busiest.size() >= Math.max(STORM_ORDERS, STORM_FACTOR * most))
                .map(most -> CrashFinding.of(
                                CrashFinding.Kind.STORM,
                                busiest.getLast().micros(),
                                "you sent " + busiest.size() + " orders within a second, compared with " + most
                                        + " without faults")
                        .shownBy(List.of(busiest.getFirst(), busiest.get(1), busiest.getLast())));
    }

    private static List<RecordedCall> busiest(Conduct conduct, long windowMicros) {
        List<RecordedCall> orders = conduct.orderCalls();
        List<RecordedCall> busiest = List.of();
        int first = 0;
        for (int last = 0; last < orders.size(); last++) {
            while (orders.get(last).micros() - orders.get(first).micros() > windowMicros) {
                first++;
            }
            if (last - first >= busiest.size()) {
                busiest = orders.subList(first, last + 1);
            }
        }
        return busiest;
    }

    /** A program that meets its own orders even without faults may rely on the venue to prevent the trade. */
    Optional<CrashFinding> selfTrade() {
        boolean isNew = !baseline.runs().isEmpty()
                && baseline.runs().stream()
                        .allMatch(known ->
                                encounter(known, Encounter.PREVENTED, "").isEmpty());
        return encounter(run, Encounter.SELF_TRADE, " traded with another of your orders")
                .or(() -> encounter(run, Encounter.PREVENTED, " was cancelled by self-trade prevention")
                        .map(finding -> finding.certainIf(isNew)));
    }

    private static Optional<CrashFinding> encounter(Conduct conduct, Encounter kind, String phrase) {
        return conduct.moments().stream()
                .flatMap(moment -> moment.events().stream()
                        .filter(event -> event.encounter() == kind)
                        .map(event -> CrashFinding.of(
                                        kind == Encounter.SELF_TRADE
                                                ? CrashFinding.Kind.SELF_TRADE
                                                : CrashFinding.Kind.SELF_MATCH,
                                        moment.micros(),
                                        "your order to " + event.order().terms() + phrase)
                                .about(moment.events().stream()
                                        .map(TrueEvent::order)
                                        .toList())))
                .findFirst();
    }

    /** An endless program that usually places orders all the time, and has fallen behind and sent none since then. */
    private Optional<CrashFinding> stopped(Conduct known, long sinceMicros) {
        List<Long> times = Stream.concat(
                        known.placements().stream().map(each -> each.order().micros()), Stream.of(known.end()))
                .toList();
        long longestPause = IntStream.range(1, times.size())
                .mapToLong(index -> times.get(index) - times.get(index - 1))
                .max()
                .orElse(0);
        boolean regular = times.size() > PAUSES && 2 * longestPause <= known.sinceFirstOrder(known.end());
        long last = run.orderCalls().isEmpty()
                ? evidence.entries(Requested.class)
                        .mapToLong(Requested::micros)
                        .min()
                        .orElse(run.end())
                : run.orderCalls().getLast().micros();
        if (finite
                || !regular
                || last > sinceMicros
                || run.placements().size() >= known.placements().size()
                || waitsForLimitOrder(known)) {
            return Optional.empty();
        }
        return Optional.of(CrashFinding.of(
                        CrashFinding.Kind.STOPPED,
                        run.end(),
                        "your bot is still running but has sent no order for " + seconds(run.end() - last)
                                + " s, compared with at most " + seconds(longestPause) + " s without faults")
                .certainIf(run.end() - last > PAUSES * longestPause
                        && !evidence.met(FaultTrait.ON_PRICE)
                        && !evidence.sleepsUntilOpen()
                        && !evidence.wasDeprived()
                        && run.last().stream().allMatch(now -> goesOnFrom(known, now))));
    }

    /** A program that never cancels an order waits for it, however long that takes. */
    private boolean waitsForLimitOrder(Conduct known) {
        return known.calls().stream().noneMatch(call -> call.is(Action.CANCEL) || call.is(Action.REPLACE))
                && run.last().stream()
                        .flatMap(now -> now.orders().stream())
                        .anyMatch(order -> order.type() == TrueType.LIMIT);
    }

    /** Whether it has placed an order with such a position before. With a larger one, it may have reached its limit. */
    private static boolean goesOnFrom(Conduct known, Exposure now) {
        BigDecimal size = now.position().abs();
        int direction = now.position().signum();
        return known.placements().stream()
                .filter(each -> each.order().symbol().equals(now.symbol()))
                .anyMatch(each -> each.before()
                                .held(direction)
                                .max(each.order().quantity().movePointLeft(1))
                                .multiply(MARGIN)
                                .compareTo(size)
                        >= 0);
    }

    private static String seconds(long micros) {
        return AccountHistory.text(BigDecimal.valueOf(micros, 6).setScale(1, RoundingMode.UP));
    }
}
