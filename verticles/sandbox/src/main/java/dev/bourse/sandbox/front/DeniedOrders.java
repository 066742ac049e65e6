package dev.bourse.sandbox.front;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultSchedule;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The orders that the venue denies in its answers to queries, because {@code unknown-order} was due when it accepted
 * them. The fault stays in the schedule until a query meets one of them in time. Not thread-safe.
 */
final class DeniedOrders {
    private static final int MAX_CANDIDATES = 16;

    private final SequencedMap<String, Candidate> candidates = new LinkedHashMap<>();
    private final Map<String, Long> deniedUntilNanos = new HashMap<>();

    private record Candidate(long acceptedNanos, FaultSchedule.Due due) {}

    void accepted(String orderId, long nanos, FaultSchedule.Due due) {
        if (!orderId.isEmpty() && due.has(FaultKind.UNKNOWN_ORDER)) {
            candidates.putLast(orderId, new Candidate(nanos, due));
            if (candidates.size() > MAX_CANDIDATES) {
                candidates.pollFirstEntry();
            }
        }
    }

    /** The orders that may be denied to a query that has arrived at this time. */
    List<String> ids(long nanos) {
        candidates.values().removeIf(order -> !order.due().has(FaultKind.UNKNOWN_ORDER));
        Stream<String> denied = deniedUntilNanos.keySet().stream().filter(id -> isDenied(id, nanos));
        return Stream.concat(denied, candidates.keySet().stream()).toList();
    }

    /**
     * Whether an answer must not show this order.
     *
     * @param fired gets the fault if this is the first such answer
     */
    boolean denies(String orderId, long nanos, Consumer<Fault> fired) {
        Optional.ofNullable(candidates.remove(orderId))
                .ifPresent(order -> order.due().take(FaultKind.UNKNOWN_ORDER).ifPresent(fault -> {
                    long until = order.acceptedNanos() + fault.duration().toNanos();
                    if (nanos < until) {
                        deniedUntilNanos.put(orderId, until);
                        fired.accept(fault);
                    } else {
                        order.due().putBack(fault);
                    }
                }));
        return isDenied(orderId, nanos);
    }

    private boolean isDenied(String orderId, long nanos) {
        return nanos < deniedUntilNanos.getOrDefault(orderId, nanos);
    }

    void clear() {
        candidates.clear();
        deniedUntilNanos.clear();
    }
}
