package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults;

/** A resting order is filled before the client's next request. Nothing races, so this also serves as a baseline. */
public final class EarlyFillFault extends OutsideAction {
    public EarlyFillFault() {
        super(fault("early-fill")
                .priority(20)
                .traits(FaultTrait.BASELINE)
                .aimsAt(site -> site.placesOrder() && site.is(FaultSite.Trait.RESTING))
                .phrase(_ -> "your resting order was filled")
                .remedy(_ -> PriceJumpFault.REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, HouseFaults.Target target) {
        return HouseFaults.fill(market, target, 100, 1);
    }
}
