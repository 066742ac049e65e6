package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.TranscriptEntry.Answered;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Reported;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final Map<Long, RoundTrip> trips = new LinkedHashMap<>();
    /** The request that has created each order, oldest first. */
    private final Map<TrueOrder, RoundTrip> placements = new LinkedHashMap<>();

    /** A request and all entries of the transcript that belong to it. */
    private static final class RoundTrip {
        final long micros;
        final ClientRequest request;
        final Set<FaultKind> faults = new HashSet<>();
        Optional<VenueAnswer> answer = Optional.empty();
        Outcome received = Outcome.UNKNOWN;

        RoundTrip(Requested requested) {
            micros = requested.micros();
            request = requested.request();
        }

        boolean is(Action action) {
            return request.action() == action;
        }

        /** Whether the venue's real answer has reached the program, and was not a stale one. */
        boolean informed() {
            return answer.isPresent() && received != Outcome.UNKNOWN && !faults.contains(FaultKind.STALE_ANSWER);
        }

        boolean leftInDoubt() {
            return received == Outcome.UNKNOWN && !faults.isEmpty();
        }

        boolean names(TrueOrder order) {
            return order.ids().contains(request.orderId())
                    || (!order.clientOrderId().isEmpty()
                            && List.of(request.clientOrderId(), request.originalClientOrderId())
                                    .contains(order.clientOrderId()));
        }

        /** Whether the request names this order, or applies to all orders with its symbol and side. */
        boolean covers(TrueOrder order) {
            return names(order)
                    || (request.orderId().isEmpty()
                            && request.originalClientOrderId().isEmpty()
                            && List.of("", order.symbol()).contains(request.symbol())
                            && List.of("", order.side()).contains(request.side()));
        }

        String size() {
            return request.side() + " " + request.quantity() + " " + request.symbol();
        }

        String terms() {
            return size() + " " + request.price();
        }

        String sizeWithUsedId() {
            return size() + " with a used id";
        }
    }

    OrderAudit(Evidence evidence) {
        this.evidence = evidence;
        evidence.entries(Requested.class).forEach(entry -> trips.put(entry.call(), new RoundTrip(entry)));
        evidence.entries(Answered.class)
                .forEach(entry -> trip(entry.call()).ifPresent(trip -> trip.answer = Optional.of(entry.answer())));
        evidence.entries(Received.class)
                .forEach(entry -> trip(entry.call()).ifPresent(trip -> trip.received = entry.outcome()));
        evidence.entries(Fired.class)
                .forEach(entry -> trip(entry.call())
                        .ifPresent(trip -> trip.faults.add(entry.fault().kind())));
        Map<String, TrueOrder> orders = new HashMap<>();
        evidence.history().orders().forEach(order -> order.ids().forEach(id -> orders.put(id, order)));
        for (RoundTrip trip : trips.values()) {
            if (trip.is(Action.ORDER) || trip.is(Action.REPLACE)) {
                trip.answer
                        .filter(VenueAnswer::isAccepted)
                        .map(answer -> orders.get(answer.orderId()))
                        .ifPresent(order -> placements.putIfAbsent(order, trip));
            }
        }
    }

    private Optional<RoundTrip> trip(long call) {
        return Optional.ofNullable(trips.get(call));
    }

    /** The baseline that this run gives. */
    Baseline baseline(Lifetime lifetime, boolean steady) {
        Set<String> seen = new HashSet<>();
        Set<String> ids = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        for (RoundTrip trip : placements.values()) {
            if (!seen.add(trip.terms())) {
                repeated.add(trip.size());
            }
            if (!trip.request.clientOrderId().isEmpty() && !ids.add(trip.request.clientOrderId())) {
                repeated.add(trip.sizeWithUsedId());
            }
        }
        return new Baseline(Optional.of(lifetime), steady, countsBySize(), repeated);
    }

    private Map<String, Long> countsBySize() {
        return placements.values().stream().collect(Collectors.groupingBy(RoundTrip::size, Collectors.counting()));
    }

    /** The first order that repeats one whose outcome the program did not know. */
    Optional<CrashFinding> sentTwice(Baseline baseline) {
        return placements.entrySet().stream()
                .filter(first -> first.getValue().leftInDoubt())
                .flatMap(first -> blindRepeat(first.getKey(), first.getValue(), baseline).stream())
                .findFirst()
                .map(again -> CrashFinding.of(
                        CrashFinding.Kind.SENT_TWICE,
                        again.micros(),
                        "you sent the order to " + again.terms() + " twice"));
    }

    private Optional<TrueOrder> blindRepeat(TrueOrder order, RoundTrip first, Baseline baseline) {
        boolean oneTooMany = baseline.is(Lifetime.FINITE)
                && countsBySize().getOrDefault(first.size(), 0L)
                        > baseline.orders().getOrDefault(first.size(), 0L);
        boolean habit = baseline.repeated().contains(first.size()) && !oneTooMany;
        // The same id gives a retry away, unless the program uses its ids again anyway.
        boolean reusesIds = baseline.repeated().contains(first.sizeWithUsedId());
        // A quote that is reported as filled or cancelled may well be placed anew.
        long ended = first.request.price().isEmpty()
                ? Long.MAX_VALUE
                : reports(order)
                        .filter(entry ->
                                entry.report().isFill() || (!order.open() && !order.traded() && isEnd(entry.report())))
                        .mapToLong(Reported::micros)
                        .min()
                        .orElse(Long.MAX_VALUE);
        long known = Math.min(ended, firstLook(order, first.micros));
        return placements.entrySet().stream()
                .filter(later -> later.getValue().micros > first.micros && later.getValue().micros < known)
                .filter(later -> later.getValue().terms().equals(first.terms()))
                .filter(later -> !habit || (!reusesIds && later.getValue().names(order)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean isEnd(StreamReport report) {
        String event = report.event().toLowerCase(Locale.ROOT);
        return event.contains("cancel") || event.contains("expire");
    }

    /** The first open order whose state has been unknown to the program since before this time. */
    Optional<CrashFinding> forgotten(long beforeMicros) {
        List<RoundTrip> failedCancels = trips.values().stream()
                .filter(trip -> trip.is(Action.CANCEL) && trip.answer.isEmpty() && trip.micros < beforeMicros)
                .toList();
        for (Map.Entry<TrueOrder, RoundTrip> placement : placements.entrySet()) {
            TrueOrder order = placement.getKey();
            RoundTrip placed = placement.getValue();
            if (!order.open()) {
                continue;
            }
            if (placed.leftInDoubt()
                    && placed.micros < beforeMicros
                    && reports(order).findAny().isEmpty()
                    && neverLooked(order, placed)) {
                return Optional.of(forgot(order, "you never learned that it was placed"));
            }
            if (failedCancels.stream()
                    .anyMatch(cancel ->
                            cancel.micros > order.micros() && cancel.covers(order) && neverLooked(order, cancel))) {
                return Optional.of(forgot(order, "your last cancel of it did not get through"));
            }
        }
        return Optional.empty();
    }

    private CrashFinding forgot(TrueOrder order, String reason) {
        return CrashFinding.of(
                CrashFinding.Kind.FORGOTTEN,
                evidence.micros(),
                "your order to " + order.terms() + " is still open: " + reason);
    }

    private boolean neverLooked(TrueOrder order, RoundTrip doubt) {
        return looks(order, doubt.micros)
                .noneMatch(look -> look.names(order)
                        || !OF_HOLDINGS.matcher(look.request.name()).find());
    }

    private long firstLook(TrueOrder order, long afterMicros) {
        return looks(order, afterMicros)
                .filter(look -> !look.is(Action.ORDER))
                .mapToLong(look -> look.micros)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The requests after this time whose answers could have told the program the state of an order. */
    private Stream<RoundTrip> looks(TrueOrder order, long afterMicros) {
        return trips.values().stream()
                .filter(trip -> trip.micros > afterMicros && trip.informed())
                .filter(trip ->
                        (trip.is(Action.QUERY) || trip.is(Action.CANCEL)) ? trip.covers(order) : trip.names(order));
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
            if (fired.fault().kind() == FaultKind.FAILOVER) {
                trip(fired.call() + 1)
                        .filter(next ->
                                next.answer.isEmpty() && next.faults.isEmpty() && next.received == Outcome.REFUSED)
                        .ifPresent(_ -> causes.add("your next request was refused"));
            }
        }
        return causes;
    }

    /**
     * Whether the last order up to a time came after a fault, and has the same size as the order that the fault hit.
     */
    boolean placedAgain(long untilMicros) {
        List<RoundTrip> placed = placements.values().stream()
                .filter(trip -> trip.micros <= untilMicros)
                .toList();
        return evidence.transcript().fired().stream()
                .anyMatch(fault -> placed.stream()
                        .filter(trip -> trip.micros <= fault.micros())
                        .reduce((_, later) -> later)
                        .filter(hit -> placed.getLast().micros > fault.micros()
                                && hit.size().equals(placed.getLast().size()))
                        .isPresent());
    }
}
