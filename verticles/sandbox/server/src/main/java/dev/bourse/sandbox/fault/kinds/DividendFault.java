package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.sandbox.market.DrivenMarket;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** A dividend falls due while the market is closed, which a short position pays. */
public final class DividendFault extends MarketClosure {

    public DividendFault() {
        super(fault("dividend")
                .percent(2, 1, 50)
                .priority(80)
                .traits(FaultTrait.ON_PRICE)
                .aimsAt(site -> site.placesOrder() && site.is(Trait.SHORT))
                .phrase(_ -> "a dividend was due overnight")
                .remedy(_ -> OvernightSplitFault.REMEDY));
    }

    @Override
    boolean beforeJump(Fault fault, DrivenMarket market, String symbol, TimeJump jump) {
        PricedInstrument priced = market.view().priced(market.instrument(symbol));
        long perBlock = BigDecimal.valueOf(priced.marketPrice())
                .multiply(BigDecimal.valueOf(priced.tickQuoteUnits() * fault.percent()))
                .multiply(BigDecimal.valueOf(CorporateAction.DIVIDEND_SCALE * CorporateAction.DIVIDEND_BLOCK))
                .divide(BigDecimal.valueOf(100L * priced.tickDivisor()), 0, RoundingMode.UP)
                .longValue();
        return schedule(market, symbol, jump, CorporateAction.Terms.blockDividend(perBlock));
    }
}
