package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;

/** The venue rejects all requests for a while, and says how long to wait. */
public final class RateLimitFault extends InjectedFault {

    public RateLimitFault() {
        super(fault("rate-limit")
                .on(FaultTrigger.ALL_REQUESTS)
                .field("duration", "500ms")
                .precedence(2)
                .seedSlot(15)
                .priority(20)
                .traits(FaultTrait.BLOCKING)
                .longerInSearch()
                .phrase(fault -> fault.subject() + " hit a rate limit")
                .remedy(_ -> RefusalFault.REMEDY));
    }

    @Override
    protected boolean intercept(Fault fault, CallInFlight call) {
        call.fire(fault);
        call.venue().refuseDuring(fault, VenueError.RATE_LIMIT);
        call.refuse(VenueError.RATE_LIMIT);
        return true;
    }
}
