package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults.Target;

/** A person cancels an order. */
public final class ManualCancelFault extends OutsideAction {

    public ManualCancelFault() {
        super(fault("manual-cancel")
                .precedence(2)
                .traits(FaultTrait.ON_ORDERS)
                .aimsAt(FaultSite::placesOpenOrder)
                .phrase(_ -> "your order was cancelled manually")
                .remedy(_ -> ManualTradeFault.REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, Target target) {
        return actOn(
                order(market, target, _ -> true),
                order -> market.execute(market.writer().cancelOrder(0, order.account(), order.id())));
    }
}
