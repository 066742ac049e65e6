package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;

/** An order report is never delivered. */
public final class MissingReportFault extends InjectedFault {
    static final String REMEDY =
            "Do not rely on the stream alone. Reconnect when it fails, and poll your orders" + " periodically.";

    public MissingReportFault() {
        super(fault("missing-report")
                .on(FaultTrigger.FILL, FaultTrigger.REPORT)
                .seedSlot(10)
                .seededTwice()
                .priority(6)
                .phrase(fault -> fault.subject() + " was lost")
                .remedy(_ -> REMEDY));
    }

    @Override
    protected void onMessage(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.lose();
    }
}
