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
                ? "It gives each order an id of its own. Without an answer, it counts the order as open"
                        + " and asks for it by that id. It sends it again only if the venue still does not know"
                        + " it after the request has expired and some more seconds have passed."
                : "It takes a request without an answer for neither done nor failed, and asks until it knows.";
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
