package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.front.CallInFlight;
import io.vertx.core.Future;
import java.util.Map;

/** A request is executed, and the program is killed before the response. */
public final class KillFault extends ProcessFault {

    public KillFault() {
        super(fault("kill")
                .precedence(5)
                .priority(7)
                .phrase(fault ->
                        "your bot was killed before the response to " + fault.subject() + " and then restarted"));
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        // Otherwise chance would decide whether the reports get out before the connections break.
        call.venue().holdStreams(call.concluded());
        return Future.succeededFuture();
    }

    @Override
    protected boolean respond(Fault fault, CallInFlight call, VenueAnswer answer) {
        if (!canEnd(call)) {
            return false;
        }
        call.fire(fault);
        // The connections stay silent until the program is gone, since it would react if they broke.
        call.venue().holdStreams(call.venue().endProgram(fault).andThen(_ -> call.disconnect()));
        return true;
    }

    /** An order that is filled while the program is down cannot be left behind. */
    @Override
    public Map<String, Fault> variants(Fault fault, FaultSite site) {
        return site.is(Trait.RESTING) ? Map.of("while nothing trades", fault.withPercent(0)) : Map.of();
    }
}
