package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.MarketBlueprint;
import java.math.BigDecimal;
import java.util.Optional;

/** The market closes, and opens at another price. */
public final class OpeningGapFault extends MarketClosure {

    public OpeningGapFault() {
        super(fault("opening-gap")
                .percent(-10, -50, 50)
                .traits(FaultTrait.ON_PRICE)
                .aimsAt(FaultSite::placesOrder)
                .phrase(fault -> "the market closed, and opened " + Math.abs(fault.percent()) + " % "
                        + (fault.percent() < 0 ? "lower" : "higher"))
                .remedy(_ -> "Expect the market to open far from the previous close, even beyond your stops."));
    }

    @Override
    public Optional<String> timeObstacle(MarketBlueprint market, long now) {
        return super.timeObstacle(market, now)
                .or(() ->
                        Optional.of("an opening gap requires simulated traders").filter(_ -> !market.hasCrowd()));
    }

    @Override
    boolean beforeJump(Fault fault, DrivenMarket market, String symbol, TimeJump jump) {
        return market.view().instrumentId(symbol) >= 0;
    }

    /** Only the simulated traders learn the new value, so that the opening auction is the first to show it. */
    @Override
    void duringJump(Fault fault, DrivenMarket market, String symbol) {
        int instrument = market.instrument(symbol);
        market.activate(instrument);
        market.shock(instrument, BigDecimal.valueOf(fault.percent()));
    }
}
