package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Encounter;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges a run by rules that need no help from the program. Most of them compare it with the run without faults. They
 * would rather miss a mistake than accuse a correct program.
 */
final class ConductAudit {
    private static final int STORM_ORDERS = 30;
    private static final int STORM_FACTOR = 5;

    /** A program has stopped trading after this many of its longest usual pauses. */
    private static final int PAUSES = 3;

    private static final BigDecimal MARGIN = new BigDecimal("1.25");

    private final Evidence evidence;
    private final Conduct run;
    private final Optional<Conduct> usual;
    private final boolean finite;

    ConductAudit(Evidence evidence, Conduct run, Baseline baseline) {
        this.evidence = evidence;
        this.run = run;
        usual = baseline.conduct();
        finite = baseline.is(Lifetime.FINITE);
    }

    /** What has been wrong from a time until the end, and what the program can still put right. */
    Stream<CrashFinding> lasting(long sinceMicros) {
        return usual.filter(_ -> !evidence.met(FaultTrait.ON_HOLDINGS)).stream()
                .flatMap(known -> Stream.of(
                        ExposureLimit.check(run, known, finite, sinceMicros)
                                .map(finding -> finding.certainIf(
                                        !evidence.met(FaultTrait.ON_PRICE) && !evidence.met(FaultTrait.ON_TIME))),
                        // A program that has finished cannot know what others do afterwards.
                        StopCover.check(run, known, finite, sinceMicros)
                                .filter(_ -> !finite || !evidence.met(FaultTrait.ON_ORDERS)),
                        stopped(known, sinceMicros)))
                .flatMap(Optional::stream);
    }

    /** A storm of orders within one second of the program's clock, which lasts this long on the wall clock. */
    Optional<CrashFinding> storm(long secondMicros) {
        List<RecordedCall> busiest = busiest(run, secondMicros);
        return usual.map(known -> busiest(known, secondMicros).size())
                .filter(most -> busiest.size() >= Math.max(STORM_ORDERS, STORM_FACTOR * most))
                .map(most -> CrashFinding.of(
                                CrashFinding.Kind.STORM,
                                busiest.getLast().micros(),
                                "you sent " + busiest.size() + " orders within a second, against " + most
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
        return encounter(run, Encounter.SELF_TRADE, " traded with another of your orders")
                .or(() -> encounter(
                                run,
                                Encounter.PREVENTED,
                                " was cancelled, or it would have traded with another of yours")
                        .map(finding ->
                                finding.certainIf(usual.filter(known -> encounter(known, Encounter.PREVENTED, "")
                                                .isEmpty())
                                        .isPresent())));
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
                        "your program still runs, but has sent no order for " + seconds(run.end() - last)
                                + " s, where it pauses for " + seconds(longestPause) + " s at most without faults")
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
