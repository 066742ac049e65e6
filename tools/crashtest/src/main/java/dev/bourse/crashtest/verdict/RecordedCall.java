package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TranscriptEntry.Answered;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request of the program, with all entries of the transcript that belong to it.
 *
 * @param micros when it arrived, on the wall clock
 * @param ofBroker whether it went to the API of a stock broker
 * @param faults those that have fired at it
 * @param answer what the venue has answered, empty if a fault kept the request from it
 * @param received what the program has learned
 */
public record RecordedCall(
        long number,
        long micros,
        ClientRequest request,
        boolean ofBroker,
        Set<FaultKind> faults,
        Optional<VenueAnswer> answer,
        Outcome received) {

    /** The calls of a transcript, oldest first. */
    public static List<RecordedCall> allOf(Evidence evidence) {
        Map<Long, VenueAnswer> answers = new HashMap<>();
        Map<Long, Outcome> outcomes = new HashMap<>();
        Map<Long, Set<FaultKind>> faults = new HashMap<>();
        evidence.entries(Answered.class).forEach(entry -> answers.put(entry.call(), entry.answer()));
        evidence.entries(Received.class).forEach(entry -> outcomes.put(entry.call(), entry.outcome()));
        evidence.entries(Fired.class)
                .forEach(entry -> faults.computeIfAbsent(entry.call(), _ -> new HashSet<>())
                        .add(entry.fault().kind()));
        return evidence.entries(Requested.class)
                .map(entry -> new RecordedCall(
                        entry.call(),
                        entry.micros(),
                        entry.request(),
                        entry.protocol().ofBroker(),
                        faults.getOrDefault(entry.call(), Set.of()),
                        Optional.ofNullable(answers.get(entry.call())),
                        outcomes.getOrDefault(entry.call(), Outcome.UNKNOWN)))
                .toList();
    }

    public boolean is(Action action) {
        return request.action() == action;
    }

    /** Whether the venue itself has answered so, and not a fault in its place. */
    public boolean wasAnswered(Outcome outcome) {
        return answer.filter(given -> given.outcome() == outcome).isPresent();
    }

    /** Whether the venue's real answer has reached the program, and was not a stale one. */
    boolean informed() {
        return received != Outcome.UNKNOWN
                && wasAnswered(received)
                && faults.stream().noneMatch(kind -> kind.is(FaultTrait.FALSIFIES_RESPONSE));
    }

    /** Whether it directly follows another request and is identical, including any client order id. */
    boolean resends(RecordedCall earlier) {
        return number == earlier.number + 1 && request.equals(earlier.request);
    }

    boolean leftInDoubt() {
        return received == Outcome.UNKNOWN && !faults.isEmpty();
    }

    /** Whether the request has created this order, or names it. */
    public boolean concerns(TrueOrder order) {
        return names(order)
                || answer.filter(given -> order.ids().contains(given.orderId())).isPresent();
    }

    boolean names(TrueOrder order) {
        return order.ids().contains(request.orderId())
                || (!order.clientOrderId().isEmpty()
                        && List.of(request.clientOrderId(), request.originalClientOrderId())
                                .contains(order.clientOrderId()));
    }

    /** Whether it refers to one earlier order. */
    boolean hasTarget() {
        return request.hasTarget();
    }

    /**
     * Whether the request is about this order, or applies to all orders with its symbol and side. A dialect may know
     * the order by a client order id that the core does not have, as after a replace.
     */
    boolean covers(TrueOrder order) {
        return concerns(order)
                || (!hasTarget()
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
