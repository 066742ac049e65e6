package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults.Target;
import dev.bourse.sandbox.market.ManualTrader;

/** A person sells what the account holds. */
public final class ManualTradeFault extends OutsideAction {
    static final String REMEDY =
            "Treat the venue as the source of truth, and reconcile your orders and balances with it.";

    public ManualTradeFault() {
        super(fault("manual-trade")
                .precedence(1)
                .traits(FaultTrait.DEPRIVING, FaultTrait.ON_HOLDINGS)
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "the account's position was closed manually")
                .remedy(_ -> REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, Target target) {
        return instrument(market, target)
                .filter(id -> market.phase(id) == Phase.CONTINUOUS)
                .map(id -> new ManualTrader(market, Math.toIntExact(target.account()), id).closeAll())
                .orElse(false);
    }
}
