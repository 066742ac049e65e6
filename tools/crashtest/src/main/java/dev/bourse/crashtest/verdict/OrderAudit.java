package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import dev.bourse.sandbox.fault.TranscriptEntry.Reported;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a program's orders with what it could know of them. Equal orders and orders that stay open are the daily
 * work of a grid or a market maker. So an order is suspect only if the program was left in doubt about it, and did not
 * find out.
 */
final class OrderAudit {
    /** The names of the calls for balances and trades, which say nothing about an order that rests. */
    private static final Pattern OF_HOLDINGS = Pattern.compile("account|position|execution|myTrades");

    private final Evidence evidence;
    private final Map<Long, RecordedCall> calls = new LinkedHashMap<>();

    /** The request that has created each order, oldest first. */
    private final Map<TrueOrder, RecordedCall> placements = new LinkedHashMap<>();

    OrderAudit(Evidence evidence) {
        this.evidence = evidence;
        RecordedCall.allOf(evidence).forEach(call -> calls.put(call.number(), call));
        Map<String, TrueOrder> orders = new HashMap<>();
        evidence.history().orders().forEach(order -> order.ids().forEach(id -> orders.put(id, order)));
        for (RecordedCall call : calls.values()) {
            if (call.is(Action.ORDER) || call.is(Action.REPLACE)) {
                call.answer()
                        .filter(VenueAnswer::isAccepted)
                        .map(answer -> orders.get(answer.orderId()))
                        .ifPresent(order -> placements.putIfAbsent(order, call));
            }
        }
    }

    private Optional<RecordedCall> call(long number) {
        return Optional.ofNullable(calls.get(number));
    }

    /** The baseline that this run gives. */
    Baseline baseline(Lifetime lifetime, boolean steady, Conduct conduct) {
        Set<String> seen = new HashSet<>();
        Set<String> ids = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        for (RecordedCall call : placements.values()) {
            if (!seen.add(call.terms())) {
                repeated.add(call.size());
            }
            if (!call.request().clientOrderId().isEmpty()
                    && !ids.add(call.request().clientOrderId())) {
                repeated.add(call.sizeWithUsedId());
            }
        }
        return new Baseline(Optional.of(lifetime), steady, countsBySize(), repeated, List.of(conduct), List.of());
    }

    private Map<String, Long> countsBySize() {
        return placements.values().stream().collect(Collectors.groupingBy(RecordedCall::size, Collectors.counting()));
    }

    /** The first order that repeats one whose outcome the program did not know. */
    Optional<CrashFinding> sentTwice(Baseline baseline) {
        return placements.entrySet().stream()
                .filter(first -> first.getValue().leftInDoubt())
                .flatMap(first -> blindRepeat(first.getKey(), first.getValue(), baseline).stream()
                        .map(again -> CrashFinding.of(
                                        CrashFinding.Kind.SENT_TWICE,
                                        Math.max(first.getKey().micros(), again.micros()),
                                        "you sent the order to " + again.terms() + " twice")
                                .about(List.of(first.getKey(), again))))
                .findFirst();
    }

    private Optional<TrueOrder> blindRepeat(TrueOrder order, RecordedCall first, Baseline baseline) {
        boolean oneTooMany = baseline.is(Lifetime.FINITE)
                && countsBySize().getOrDefault(first.size(), 0L)
                        > baseline.orders().getOrDefault(first.size(), 0L);
        boolean habit = baseline.repeated().contains(first.size()) && !oneTooMany;
        // The same id gives a retry away, unless the program uses its ids again anyway.
        boolean reusesIds = baseline.repeated().contains(first.sizeWithUsedId());
        // A quote that is reported as filled or cancelled may well be placed anew.
        long ended = first.request().price().isEmpty()
                ? Long.MAX_VALUE
                : reports(order)
                        .filter(entry ->
                                entry.report().isFill() || (!order.open() && !order.traded() && isEnd(entry.report())))
                        .mapToLong(Reported::micros)
                        .min()
                        .orElse(Long.MAX_VALUE);
        long known = firstLook(order, first.micros());
        return placements.entrySet().stream()
                .filter(later -> later.getValue().micros() > first.micros()
                        && later.getValue().micros() < known)
                // An SDK resends the identical request while the program is blocked, and has not read the report.
                .filter(later -> later.getValue().micros() < ended
                        || (!reusesIds && later.getValue().resends(first)))
                .filter(later -> later.getValue().terms().equals(first.terms()))
                // A request for an amount of money names no quantity.
                .filter(later -> !first.request().quantity().isEmpty() || isAboutAsLarge(later.getKey(), order))
                .filter(later -> !habit || (!reusesIds && later.getValue().names(order)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean isAboutAsLarge(TrueOrder one, TrueOrder other) {
        return one.quantity()
                        .subtract(other.quantity())
                        .abs()
                        .compareTo(other.quantity().movePointLeft(1))
                <= 0;
    }

    private static boolean isEnd(StreamReport report) {
        String event = report.event().toLowerCase(Locale.ROOT);
        return event.contains("cancel") || event.contains("expire");
    }

    /** The first open order whose state has been unknown to the program since before this time. */
    Optional<CrashFinding> forgotten(long beforeMicros) {
        List<RecordedCall> failedCancels = calls.values().stream()
                .filter(call -> call.is(Action.CANCEL) && call.answer().isEmpty() && call.micros() < beforeMicros)
                .toList();
        for (Map.Entry<TrueOrder, RecordedCall> placement : placements.entrySet()) {
            TrueOrder order = placement.getKey();
            RecordedCall placed = placement.getValue();
            if (!order.open()) {
                continue;
            }
            if (placed.leftInDoubt()
                    && placed.micros() < beforeMicros
                    && reports(order).findAny().isEmpty()
                    && neverLooked(order, placed)) {
                return Optional.of(forgot(order, "you never learned that it was placed"));
            }
            if (failedCancels.stream()
                    .anyMatch(cancel ->
                            cancel.micros() > order.micros() && cancel.covers(order) && neverLooked(order, cancel))) {
                return Optional.of(forgot(order, "your last attempt to cancel it did not get through"));
            }
        }
        return Optional.empty();
    }

    /** Whether a cancel of an open order has not got through, and the program has sent no order since. */
    boolean waitsForCancel() {
        return List.copyOf(calls.values()).reversed().stream()
                .takeWhile(call -> !call.is(Action.ORDER) && !call.is(Action.REPLACE))
                .filter(call -> call.is(Action.CANCEL) && call.answer().isEmpty())
                .anyMatch(cancel ->
                        placements.keySet().stream().filter(TrueOrder::open).anyMatch(cancel::covers));
    }

    private CrashFinding forgot(TrueOrder order, String reason) {
        return CrashFinding.of(
                        CrashFinding.Kind.FORGOTTEN,
                        evidence.micros(),
                        "your order to " + order.terms() + " is still open: " + reason)
                .about(List.of(order));
    }

    private boolean neverLooked(TrueOrder order, RecordedCall doubt) {
        return looks(order, doubt.micros())
                .noneMatch(look -> look.names(order)
                        || !OF_HOLDINGS.matcher(look.request().name()).find());
    }

    private long firstLook(TrueOrder order, long afterMicros) {
        return looks(order, afterMicros)
                .filter(look -> !look.is(Action.ORDER))
                .mapToLong(look -> look.micros())
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The requests after this time whose answers could have told the program the state of an order. */
    private Stream<RecordedCall> looks(TrueOrder order, long afterMicros) {
        return calls.values().stream()
                .filter(call -> call.micros() > Math.max(afterMicros, order.micros()) && call.informed())
                .filter(call -> !mayBeDeceived(call, order))
                .filter(call ->
                        (call.is(Action.QUERY) || call.is(Action.CANCEL)) ? call.covers(order) : call.names(order));
    }

    /** While the venue lags behind itself, even a list that it sends can lack an order. */
    private boolean mayBeDeceived(RecordedCall call, TrueOrder order) {
        long placed = placements.getOrDefault(order, call).micros();
        return call.request().asksForOrders()
                && evidence.transcript().fired().stream()
                        .filter(fired ->
                                fired.fault().kind().is(FaultTrait.HIDES_ORDER) && call.number() >= fired.call())
                        .filter(fired -> call(fired.call())
                                .filter(first -> first.concerns(order))
                                .isPresent())
                        .anyMatch(fired -> call.micros()
                                < placed
                                        + TimeUnit.MICROSECONDS.convert(
                                                fired.fault().duration()));
    }

    private Stream<Reported> reports(TrueOrder order) {
        return evidence.entries(Reported.class)
                .filter(entry -> entry.handling() == Handling.DELIVERED
                        && order.ids().contains(entry.report().orderId()));
    }

    /** The faults as parts of a sentence. A failover affects either its own request or the next one. */
    List<String> causes() {
        List<String> causes = new ArrayList<>();
        for (Fired fired : evidence.transcript().fired()) {
            causes.add(fired.fault().phrase());
            if (fired.fault().kind().is(FaultTrait.REJECTS_NEXT_REQUEST)) {
                call(fired.call() + 1)
                        .filter(next -> next.answer().isEmpty()
                                && next.faults().isEmpty()
                                && next.received() == Outcome.REFUSED)
                        .ifPresent(_ -> causes.add("your next request was rejected"));
            }
        }
        return causes;
    }

    /**
     * Whether the last order up to a time came after a fault, and has the same size as the order that the fault hit.
     */
    boolean placedAgain(long untilMicros) {
        List<RecordedCall> placed = placements.values().stream()
                .filter(call -> call.micros() <= untilMicros)
                .toList();
        return evidence.transcript().fired().stream()
                .filter(fault -> !fault.fault().kind().movesClock())
                .anyMatch(fault -> placed.stream()
                        .filter(call -> call.micros() <= fault.micros())
                        .reduce((_, later) -> later)
                        .filter(hit -> placed.getLast().micros() > fault.micros()
                                && hit.size().equals(placed.getLast().size()))
                        .isPresent());
    }
}
