package dev.bourse.crashtest.verdict;

import static dev.bourse.crashtest.truth.AccountHistory.text;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.crashtest.verdict.Conduct.Placement;
import dev.bourse.crashtest.verdict.Conduct.Span;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** How a program protects its position in one instrument with stop orders at the venue, as it does without faults. */
final class StopCover {

    /** A position may be without a stop this many times as long as it is without faults. */
    private static final int PATIENCE = 3;

    private final Conduct usual;
    private final TrueOrder smallest;

    /** A limit order is an exit in place of the stop, unless the program keeps both. */
    private final Predicate<TrueOrder> covers;

    private StopCover(Conduct usual, TrueOrder smallest) {
        this.usual = usual;
        this.smallest = smallest;
        boolean keepsBoth = usual.course(smallest.symbol())
                .anyMatch(now ->
                        now.open(smallest.direction(), StopCover::isStop).signum() > 0
                                && now.open(smallest.direction(), order -> !isStop(order))
                                                .signum()
                                        > 0);
        covers = order -> !keepsBoth || isStop(order);
    }

    /** A position that has had no stop from a time until the end, although the program usually keeps one. */
    static Optional<CrashFinding> check(Conduct run, Conduct usual, boolean finite, long sinceMicros) {
        Map<String, TrueOrder> smallestStops = new TreeMap<>();
        usual.placements().stream()
                .filter(each -> isStop(each.order()) && each.heldBefore().signum() < 0)
                .map(Placement::order)
                .forEach(stop -> smallestStops.merge(
                        stop.symbol() + stop.side(),
                        stop,
                        BinaryOperator.minBy(Comparator.comparing(TrueOrder::quantity))));
        return smallestStops.values().stream()
                .flatMap(stop -> new StopCover(usual, stop).lost(run, finite, sinceMicros).stream())
                .findFirst();
    }

    private Optional<CrashFinding> lost(Conduct run, boolean finite, long sinceMicros) {
        List<Span> spans = uncovered(run);
        List<Span> usualSpans = uncovered(usual);
        if (spans.isEmpty()
                || spans.getLast().to() < run.end()
                || spans.getLast().from() > sinceMicros) {
            return Optional.empty();
        }
        long usualLongest = usualSpans.stream().mapToLong(Span::length).max().orElse(0);
        if (finite && usualSpans.stream().anyMatch(span -> span.to() == usual.end())) {
            return Optional.empty();
        }

        Exposure last = Conduct.in(run.moments().getLast(), smallest.symbol());
        BigDecimal covered = last.open(smallest.direction(), covers);
        return Optional.of(CrashFinding.of(
                        CrashFinding.Kind.LOST_STOP,
                        run.end(),
                        "your position of " + text(last.position()) + " " + smallest.symbol()
                                + (covered.signum() == 0
                                        ? " is left without its stop"
                                        : " is protected only up to " + text(covered)))
                .about(run.lastOrders(smallest.symbol()))
                .certainIf(finite || spans.getLast().length() > PATIENCE * usualLongest));
    }

    /** The times in which a position had no stop. */
    private List<Span> uncovered(Conduct conduct) {
        return conduct.uncovered(smallest.symbol(), -smallest.direction(), smallest.quantity(), covers);
    }

    private static boolean isStop(TrueOrder order) {
        return order.type() == TrueType.STOP;
    }
}
