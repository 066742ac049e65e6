package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.HouseFaults;
import dev.bourse.sandbox.market.HouseFaults.Target;
import io.vertx.core.Future;
import java.util.Map;

/** An order trades while a request to change it is on the way. */
abstract class CrossingFill extends InjectedFault {
    CrossingFill(FaultSpec spec) {
        super(spec.percent(100, 1, 100)
                .precedence(1)
                .aimsAt(site -> site.is(Trait.RESTING))
                .remedy(_ -> "A cancel or replace can fail. Read the order's final filled quantity before placing"
                        + " an order for the remainder."));
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        return call.attempt(fault, () -> cross(fault, call));
    }

    static Future<Boolean> cross(Fault fault, CallInFlight call) {
        ClientRequest request = call.request();
        if (!request.orderId().isEmpty()) {
            return call.fill(request.orderId(), fault);
        }
        if (!request.originalClientOrderId().isEmpty()) {
            return call.fill(call.venue().orderId(request.originalClientOrderId()), fault);
        }
        // A cancel that names no order applies to all orders.
        Target any = new Target(call.venue().account(), request.symbol(), "");
        return call.venue().inMarket(market -> new HouseFaults(market).fill(any, fault.percent(), 1));
    }

    /** After a partial fill the request succeeds, so no error tells the program about the fill. */
    @Override
    public Map<String, Fault> variants(Fault fault, FaultSite site) {
        return Map.of("with a partial fill", fault.withPercent(70));
    }
}
