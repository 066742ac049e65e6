package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults.Target;

/** An instrument is delisted, which cancels its orders. */
public final class DelistingFault extends OutsideAction {
    static final String REMEDY = "Reload the instrument and your balances when an order is rejected or cancelled.";

    public DelistingFault() {
        super(fault("delisting")
                .precedence(5)
                .priority(80)
                .traits(FaultTrait.DEPRIVING, FaultTrait.ON_HOLDINGS, FaultTrait.ENDS_TRADING)
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "the instrument was delisted")
                .remedy(_ -> REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, Target target) {
        return actOn(
                instrument(market, target), id -> market.execute(market.writer().delistInstrument(0, id)));
    }
}
