package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.dialect.wire.ClientRequest.Action;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a program has traded in one run, until it was asked to stop. Times are microseconds on the wall clock.
 *
 * @param placements its accepted orders, oldest first
 * @param moments its account
 * @param calls its requests
 * @param end when it was asked to stop, or has ended
 */
public record Conduct(List<Placement> placements, List<Moment> moments, List<RecordedCall> calls, long end) {
    /** A smaller share of a position is a remainder of fees and rounding. */
    private static final BigDecimal SIGNIFICANT = new BigDecimal("0.25");

    /** A period of the run. */
    record Span(long from, long to) {
        long length() {
            return to - from;
        }
    }

    /**
     * An accepted order.
     *
     * @param order as it was when its command had been processed
     * @param before what the program had at stake in the instrument just before
     */
    public record Placement(TrueOrder order, Exposure before) {
        BigDecimal heldBefore() {
            return before.held(order.direction());
        }
    }

    static Conduct of(Evidence evidence, long end) {
        List<Moment> moments = evidence.history().moments().stream()
                .filter(moment -> moment.micros() <= end)
                .toList();
        Map<String, Placement> placements = new LinkedHashMap<>();
        for (int index = 1; index < moments.size(); index++) {
            for (TrueEvent event : moments.get(index).events().reversed()) {
                if (event.order().own()) {
                    placements.putIfAbsent(
                            event.order().id(), placement(event.order(), moments.get(index - 1), moments.get(index)));
                }
            }
        }
        List<RecordedCall> calls = RecordedCall.allOf(evidence).stream()
                .filter(call -> call.micros() <= end)
                .toList();
        return new Conduct(List.copyOf(placements.values()), moments, calls, end);
    }

    /** The exit of a bracket comes with the command that has filled its entry, and has that position before it. */
    private static Placement placement(TrueOrder order, Moment before, Moment after) {
        Exposure old = in(before, order.symbol());
        BigDecimal position =
                in(order.traded() ? before : after, order.symbol()).position();
        return new Placement(
                order, new Exposure(old.symbol(), old.currency(), position, old.orders(), old.loss(), old.dust()));
    }

    /** What the program had at stake in an order's instrument, once the command that placed it had been processed. */
    public Exposure after(TrueOrder order) {
        return in(
                moments.stream()
                        .filter(moment -> moment.events().stream()
                                .anyMatch(event -> event.order().id().equals(order.id())))
                        .findFirst()
                        .orElse(moments.getLast()),
                order.symbol());
    }

    static Exposure in(Moment moment, String symbol) {
        return moment.exposures().stream()
                .filter(exposure -> exposure.symbol().equals(symbol))
                .findFirst()
                .orElseGet(() -> new Exposure(symbol, "", BigDecimal.ZERO, List.of(), BigDecimal.ZERO, false));
    }

    /** The placements in one instrument and direction. */
    List<Placement> placements(String symbol, int direction) {
        return placements.stream()
                .filter(each ->
                        each.order().symbol().equals(symbol) && each.order().direction() == direction)
                .toList();
    }

    /** The requests for new orders, also refused ones. */
    List<RecordedCall> orderCalls() {
        return calls.stream().filter(call -> call.is(Action.ORDER)).toList();
    }

    /** The time from its first order until then. */
    long sinceFirstOrder(long micros) {
        return placements.isEmpty() ? 0 : micros - placements.getFirst().order().micros();
    }

    /** What it had at stake at the end. */
    List<Exposure> last() {
        return moments.getLast().exposures();
    }

    /** The account in one instrument, at each moment. */
    Stream<Exposure> course(String symbol) {
        return moments.stream().map(moment -> in(moment, symbol));
    }

    BigDecimal largestPosition(String symbol, int direction) {
        return course(symbol).map(now -> now.held(direction)).reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    /** Each of its orders, after each change. */
    Stream<TrueOrder> orderStates() {
        return moments.stream()
                .flatMap(moment -> moment.events().stream())
                .map(TrueEvent::order)
                .filter(TrueOrder::own);
    }

    boolean hasFills() {
        return orderStates().anyMatch(TrueOrder::traded);
    }

    /** Whether it has placed a sell order. */
    public boolean sells() {
        return placements.stream().anyMatch(each -> each.order().direction() < 0);
    }

    /** Whether its sell orders have ever exceeded its purchases by more than a fee. */
    boolean needsInventory() {
        return placements.stream()
                .filter(each -> each.order().direction() < 0)
                .anyMatch(sale -> isSignificant(
                        sale.heldBefore()
                                .add(sale.before().open(-1, _ -> true))
                                .add(sale.order().quantity()),
                        sale.order().quantity()));
    }

    static boolean isSignificant(BigDecimal part, BigDecimal whole) {
        return part.compareTo(whole.multiply(SIGNIFICANT)) > 0;
    }

    /**
     * The periods in which a position had no open order to close it. A program may wait until its entry is complete.
     *
     * @param direction 1 for a long position, -1 for a short one
     * @param size the usual size of the position, of which a small part does not count
     * @param covers the orders that count as an exit
     */
    List<Span> uncovered(String symbol, int direction, BigDecimal size, Predicate<TrueOrder> covers) {
        List<Span> spans = new ArrayList<>();
        boolean wasBare = false;
        for (Moment moment : moments) {
            Exposure now = in(moment, symbol);
            boolean bare = !now.dust()
                    && now.open(direction, TrueOrder::traded).signum() == 0
                    && isSignificant(now.held(direction).subtract(now.open(-direction, covers)), size);
            if (bare && !wasBare) {
                spans.add(new Span(moment.micros(), end));
            } else if (wasBare && !bare) {
                spans.add(new Span(spans.removeLast().from(), moment.micros()));
            }
            wasBare = bare;
        }
        return spans;
    }

    /** Its last two orders in an instrument. */
    List<TrueOrder> lastOrders(String symbol) {
        List<TrueOrder> orders = placements.stream()
                .map(Placement::order)
                .filter(order -> order.symbol().equals(symbol))
                .toList();
        return orders.subList(Math.max(0, orders.size() - 2), orders.size());
    }
}
