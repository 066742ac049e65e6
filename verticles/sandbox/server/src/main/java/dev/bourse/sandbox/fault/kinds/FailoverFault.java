package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import io.vertx.core.Future;

/** A request is executed, all connections break before its response, and the venue is unavailable for a while. */
public final class FailoverFault extends InjectedFault {

    public FailoverFault() {
        super(fault("failover")
                .on(FaultTrigger.TRADING)
                .field("duration", "300ms")
                .precedence(6)
                .seedSlot(20)
                .priority(20)
                .traits(FaultTrait.BLOCKING, FaultTrait.REJECTS_NEXT_REQUEST)
                .longerInSearch()
                .phrase(fault -> "the venue failed over after executing " + fault.subject())
                .remedy(LostAnswerFault::remedy));
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        // Otherwise chance would decide whether the reports get out before the connections break.
        call.venue().holdStreams(call.concluded());
        return Future.succeededFuture();
    }

    @Override
    protected boolean respond(Fault fault, CallInFlight call, VenueAnswer answer) {
        call.fire(fault);
        call.venue().refuseDuring(fault, VenueError.UNAVAILABLE);
        call.disconnect();
        call.venue().abortStreams();
        return true;
    }
}
