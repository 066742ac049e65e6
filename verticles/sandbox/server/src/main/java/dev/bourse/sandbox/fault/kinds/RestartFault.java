package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.front.CallInFlight;

/** The program gets its response, and is then asked to stop. */
public final class RestartFault extends ProcessFault {

    public RestartFault() {
        super(fault("restart")
                .precedence(7)
                .priority(20)
                .traits(FaultTrait.GRACEFUL_STOP)
                .phrase(fault -> "your bot was restarted after " + fault.subject()));
    }

    @Override
    protected boolean respond(Fault fault, CallInFlight call, VenueAnswer answer) {
        // Without keep-alive, the response closes the connection, so ask first.
        boolean ends = canEnd(call);
        call.deliver(answer);
        if (ends) {
            call.fire(fault);
            call.venue().endProgram(fault);
        }
        return true;
    }
}
