package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults.Target;
import dev.bourse.sandbox.market.Interventions;
import dev.bourse.sandbox.scenario.SandboxTrader;
import java.math.BigDecimal;
import java.util.List;

/** An instrument is split two for one during the session. */
public final class SplitFault extends OutsideAction {
    private static final BigDecimal HALVING_PERCENT = BigDecimal.valueOf(-50);

    public SplitFault() {
        super(fault("split")
                .precedence(6)
                .priority(80)
                .traits(FaultTrait.DEPRIVING, FaultTrait.ON_HOLDINGS, FaultTrait.SPLITS)
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "the instrument was split")
                .remedy(_ -> DelistingFault.REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, Target target) {
        return actOn(instrument(market, target), id -> split(market, id));
    }

    /** The core splits no asset in which other instruments are priced, and none twice on one day. */
    private static void split(DrivenMarket market, int instrument) {
        market.activate(instrument);
        int command = market.writer().scheduleAction(0, instrument, 0, CorporateAction.Terms.split(2, 1));
        if (CommandOutcome.of(market.send(command), 0).rejection().isPresent()) {
            redenominate(market, instrument);
        }
    }

    /** Ends the traders' orders, halves the price, and gives two units for one. */
    private static void redenominate(DrivenMarket market, int instrument) {
        int asset = market.view().priced(instrument).baseAssetId();
        List<SandboxTrader> traders = market.blueprint().traders();
        for (SandboxTrader trader : traders) {
            if (market.openOrders(trader.account()).stream()
                    .map(order -> market.view().priced(order.instrument()))
                    .anyMatch(pair -> pair.baseAssetId() == asset || pair.quoteAssetId() == asset)) {
                endOrders(market, trader.account());
            }
        }
        Interventions interventions = new Interventions(market);
        interventions.jump(market.view().instrumentSymbol(instrument), HALVING_PERCENT);
        for (SandboxTrader trader : traders) {
            long doubled = Math.min(2 * market.view().available(trader.account(), asset), Interventions.MAX_BALANCE);
            if (doubled > 0) {
                interventions.setAvailable(trader.account(), asset, doubled);
            }
        }
    }
}
