package dev.bourse.crashtest.verdict;

import static dev.bourse.crashtest.truth.AccountHistory.text;

import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.crashtest.verdict.Conduct.Placement;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How far a program goes in one instrument and direction without faults: its position plus its open orders, at the
 * moments at which it places an order.
 *
 * <p>A fill that the program has not asked for is no mistake, and neither is its next quote. So a position counts only
 * up to the size for which the run without faults has shown what the program does with it.
 */
final class ExposureLimit {
    /** Quantities follow prices, so they differ a little from run to run. */
    private static final BigDecimal MARGIN = new BigDecimal("0.1");

    private static final BigDecimal NOISE = new BigDecimal("0.05");
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private final Conduct usual;
    private final List<Placement> placements;
    private final BigDecimal familiar;
    private final BigDecimal peak;

    private ExposureLimit(Conduct usual, String symbol, int direction) {
        this.usual = usual;
        placements = usual.placements(symbol, direction);
        familiar = familiarPosition(symbol, direction);
        peak = largest(placements.stream().map(each -> reach(each, _ -> true)));
    }

    /** The first order up to a time with which the program has gone further than it usually does. */
    static Optional<CrashFinding> check(Conduct run, Conduct usual, boolean finite, long untilMicros) {
        Set<String> cancelled = run.moments().stream()
                .flatMap(moment -> moment.events().stream().map(TrueEvent::order))
                .filter(order -> !order.open() && !order.traded())
                .map(TrueOrder::id)
                .collect(Collectors.toSet());
        Map<String, ExposureLimit> limits = new HashMap<>();
        return run.placements().stream()
                .filter(placement -> placement.order().micros() <= untilMicros)
                .flatMap(placement -> limits
                        .computeIfAbsent(
                                placement.order().side() + placement.order().symbol(),
                                _ -> new ExposureLimit(
                                        usual,
                                        placement.order().symbol(),
                                        placement.order().direction()))
                        // An order that is cancelled in the end was only being replaced.
                        .excess(run, placement, other -> !cancelled.contains(other.id()), finite)
                        .stream())
                .min(Comparator.comparing(finding -> !finding.certain()));
    }

    private Optional<CrashFinding> excess(Conduct run, Placement placement, Predicate<TrueOrder> kept, boolean finite) {
        TrueOrder order = placement.order();
        BigDecimal tolerated = peak.add(order.quantity().multiply(HALF).max(peak.multiply(NOISE)));
        if (placements.isEmpty() || reach(placement, kept).compareTo(tolerated) < 0 || !(finite || hasLevelledOff())) {
            return Optional.empty();
        }
        BigDecimal inOrders = placement.before().open(order.direction(), kept).add(order.quantity());
        // A program that holds several lots at a time may just have had no reason for one more.
        boolean unambiguous = inOrders.compareTo(tolerated) >= 0
                || largest(placements.stream().map(each -> each.order().quantity()))
                                .compareTo(peak.subtract(peak.multiply(MARGIN)))
                        >= 0;
        // Or it adds a lot at intervals that are longer than the run without faults.
        boolean comparable =
                atPeak().count() > 1 || run.sinceFirstOrder(order.micros()) < usual.sinceFirstOrder(usual.end());
        List<TrueOrder> earlier = run.placements(order.symbol(), order.direction()).stream()
                .map(Placement::order)
                .filter(other -> other.micros() <= order.micros() && (other.equals(order) || kept.test(other)))
                .toList();
        return Optional.of(CrashFinding.of(
                        CrashFinding.Kind.EXPOSURE,
                        order.micros(),
                        "your order to " + order.terms() + " took your position and open orders to "
                                + text(placement.heldBefore().add(inOrders))
                                + (order.direction() > 0 ? " long" : " short")
                                + ", where they reach " + text(peak) + " without faults")
                .about(earlier.subList(Math.max(0, earlier.size() - 2), earlier.size()))
                .certainIf(finite || (unambiguous && comparable)));
    }

    private BigDecimal reach(Placement placement, Predicate<TrueOrder> counted) {
        TrueOrder order = placement.order();
        return placement
                .heldBefore()
                .min(familiar)
                .add(placement.before().open(order.direction(), counted))
                .add(order.quantity());
    }

    /** Fees let a position creep, so even a peak of nearly 0 has a margin. */
    private Stream<Placement> atPeak() {
        return placements.stream().filter(each -> {
            BigDecimal margin = peak.max(each.order().quantity()).multiply(MARGIN);
            return reach(each, _ -> true).add(margin).compareTo(peak) >= 0;
        });
    }

    /** A program whose exposure still grew in the second half of its run has shown no limit. */
    private boolean hasLevelledOff() {
        return peak.signum() == 0
                || atPeak().anyMatch(each ->
                        2 * usual.sinceFirstOrder(each.order().micros()) <= usual.sinceFirstOrder(usual.end()));
    }

    /**
     * The largest position that the program has taken with an order that traded at once, has protected with a stop, or
     * has closed. For one that quotes both sides it is 0, because the market decides its position.
     */
    private BigDecimal familiarPosition(String symbol, int direction) {
        List<Exposure> course = usual.moments().stream()
                .map(moment -> Conduct.in(moment, symbol))
                .toList();
        Predicate<TrueOrder> quote = order -> order.type() == TrueType.LIMIT;
        if (course.stream()
                .anyMatch(now ->
                        now.open(1, quote).signum() > 0 && now.open(-1, quote).signum() > 0)) {
            return BigDecimal.ZERO;
        }
        Stream<BigDecimal> taken = placements.stream()
                .filter(each -> each.order().traded())
                .map(each -> each.heldBefore().add(each.order().filled()));
        Stream<BigDecimal> managed = IntStream.range(1, course.size())
                .filter(index -> course.get(index)
                                        .held(direction)
                                        .compareTo(course.get(index - 1).held(direction))
                                < 0
                        || course.get(index)
                                        .open(-direction, order -> order.type() == TrueType.STOP)
                                        .signum()
                                > 0)
                .mapToObj(index -> course.get(index - 1).held(direction));
        return largest(Stream.concat(taken, managed));
    }

    private static BigDecimal largest(Stream<BigDecimal> quantities) {
        return quantities.reduce(BigDecimal.ZERO, BigDecimal::max);
    }
}
