package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;

/** The exchange rejects an order or a replace that the broker has accepted. */
public final class LateRejectionFault extends RoutingFault {
    public LateRejectionFault() {
        super(
                fault("late-rejection")
                        .on(FaultTrigger.ORDER, FaultTrigger.REPLACE)
                        .field("duration", "200ms")
                        .priority(8)
                        .traits(FaultTrait.REJECTS_LATE)
                        .aimsAt(FaultSite::trades)
                        .phrase(fault -> fault.subject() + " was accepted and then rejected")
                        .remedy(_ -> "Track each order to a final status, because it can be rejected after a successful"
                                + " response. If a replace is rejected, the original order is still live."),
                /* rejects= */ true);
    }
}
