package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.FaultSchedule;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.CallWatcher;
import dev.bourse.sandbox.front.FaultInjector;
import dev.bourse.sandbox.front.InjectedFault;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** For a while, the venue responds that an order which it has just accepted does not exist. */
public final class UnknownOrderFault extends InjectedFault {
    private static final int MAX_CANDIDATES = 16;

    public UnknownOrderFault() {
        super(fault("unknown-order")
                .on(FaultTrigger.ORDER)
                .field("duration", "2s")
                .priority(20)
                .traits(FaultTrait.HIDES_ORDER)
                .aimsAt(site -> site.is(Trait.FOLLOWED_UP))
                .skippedIf(ProgramProfile::fast, "they require normal clock speed")
                .phrase(_ -> "the venue did not find an order that it had just accepted")
                .remedy(_ -> "If the venue cannot find a new order, keep querying for several seconds."));
    }

    @Override
    protected void arm(FaultInjector venue) {
        venue.watch(new DeniedOrders());
    }

    private record Candidate(long acceptedNanos, FaultSchedule.Due due) {}

    /** The orders that were accepted while the fault was due. It fires only when a query meets one of them in time. */
    private final class DeniedOrders implements CallWatcher {
        private final SequencedMap<String, Candidate> candidates = new LinkedHashMap<>();
        private final Map<String, Long> deniedUntilNanos = new HashMap<>();

        @Override
        public void accepted(CallInFlight call, VenueAnswer answer) {
            if (!answer.orderId().isEmpty()
                    && call.due().first(UnknownOrderFault.this).isPresent()) {
                candidates.putLast(answer.orderId(), new Candidate(call.venue().nanos(), call.due()));
                if (candidates.size() > MAX_CANDIDATES) {
                    candidates.pollFirstEntry();
                }
            }
        }

        @Override
        public boolean respond(CallInFlight call, VenueAnswer answer) {
            if (!call.request().asksForOrders()) {
                return false;
            }
            String text = answer.text();
            String hidden = "";
            for (String order : ids(call.arrivedNanos())) {
                Optional<String> rest = call.request().hasTarget()
                        ? Optional.of("").filter(_ -> order.equals(answer.orderId()))
                        : call.client().without(text, order);
                if (rest.isPresent() && denies(order, call)) {
                    text = rest.get();
                    hidden = order;
                }
            }
            if (hidden.isEmpty()) {
                return false;
            }
            call.note(new VenueAnswer(answer.outcome(), hidden, answer.text()));
            if (call.request().hasTarget()) {
                call.fail(Outcome.REFUSED, VenueError.UNKNOWN_ORDER);
            } else {
                call.deliver(answer, text);
            }
            return true;
        }

        /** The orders that may be denied to a query that has arrived at this time. */
        private List<String> ids(long nanos) {
            candidates
                    .values()
                    .removeIf(order -> order.due().first(UnknownOrderFault.this).isEmpty());
            Stream<String> denied = deniedUntilNanos.keySet().stream().filter(id -> isDenied(id, nanos));
            return Stream.concat(denied, candidates.keySet().stream()).toList();
        }

        /** Whether the response must not show this order. The first such response fires the fault. */
        private boolean denies(String orderId, CallInFlight query) {
            Candidate order = candidates.remove(orderId);
            if (order != null) {
                order.due().first(UnknownOrderFault.this).ifPresent(fault -> {
                    long until = order.acceptedNanos() + fault.duration().toNanos();
                    if (query.arrivedNanos() < until) {
                        deniedUntilNanos.put(orderId, until);
                        query.fire(fault);
                    }
                });
            }
            return isDenied(orderId, query.arrivedNanos());
        }

        private boolean isDenied(String orderId, long nanos) {
            return nanos < deniedUntilNanos.getOrDefault(orderId, nanos);
        }
    }
}
