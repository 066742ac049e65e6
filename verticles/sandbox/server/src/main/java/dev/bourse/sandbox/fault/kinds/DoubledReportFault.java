package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;

/** An order report is delivered twice. */
public final class DoubledReportFault extends InjectedFault {
    static final String REMEDY =
            "Track each order's cumulative filled quantity, and never overwrite newer state with" + " older state.";

    public DoubledReportFault() {
        super(fault("doubled-report")
                .on(FaultTrigger.FILL, FaultTrigger.REPORT)
                .precedence(2)
                .seedSlot(9)
                .seededTwice()
                .priority(5)
                .phrase(fault -> fault.subject() + " arrived twice")
                .remedy(_ -> REMEDY));
    }

    @Override
    protected void onMessage(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.duplicate();
    }
}
