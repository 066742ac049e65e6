package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;

/** A stream stays open and sends nothing, and then catches up. */
public final class StreamSilenceFault extends InjectedFault {

    public StreamSilenceFault() {
        super(fault("stream-silence")
                .on(FaultTrigger.REPORT, FaultTrigger.FILL, FaultTrigger.UPDATE, FaultTrigger.BOOK)
                .field("duration", "500ms")
                .seedSlot(12)
                .longerInSearch()
                .phrase(fault -> fault.stream() + " went silent")
                .remedy(_ -> MissingReportFault.REMEDY));
    }

    @Override
    protected void onStream(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.stream().holdUntil(message.venue().after(fault.duration()));
    }
}
