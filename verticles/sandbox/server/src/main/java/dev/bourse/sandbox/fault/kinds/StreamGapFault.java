package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;

/** A stream loses a message, and all that follow within the duration. */
public final class StreamGapFault extends InjectedFault {

    public StreamGapFault() {
        super(fault("stream-gap")
                .on(FaultTrigger.BOOK, FaultTrigger.UPDATE, FaultTrigger.FILL, FaultTrigger.REPORT)
                .field("duration", "0ms")
                .seedSlot(11)
                .phrase(fault -> fault.stream() + " had a gap")
                .remedy(_ -> MissingReportFault.REMEDY));
    }

    @Override
    protected void onMessage(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.stream().loseAllUntil(message.venue().endOf(fault));
        message.lose();
    }
}
