package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.sandbox.market.DrivenMarket;

/** A split takes effect while the market is closed. */
public final class OvernightSplitFault extends MarketClosure {
    static final String REMEDY = "Reload positions, cash and order prices at the start of each trading day.";

    public OvernightSplitFault() {
        super(fault("overnight-split")
                .priority(80)
                .traits(FaultTrait.DEPRIVING, FaultTrait.ON_HOLDINGS, FaultTrait.SPLITS)
                .aimsAt(site -> site.placesOrder() && site.is(Trait.WITH_ORDERS))
                .phrase(_ -> "the instrument was split overnight")
                .remedy(_ -> REMEDY));
    }

    @Override
    boolean beforeJump(Fault fault, DrivenMarket market, String symbol, TimeJump jump) {
        return schedule(market, symbol, jump, CorporateAction.Terms.split(2, 1));
    }
}
