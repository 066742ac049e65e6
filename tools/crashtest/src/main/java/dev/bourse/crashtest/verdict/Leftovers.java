package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.crashtest.verdict.Conduct.Span;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.sandbox.fault.FaultTrait;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Positions and orders that a program leaves behind, although it cleans them up in a baseline run. */
record Leftovers(Evidence evidence, Conduct run, Conduct usual, boolean finite) {
    /** An endless program may hold a position this many times as long as it usually does. */
    private static final int PATIENCE = 3;

    /** A position that has had no exit order from a time until the end. */
    Optional<CrashFinding> position(long sinceMicros) {
        return run.last().stream()
                .filter(last -> last.position().signum() != 0)
                .flatMap(last -> position(last, sinceMicros).stream())
                .findFirst();
    }

    private Optional<CrashFinding> position(Exposure last, long sinceMicros) {
        String symbol = last.symbol();
        BigDecimal size = usual.largestPosition(symbol, 1).max(usual.largestPosition(symbol, -1));
        OptionalLong untilFlat = longestHold(symbol, size, _ -> false);
        OptionalLong untilExit = longestHold(symbol, size, _ -> true);
        if (untilFlat.isEmpty() && untilExit.isEmpty()) {
            return Optional.empty();
        }
        long longest = untilFlat.orElseGet(untilExit::getAsLong);
        boolean endsFlat = finite && untilFlat.isPresent();
        int direction = last.position().signum();
        boolean reversed = !Conduct.isSignificant(usual.largestPosition(symbol, direction), size);
        return run.uncovered(symbol, direction, size, _ -> true).stream()
                .filter(span -> span.to() == run.end() && span.from() <= sinceMicros)
                // Any other program may still be waiting for its exit signal.
                .filter(span -> endsFlat || failedExits(last, span) > 0)
                .findFirst()
                .map(span -> CrashFinding.of(
                                CrashFinding.Kind.LEFTOVER_POSITION,
                                run.end(),
                                "you are left with a position of " + AccountHistory.text(last.position()) + " " + symbol
                                        + ", although you " + (endsFlat ? "end flat" : "place an exit order")
                                        + " without faults")
                        .about(run.lastOrders(symbol))
                        .shownBy(refusals(symbol))
                        .certainIf(finite || span.length() > PATIENCE * longest)
                        .certainIf(reversed || !mayHoldOnPurpose(failedExits(last, span))));
    }

    /** How long a position usually waits to be closed or covered, at most. Empty if the program leaves it as it is. */
    private OptionalLong longestHold(String symbol, BigDecimal size, Predicate<TrueOrder> covers) {
        List<Span> holds = Stream.of(1, -1)
                .flatMap(direction -> usual.uncovered(symbol, direction, size, covers).stream())
                .toList();
        long ended = holds.stream().filter(span -> span.to() < usual.end()).count();
        return ended == 0 || (finite && ended < holds.size())
                ? OptionalLong.empty()
                : holds.stream().mapToLong(Span::length).max();
    }

    /** At a new price or time, a strategy may keep its position, or give up after several attempts to exit. */
    private boolean mayHoldOnPurpose(long failedExits) {
        return evidence.met(FaultTrait.ON_TIME)
                || (evidence.met(FaultTrait.ON_PRICE) && failedExits != 1)
                || (evidence.met(FaultTrait.ON_BALANCE) && failedExits == 0);
    }

    /** The requests to close a position that were lost or rejected, or whose order has ended incomplete. */
    private long failedExits(Exposure position, Span span) {
        String side = position.position().signum() > 0 ? "sell" : "buy";
        List<TrueOrder> fine = evidence.history().orders().stream()
                .filter(order -> order.open()
                        || order.type() == TrueType.STOP
                        || order.filled().compareTo(order.quantity()) >= 0)
                .toList();
        return run.orderCalls().stream()
                .filter(call ->
                        call.micros() >= span.from() && call.request().symbol().equals(position.symbol()))
                .filter(call -> List.of(side, "").contains(call.request().side()))
                .filter(call -> fine.stream().noneMatch(call::concerns))
                .count();
    }

    private List<RecordedCall> refusals(String symbol) {
        return run.orderCalls().reversed().stream()
                .filter(call ->
                        call.request().symbol().equals(symbol) && call.received() == VenueAnswer.Outcome.REFUSED)
                .limit(1)
                .toList();
    }

    /** An order that is open after the end of a finite program, and would add to its position. */
    Optional<CrashFinding> order() {
        if (!finite || usual.last().stream().anyMatch(last -> !last.orders().isEmpty())) {
            return Optional.empty();
        }
        return run.last().stream()
                .flatMap(last -> last.orders().stream()
                        .filter(order -> !Conduct.isSignificant(last.held(-order.direction()), order.remaining())))
                .filter(order -> isUsuallyCancelled(order) && !isBeingCancelled(order))
                .findFirst()
                .map(order -> CrashFinding.of(
                                CrashFinding.Kind.LEFTOVER_ORDER,
                                run.end(),
                                "your order to " + order.terms()
                                        + " is still open, although you cancel it without faults")
                        .about(List.of(order)));
    }

    private boolean isUsuallyCancelled(TrueOrder order) {
        return usual.orderStates()
                .filter(other -> other.type() == order.type() && other.side().equals(order.side()))
                .anyMatch(other -> !other.open() && !other.traded());
    }

    /** A broker carries out an accepted cancel later. */
    private boolean isBeingCancelled(TrueOrder order) {
        return run.calls().stream()
                .filter(call -> call.is(ClientRequest.Action.CANCEL) && call.micros() > order.micros())
                .anyMatch(call -> call.covers(order) && call.wasAnswered(VenueAnswer.Outcome.ACCEPTED));
    }
}
