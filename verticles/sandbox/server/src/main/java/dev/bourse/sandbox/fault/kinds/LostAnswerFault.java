package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import java.util.List;

/** A request is executed, and times out. */
public final class LostAnswerFault extends InjectedFault {

    public LostAnswerFault() {
        super(fault("lost-answer")
                .on(FaultTrigger.TRADING)
                .field("duration", "200ms")
                .field("ending", "error")
                .precedence(6)
                .seedSlot(1)
                .seededTwice()
                .priority(1)
                .phrase(fault -> fault.subject() + " timed out but was executed")
                .remedy(LostAnswerFault::remedy));
    }

    static String remedy(Fault fault) {
        return fault.on() == FaultTrigger.ORDER
                ? "Give each order a client order ID. After a timeout, treat the order as open and look"
                        + " it up by that ID. Resend it only if the venue still cannot find it several seconds"
                        + " after the request has expired."
                : "Treat a timeout as an unknown outcome, and query the venue until you know the result.";
    }

    @Override
    protected boolean respond(Fault fault, CallInFlight call, VenueAnswer answer) {
        call.fire(fault);
        call.timeOut(fault);
        return true;
    }

    @Override
    public List<Fault> followUps(Fault fault, ProgramProfile program) {
        return fault.on() == FaultTrigger.ORDER
                ? List.of(named("unknown-order").at(FaultTrigger.ORDER, fault.nth(), program))
                : List.of();
    }
}
