package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.CallWatcher;
import dev.bourse.sandbox.front.FaultInjector;
import dev.bourse.sandbox.front.InjectedFault;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** A query gets its previous response again, although the state has changed. */
public final class StaleAnswerFault extends InjectedFault {
    private static final int MAX_KEPT_ANSWERS = 64;

    public StaleAnswerFault() {
        super(fault("stale-answer")
                .on(FaultTrigger.QUERY, FaultTrigger.MARKET_QUERY)
                .seedSlot(14)
                .traits(FaultTrait.FALSIFIES_RESPONSE)
                .aimsAt(site -> site.is(Trait.CHANGING))
                .phrase(fault -> fault.subject() + " returned stale data")
                .remedy(_ -> DoubledReportFault.REMEDY));
    }

    @Override
    protected void arm(FaultInjector venue) {
        venue.watch(new PreviousAnswers());
    }

    private final class PreviousAnswers implements CallWatcher {
        private final SequencedMap<String, String> byQuery = new LinkedHashMap<>();

        @Override
        public String rewrite(CallInFlight call, String text) {
            String query = call.parsed().queryKey();
            boolean isQuery = triggers().stream().anyMatch(FaultTrigger.of(call.request())::contains);
            if (!isQuery || query.isEmpty() || !call.venue().schedule().awaits(StaleAnswerFault.this)) {
                return text;
            }
            String previous = byQuery.putLast(query, text);
            if (byQuery.size() > MAX_KEPT_ANSWERS) {
                byQuery.pollFirstEntry();
            }
            if (previous == null
                    || call.client().content(previous).equals(call.client().content(text))) {
                return text;
            }
            Optional<Fault> due = call.due().first(StaleAnswerFault.this);
            due.ifPresent(call::fire);
            return due.isPresent() ? previous : text;
        }
    }
}
