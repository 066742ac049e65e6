package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import io.vertx.core.Future;
import java.math.BigDecimal;

/** The price moves just before a request arrives. */
public final class PriceJumpFault extends InjectedFault {
    static final String REMEDY = "Be prepared for any order, including a stop, to fill at any time.";

    public PriceJumpFault() {
        super(fault("price-jump")
                .on(FaultTrigger.ORDER, FaultTrigger.CANCEL, FaultTrigger.REPLACE, FaultTrigger.MARKET_QUERY)
                .percent(-2, -50, 50)
                .precedence(2)
                .seedSlot(19)
                .traits(FaultTrait.ON_PRICE)
                .aimsAt(FaultSite::placesOrder)
                .phrase(fault -> "the price " + (fault.percent() < 0 ? "fell" : "rose") + " by "
                        + Math.abs(fault.percent()) + " %")
                .remedy(_ -> REMEDY));
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        return call.attempt(fault, () -> jump(fault, call));
    }

    /** Fails if the price cannot move. */
    static Future<Boolean> jump(Fault fault, CallInFlight call) {
        return call.venue()
                .inMarket(market -> market.jump(call.symbol(), BigDecimal.valueOf(fault.percent()))
                        .map(true));
    }
}
