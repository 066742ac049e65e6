package dev.bourse.sandbox.fault;

import java.util.ArrayList;
import java.util.Comparator;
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

        /** The first fault of each kind that the event may still fire, in order of precedence. */
        public List<Fault> faults() {
            return faults.stream()
                    .map(Fault::kind)
                    .distinct()
                    .sorted(Comparator.comparingInt(kind -> kind.spec().precedence))
                    .flatMap(kind -> first(kind).stream())
                    .toList();
        }

        /** Removes a fault from the schedule. False if another event has taken it meanwhile. */
        public boolean take(Fault fault) {
            return waiting.remove(fault);
        }

        /** The first fault of this kind that the event may still fire. */
        public Optional<Fault> first(FaultKind kind) {
            return faults.stream()
                    .filter(fault -> fault.kind().equals(kind) && waiting.contains(fault))
                    .findFirst();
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
        return waiting.stream().anyMatch(fault -> fault.kind().equals(kind));
    }
}
