package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.front.MessageInFlight;
import java.time.Duration;

/** A connection becomes half-open: it delivers nothing and never closes, unless the client writes to it. */
public final class DeadStreamFault extends InjectedFault {
    private static final Duration FOREVER = Duration.ofDays(365);

    public DeadStreamFault() {
        super(fault("dead-stream")
                .on(FaultTrigger.UPDATE, FaultTrigger.REPORT, FaultTrigger.FILL, FaultTrigger.BOOK)
                .priority(10)
                .traits(FaultTrait.NEEDS_WATCHDOG)
                .aimsAt(site -> site.on() == FaultTrigger.UPDATE || site.on() == FaultTrigger.REPORT)
                .phrase(fault -> fault.stream() + " died without closing")
                .remedy(_ -> "Send pings, or reconnect when a stream has been silent for too long. Then query for"
                        + " anything you missed."));
    }

    @Override
    protected void onStream(Fault fault, MessageInFlight message) {
        message.fire(fault);
        message.stream().halfOpenUntil(message.venue().after(FOREVER));
    }
}
