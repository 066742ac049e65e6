package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.ClientStream;
import dev.bourse.sandbox.front.InjectedFault;

/** The venue closes all streams in order, and rejects requests for a while. */
public final class MaintenanceFault extends InjectedFault {

    public MaintenanceFault() {
        super(fault("maintenance")
                .on(FaultTrigger.ALL_REQUESTS)
                .field("duration", "300ms")
                .precedence(1)
                .seedSlot(17)
                .traits(FaultTrait.BLOCKING)
                .longerInSearch()
                .phrase(_ -> "the venue went into maintenance")
                .remedy(_ -> RefusalFault.REMEDY));
    }

    @Override
    protected boolean intercept(Fault fault, CallInFlight call) {
        call.fire(fault);
        call.venue().refuseDuring(fault, VenueError.UNAVAILABLE);
        call.refuse(VenueError.UNAVAILABLE);
        call.venue().streams().forEach(ClientStream::shutDown);
        return true;
    }
}
