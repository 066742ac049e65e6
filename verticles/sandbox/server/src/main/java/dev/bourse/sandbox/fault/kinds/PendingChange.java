package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSchedule;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.FaultInjector;
import io.vertx.core.Future;
import java.util.Map;

/** A cancel or replace stays pending. Halfway through, {@code percent} of a resting order fills. */
abstract class PendingChange extends RoutingFault {
    PendingChange(FaultSpec spec) {
        super(spec.field("duration", "3s").percent(0, 0, 100).aimsAt(FaultSite::trades), /* rejects= */ false);
    }

    @Override
    void whilePending(Fault fault, CallInFlight call) {
        FaultInjector venue = call.venue();
        FaultSchedule script = venue.schedule();
        if (fault.percent() > 0) {
            var _ = venue.track(venue.after(fault.duration().dividedBy(2))
                    .compose(_ -> script.equals(venue.schedule())
                            ? CrossingFill.cross(fault, call)
                            : Future.succeededFuture(false))
                    .mapEmpty());
        }
    }

    @Override
    public Map<String, Fault> variants(Fault fault, FaultSite site) {
        return site.is(FaultSite.Trait.RESTING) ? Map.of("while the order fills", fault.withPercent(100)) : Map.of();
    }
}
