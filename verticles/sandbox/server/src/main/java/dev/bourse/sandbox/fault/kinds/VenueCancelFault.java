package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults.Target;

/** The venue cancels the account's orders. */
public final class VenueCancelFault extends OutsideAction {

    public VenueCancelFault() {
        super(fault("venue-cancel")
                .precedence(3)
                .priority(20)
                .traits(FaultTrait.ON_ORDERS)
                .aimsAt(FaultSite::placesOpenOrder)
                .phrase(_ -> "the venue cancelled your order")
                .remedy(_ -> ManualTradeFault.REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, Target target) {
        return actOn(order(market, target, _ -> true), order -> endOrders(market, order.account()));
    }
}
