package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;

/** A request times out, and is not executed. */
public final class LostRequestFault extends InjectedFault {

    public LostRequestFault() {
        super(fault("lost-request")
                .on(FaultTrigger.ALL_REQUESTS)
                .field("duration", "200ms")
                .field("ending", "error")
                .precedence(5)
                .seedSlot(2)
                .priority(20)
                .phrase(fault -> fault.subject() + " timed out and was not executed")
                .remedy(LostAnswerFault::remedy));
    }

    @Override
    protected boolean intercept(Fault fault, CallInFlight call) {
        call.fire(fault);
        call.client().withhold();
        call.timeOut(fault);
        return true;
    }
}
