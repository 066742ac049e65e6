package dev.bourse.crashtest.verdict;

import static dev.bourse.crashtest.truth.AccountHistory.text;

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
 * up to the size for which a baseline run has shown what the program does with it.
 */
final class ExposureLimit {
    /** Quantities follow prices, so they differ a little from run to run. */
    private static final BigDecimal MARGIN = new BigDecimal("0.1");

    private static final BigDecimal NOISE = new BigDecimal("0.05");
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private final List<Conduct> baselines;
    private final BookSide side;
    private final BigDecimal familiar;
    private final boolean afterFill;
    private final BigDecimal peak;
    private final BigDecimal largestOrder;

    /** An instrument, and 1 for buying or -1 for selling. */
    private record BookSide(String symbol, int direction) {
        Stream<Placement> placements(Conduct run) {
            return run.placements(symbol, direction).stream();
        }
    }

    /** @param afterFill whether the limit comes from a forced fill, and applies only while that position is held */
    private ExposureLimit(List<Conduct> baselines, BookSide side, BigDecimal familiar, boolean afterFill) {
        this.baselines = baselines;
        this.side = side;
        this.familiar = familiar;
        this.afterFill = afterFill;
        peak = largest(baselines.stream().map(this::peak));
        largestOrder = largest(baselines.stream()
                .flatMap(side::placements)
                .map(each -> each.order().quantity()));
    }

    private static List<ExposureLimit> limits(BookSide side, List<Conduct> usual, List<Conduct> filled) {
        boolean maker = usual.stream().anyMatch(run -> quotesBothSides(run, side));
        BigDecimal familiar = maker ? BigDecimal.ZERO : largest(usual.stream().map(run -> familiarPosition(run, side)));
        ExposureLimit plain = new ExposureLimit(usual, side, familiar, false);
        Stream<ExposureLimit> afterFills = filled.stream()
                .filter(run -> familiar.signum() == 0 && !plain.varies() && (!maker || keepsQuoting(run, side)))
                .map(run -> new ExposureLimit(
                        List.of(run), side, run.largestPosition(side.symbol(), side.direction()), true))
                .filter(limit -> limit.familiar.signum() > 0);
        return Stream.concat(Stream.of(plain), afterFills).toList();
    }

    /** The first order up to a time with which the program has gone further than it usually does. */
    static Optional<CrashFinding> check(
            Conduct run, List<Conduct> usual, List<Conduct> filled, boolean finite, long untilMicros) {
        Set<String> cancelled = run.orderStates()
                .filter(order -> !order.open() && !order.traded())
                .map(TrueOrder::id)
                .collect(Collectors.toSet());
        Map<BookSide, List<ExposureLimit>> limits = new HashMap<>();
        return run.placements().stream()
                .filter(placement -> placement.order().micros() <= untilMicros)
                .flatMap(placement -> limits
                        .computeIfAbsent(
                                new BookSide(
                                        placement.order().symbol(),
                                        placement.order().direction()),
                                side -> limits(side, usual, filled))
                        .stream()
                        // An order that is cancelled in the end was only being replaced.
                        .flatMap(limit ->
                                limit
                                        .excess(run, placement, other -> !cancelled.contains(other.id()), finite)
                                        .stream()))
                .min(Comparator.comparing(finding -> !finding.certain()));
    }

    private Optional<CrashFinding> excess(Conduct run, Placement placement, Predicate<TrueOrder> kept, boolean finite) {
        TrueOrder order = placement.order();
        BigDecimal tolerated = peak.add(order.quantity().multiply(HALF).max(peak.multiply(NOISE)));
        if (!appliesTo(placement) || reach(placement, kept).compareTo(tolerated) < 0 || !(finite || hasLevelledOff())) {
            return Optional.empty();
        }
        BigDecimal inOrders = placement.before().open(order.direction(), kept).add(order.quantity());
        // A program that holds several lots at a time may just have had no reason for one more.
        boolean unambiguous = afterFill || inOrders.compareTo(tolerated) >= 0 || isAbout(largestOrder, peak);
        // Or it adds a lot at intervals that are longer than a baseline run.
        boolean comparable = baselines.stream()
                .anyMatch(usual -> atPeak(usual).count() > 1
                        || run.sinceFirstOrder(order.micros()) < usual.sinceFirstOrder(usual.end()));
        List<TrueOrder> earlier = run.placements(order.symbol(), order.direction()).stream()
                .map(Placement::order)
                .filter(other -> other.micros() <= order.micros() && (other.equals(order) || kept.test(other)))
                .toList();
        return Optional.of(CrashFinding.of(
                        CrashFinding.Kind.EXPOSURE,
                        order.micros(),
                        "your order to " + order.terms() + " took your position and open orders to "
                                + text(placement.heldBefore().add(inOrders))
                                + (order.direction() > 0 ? " long" : " short") + ", compared with " + text(peak)
                                + (afterFill ? " after an ordinary fill" : " without faults"))
                .about(earlier.subList(Math.max(0, earlier.size() - 2), earlier.size()))
                .certainIf(!varies() && (finite || (unambiguous && comparable))));
    }

    private boolean appliesTo(Placement placement) {
        return largestOrder.signum() > 0 && (!afterFill || isAbout(placement.heldBefore(), familiar));
    }

    /**
     * A strategy whose peak differs between its baseline runs sizes its orders by the market, and has shown no limit.
     */
    private boolean varies() {
        return baselines.stream()
                .filter(run -> side.placements(run).findAny().isPresent())
                .anyMatch(run -> Conduct.isSignificant(peak.subtract(peak(run)), peak.max(largestOrder)));
    }

    private BigDecimal peak(Conduct run) {
        return largest(side.placements(run).map(each -> reach(each, _ -> true)));
    }

    private static boolean isAbout(BigDecimal quantity, BigDecimal whole) {
        return quantity.compareTo(whole.subtract(whole.multiply(MARGIN))) >= 0;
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
    private Stream<Placement> atPeak(Conduct run) {
        return side.placements(run).filter(each -> {
            BigDecimal margin = peak.max(each.order().quantity()).multiply(MARGIN);
            return reach(each, _ -> true).add(margin).compareTo(peak) >= 0;
        });
    }

    /** A program whose exposure still grew in the second half of its run has shown no limit. */
    private boolean hasLevelledOff() {
        return peak.signum() == 0
                || baselines.stream()
                        .anyMatch(usual -> atPeak(usual)
                                .anyMatch(each ->
                                        2 * usual.sinceFirstOrder(each.order().micros())
                                                <= usual.sinceFirstOrder(usual.end())));
    }

    /**
     * The largest position that the program has taken with an order that traded at once, has protected with a stop, or
     * has closed.
     */
    private static BigDecimal familiarPosition(Conduct run, BookSide side) {
        int direction = side.direction();
        List<Exposure> course = run.course(side.symbol()).toList();
        Stream<BigDecimal> taken = side.placements(run)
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

    /** Whether a market maker keeps quoting the other side after a fill. A pause on both sides shows no limit. */
    private static boolean keepsQuoting(Conduct run, BookSide side) {
        return run.placements(side.symbol(), -side.direction()).stream()
                .filter(each -> each.heldBefore().signum() < 0)
                .map(each -> each.order().micros())
                .anyMatch(micros -> 2 * run.sinceFirstOrder(micros) > run.sinceFirstOrder(run.end()));
    }

    /** The market decides the position of such a program. */
    private static boolean quotesBothSides(Conduct run, BookSide side) {
        Predicate<TrueOrder> quote = order -> order.type() == TrueType.LIMIT;
        return run.course(side.symbol())
                .anyMatch(now ->
                        now.open(1, quote).signum() > 0 && now.open(-1, quote).signum() > 0);
    }

    private static BigDecimal largest(Stream<BigDecimal> quantities) {
        return quantities.reduce(BigDecimal.ZERO, BigDecimal::max);
    }
}
