package dev.bourse.sandbox.fault;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts the events of one client, and knows which faults of its script are still to fire. Not thread-safe. */
public final class FaultSchedule {
    private final List<Fault> waiting;
    private final Map<FaultTrigger, Long> counts = new EnumMap<>(FaultTrigger.class);

    public FaultSchedule(FaultScript script) {
        waiting = new ArrayList<>(script.faults());
    }

    /** The faults that one event may fire. Those that it does not fire are due again at the next event. */
    public final class Due {
        private final List<Fault> faults;

        private Due(List<Fault> faults) {
            this.faults = faults;
        }

        /** Removes the first fault of these kinds from the schedule, unless another event has taken it meanwhile. */
        public Optional<Fault> take(FaultKind... kinds) {
            for (Fault fault : faults) {
                if (List.of(kinds).contains(fault.kind()) && waiting.remove(fault)) {
                    return Optional.of(fault);
                }
            }
            return Optional.empty();
        }

        /** Whether the event may still fire a fault of this kind. */
        public boolean has(FaultKind kind) {
            return faults.stream().anyMatch(fault -> fault.kind() == kind && waiting.contains(fault));
        }

        /** Puts a fault back into the schedule after it had no effect. */
        public void putBack(Fault fault) {
            waiting.addFirst(fault);
        }
    }

    /** Counts an event, which can be several things at once, such as an order and a request. */
    public Due count(Set<FaultTrigger> event) {
        event.forEach(trigger -> counts.merge(trigger, 1L, Long::sum));
        return new Due(waiting.stream()
                .filter(fault -> event.contains(fault.on()) && counts.getOrDefault(fault.on(), 0L) >= fault.nth())
                .toList());
    }

    /** Whether a fault of this kind is still to fire. */
    public boolean awaits(FaultKind kind) {
        return waiting.stream().anyMatch(fault -> fault.kind() == kind);
    }
}
