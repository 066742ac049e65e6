package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;

/** A request is rejected with an error that invites a retry. */
public final class RefusalFault extends InjectedFault {
    static final String REMEDY = "Back off and retry after a transient error, and track each order until the venue"
            + " reports a final status.";

    public RefusalFault() {
        super(fault("refusal")
                .on(FaultTrigger.ALL_REQUESTS)
                .precedence(4)
                .seedSlot(3)
                .priority(4)
                .phrase(fault -> fault.subject() + " was rejected with a retryable error")
                .remedy(_ -> REMEDY));
    }

    @Override
    protected boolean intercept(Fault fault, CallInFlight call) {
        call.fire(fault);
        call.refuse(VenueError.TRY_AGAIN);
        return true;
    }

    /** Programs check the response to an order more often than the response to a cancel. */
    @Override
    public FaultTrigger preferredTrigger() {
        return FaultTrigger.CANCEL;
    }
}
