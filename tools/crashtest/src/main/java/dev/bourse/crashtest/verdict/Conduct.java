package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.dialect.wire.ClientRequest.Action;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a program has traded in one run, until it was asked to stop. Times are microseconds on the wall clock.
 *
 * @param placements its accepted orders, oldest first
 * @param moments its account
 * @param calls its requests
 * @param end when it was asked to stop, or has ended
 */
public record Conduct(List<Placement> placements, List<Moment> moments, List<RecordedCall> calls, long end) {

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
        return new Placement(order, new Exposure(old.symbol(), old.currency(), position, old.orders(), old.loss()));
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
                .orElseGet(() -> new Exposure(symbol, "", BigDecimal.ZERO, List.of(), BigDecimal.ZERO));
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
}
