package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;

/** An order report is delayed. */
public final class LateReportFault extends InjectedFault {

    public LateReportFault() {
        super(fault("late-report")
                .on(FaultTrigger.FILL, FaultTrigger.REPORT)
                .field("duration", "500ms")
                .precedence(1)
                .seedSlot(8)
                .priority(20)
                .longerInSearch()
                .phrase(fault -> fault.subject() + " arrived late")
                .remedy(_ -> DoubledReportFault.REMEDY));
    }

    @Override
    protected void onMessage(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.delay(fault.duration());
    }
}
