package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;

/** A connection breaks instead of delivering a message. */
public final class StreamCloseFault extends InjectedFault {

    public StreamCloseFault() {
        super(fault("stream-close")
                .on(FaultTrigger.REPORT, FaultTrigger.FILL, FaultTrigger.UPDATE, FaultTrigger.BOOK)
                .precedence(1)
                .seedSlot(13)
                .priority(20)
                .phrase(fault -> fault.stream() + " closed")
                .remedy(_ -> MissingReportFault.REMEDY));
    }

    @Override
    protected void onStream(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.lose();
        message.stream().abort();
    }
}
